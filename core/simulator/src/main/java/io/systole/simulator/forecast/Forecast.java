package io.systole.simulator.forecast;

import io.systole.cib.Cib;
import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.cib.status.HistoryEntry;
import io.systole.cib.xml.CibReader;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.facts.hostfact.MemoryShortfall;
import io.systole.scheduler.placement.observe.Observation;
import io.systole.scheduler.result.explain.NodeChange;
import io.systole.scheduler.result.explain.Outcome;
import io.systole.scheduler.result.outage.ImpactReport;
import io.systole.simulator.Execution;
import io.systole.simulator.Modification;
import io.systole.simulator.Simulation;
import io.systole.transition.Step;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What a cluster does from some state on, until it is at rest. Each operation succeeds unless it is supposed to fail.
///
/// It carries out one plan after the other, and between them applies what the cluster would: hosts that shut down leave, the quorum follows
/// the members, running operations end, and `systoled` ends the requests that are done. Each plan is made on first use. Not thread-safe.
public final class Forecast {
    /// A cluster that is still busy after so many plans may never come to rest.
    private static final int MAX_PLANS = 12;

    /// How a forecast ends.
    public sealed interface Rest {
        record Reached() implements Rest {}

        /// The last plan waits for fencings that don't work.
        record AwaitsFencing(List<NodeName> hosts) implements Rest {}

        /// More may follow, so the forecast promises nothing.
        record NotReached() implements Rest {}
    }

    /// A plan with work, and what came of it.
    public record Transition(Schedule plan, Execution execution) {}

    private final Schedule.Input start;
    private final Supplier<Observation> before;
    private final Surroundings surroundings;
    private final Set<String> failingMigrations;
    private final WorkMeter meter;

    private final List<Schedule> plans = new ArrayList<>();
    private final List<Transition> transitions = new ArrayList<>();

    /// The input of the next plan, if that is known and not yet planned.
    private Schedule.@Nullable Input next;

    private @Nullable Rest rest;
    private boolean losesQuorum;
    private @Nullable ImpactReport impact;

    private Forecast(
            Schedule.Input start,
            Supplier<Observation> before,
            Surroundings surroundings,
            Set<String> failingMigrations,
            WorkMeter meter) {
        this.start = start;
        this.before = before;
        this.surroundings = surroundings;
        this.failingMigrations = failingMigrations;
        this.meter = meter;
        next = start;
    }

    /// @param state what the scheduler sees in `start`. Asked for only if a host is lost
    public static Forecast of(
            Schedule.Input start, Supplier<Observation> state, Surroundings surroundings) {
        return new Forecast(start, state, surroundings, Set.of(), new WorkMeter());
    }

    /// Continues a plan that has been made already.
    ///
    /// @param before the state before the events that the plan answers
    public static Forecast of(
            Schedule first, Supplier<Observation> before, Surroundings surroundings) {
        Forecast forecast = of(first.input(), before, surroundings);
        forecast.plans.add(first);
        forecast.next = null;
        return forecast;
    }

    // ---- Suppositions. Each returns a forecast of its own, whose work counts on the same meter.

    /// Supposes that these events happen at the start.
    public Forecast supposing(List<Modification> events) {
        Cib cib = Simulation.modified(start.cib(), events, start.now());
        // A new DC rewrites all histories, so that some VMs can't move until they are probed. That
        // changes who gets the room.
        if (losesDc(events) && before.get().countsCapacity())
            cib =
                    CibReader.fromTree(
                            cib.root()
                                    .changingChild(
                                            "status",
                                            status ->
                                                    TreeEdit.each(
                                                            status,
                                                            it -> it.is("lrm_rsc_op"),
                                                            it ->
                                                                    it.with(
                                                                            "crm-debug-origin",
                                                                            HistoryEntry
                                                                                    .REWRITTEN))),
                            cib);
        return from(start.with(cib));
    }

    public Forecast withLost(List<NodeName> hosts) {
        return supposing(
                hosts.stream()
                        .<Modification>map(it -> new Modification.NodeFail(it.value()))
                        .toList());
    }

    private boolean losesDc(List<Modification> events) {
        Element root = start.cib().root();
        return root.grandchildren("status", "node_state")
                .filter(it -> it.id().equals(root.attribute("dc-uuid", "")))
                .anyMatch(it ->
                        events.contains(new Modification.NodeFail(it.attribute("uname", ""))));
    }

    /// Supposes that the first live migration of each of these VMs fails.
    public Forecast withFailingMigrations(Collection<String> vms) {
        return new Forecast(start, before, surroundings, new LinkedHashSet<>(vms), meter);
    }

    /// Supposes another start, such as one with a changed configuration.
    public Forecast from(Schedule.Input other) {
        return new Forecast(other, before, surroundings, failingMigrations, meter);
    }

    /// Begins where this forecast ends.
    public Forecast afterwards() {
        Schedule last = last();
        Forecast later =
                new Forecast(
                        last.input(),
                        last.explanation()::observation,
                        surroundings,
                        Set.of(),
                        meter);
        later.plans.add(last);
        later.next = null;
        return later;
    }

    public Forecast countedOn(WorkMeter other) {
        return new Forecast(start, before, surroundings, failingMigrations, other);
    }

    // ---- Results.

    public Schedule.Input start() {
        return start;
    }

    public Surroundings surroundings() {
        return surroundings;
    }

    public Schedule first() {
        return plans().findFirst().orElseThrow();
    }

    /// Returns all plans, also those that have nothing to do.
    public Stream<Schedule> plans() {
        return IntStream.iterate(0, this::reaches, index -> index + 1).mapToObj(plans::get);
    }

    /// Returns the plan for the cluster at rest. It has work only if the rest is not [Rest.Reached].
    public Schedule last() {
        reaches(MAX_PLANS);
        return plans.getLast();
    }

    public List<Transition> transitions() {
        reaches(MAX_PLANS);
        return Collections.unmodifiableList(transitions);
    }

    public Rest rest() {
        reaches(MAX_PLANS);
        return Objects.requireNonNull(rest);
    }

    /// Whether a quorum that the CIB has at the start is lost.
    public boolean losesQuorum() {
        reaches(MAX_PLANS);
        return losesQuorum;
    }

    /// Returns the fate of each resource that runs: its migrations, its first interruption with the place where it ends up, or why it stays
    /// where it should not. All others keep running.
    public ImpactReport impact() {
        if (impact == null) impact = new FateCollector(this, before).collect();
        return impact;
    }

    /// Returns the changes of resources in all plans, without those that a failure has prevented.
    public List<Outcome> changes() {
        return plans().flatMap(plan ->
                        plan.explanation().outcomes().stream()
                                .filter(it -> it.change().isPresent())
                                .filter(it ->
                                        happens(
                                                plan,
                                                it.resource(),
                                                Stream.concat(
                                                                it.before().stream(),
                                                                it.after().stream())
                                                        .toList())))
                .toList();
    }

    /// Returns the hosts whose measured memory is too small for the VMs that they get.
    public List<MemoryShortfall> overfills() {
        var byHost = new LinkedHashMap<NodeName, MemoryShortfall>();
        plans().flatMap(it -> it.overfills().stream()).forEach(it -> byHost.put(it.host(), it));
        return List.copyOf(byHost.values());
    }

    /// Returns the hosts that a plan fences, or tries to. Unfencing does not count.
    public List<NodeName> fenced() {
        return plans().flatMap(it -> it.explanation().summary().nodes().stream())
                .filter(it -> it instanceof NodeChange.Fence fence && !fence.action().equals("on"))
                .map(NodeChange::node)
                .distinct()
                .toList();
    }

    boolean happens(Schedule plan, String resource, List<NodeName> nodes) {
        return transitions().stream()
                .filter(it -> it.plan() == plan)
                .allMatch(it -> it.execution().hasChanged(resource, nodes));
    }

    // ---- The loop.

    /// Plans up to this index, and returns whether there is such a plan.
    private boolean reaches(int index) {
        while (plans.size() <= index && rest == null) {
            if (next == null) next = after(plans.getLast());
            if (next == null) break;
            surroundings.beforePlan();
            List<Modification> reaction = surroundings.reactionTo(next.cib());
            losesQuorum |= !reaction.isEmpty();
            plans.add(next.with(Simulation.modified(next.cib(), reaction, next.now())).schedule());
            meter.add(plans.getLast());
            next = null;
        }
        return index < plans.size();
    }

    /// Returns the input of the plan that follows, or else sets [#rest].
    private Schedule.@Nullable Input after(Schedule plan) {
        Optional<Schedule.Input> following =
                plan.graph().hasWork()
                        ? endedBeforeProbes(plan).or(() -> carriedOut(plan))
                        : continued(plan);
        if (following.isPresent() && plans.size() < MAX_PLANS) return following.get();
        List<NodeName> unfenced =
                following.isEmpty() && plan.graph().hasWork()
                        ? transitions.getLast().execution().unfenced()
                        : List.of();
        if (following.isPresent()) rest = new Rest.NotReached();
        else if (!unfenced.isEmpty()) rest = new Rest.AwaitsFencing(unfenced);
        else rest = plan.graph().hasWork() ? new Rest.NotReached() : new Rest.Reached();
        return null;
    }

    /// A host runs one operation of a resource at a time, so a probe answers only after the running one has ended.
    private static Optional<Schedule.Input> endedBeforeProbes(Schedule plan) {
        if (!plan.graph().steps().stream().allMatch(it -> it.operation().equals(Task.MONITOR)))
            return Optional.empty();
        Schedule.Input input = plan.input();
        return RunningOperations.ended(plan)
                .map(it -> input.with(CibReader.fromTree(it, input.cib())));
    }

    /// Returns empty if nothing of the plan can be done.
    private Optional<Schedule.Input> carriedOut(Schedule plan) {
        Schedule.Input input = plan.input();
        Set<String> failed = failedMigrations();
        Execution execution =
                Simulation.execute(
                        plan,
                        vm -> failingMigrations.contains(vm) && !failed.contains(vm),
                        host -> surroundings.canFence(input.cib(), host));
        transitions.add(new Transition(plan, execution));
        if (execution.done().isEmpty() && execution.failed().isEmpty()) return Optional.empty();
        List<Modification> departures =
                execution.done().stream()
                        .filter(it -> it.operation().equals(Task.SHUTDOWN))
                        .<Modification>map(
                                it -> new Modification.NodeDown(it.target().orElseThrow().name()))
                        .toList();
        // Results on different hosts are told apart by their seconds.
        return Optional.of(
                input.with(
                                Simulation.modified(
                                        Switchovers.after(plan, execution),
                                        departures,
                                        input.now()))
                        .at(input.now().plusSeconds(1)));
    }

    /// Returns what happens in a cluster whose scheduler has nothing to do, if anything.
    private Optional<Schedule.Input> continued(Schedule idle) {
        Schedule.Input input = idle.input();
        Set<String> retried = failedMigrations();
        for (Transition it : transitions)
            for (Step step : it.execution().done())
                if (step.operation().equals(Task.MIGRATE_FROM))
                    step.resource().ifPresent(vm -> retried.remove(vm.id()));
        // When a migration has really failed, nothing says that the next attempt will work.
        Optional<Instant> retry = idle.nextRetry().filter(_ -> !retried.isEmpty());
        return RunningOperations.ended(idle)
                .or(() -> RequestEnds.next(input.cib(), retry.isPresent()))
                .map(it -> input.with(CibReader.fromTree(it, input.cib())))
                .or(() -> retry.map(input::at));
    }

    private Set<String> failedMigrations() {
        return transitions.stream()
                .flatMap(it -> it.execution().failedMigrations().stream())
                .collect(Collectors.toCollection(HashSet::new));
    }
}
