package io.systole.random.continuity;

import io.systole.cib.Cib;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.random.promise.Promise;
import io.systole.random.promise.Tally;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.transition.TransitionRun;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.function.Predicate;

/// Checks all promises for one plan.
public final class Invariants {
    private final DocumentFacts facts;
    private final Schedule schedule;
    private final PlannedChanges changes;
    private final ImpactJudge judge;
    private final List<Breach> breaches = new ArrayList<>();
    private final Tally tally = new Tally();
    private final List<NecessaryInterruption> necessaryInterruptions = new ArrayList<>();

    /// How a resource really is, which the document may not show.
    public enum Health {
        HEALTHY,
        FAULTY
    }

    /// An interruption that is necessary according to the document.
    public record NecessaryInterruption(String resource, Necessity need) {
        /// Whether the reason can be true for a resource in this condition.
        public boolean isPossibleFor(Health health) {
            return switch (need) {
                case FAILED, UNFINISHED, CHANGED, ACTIVE_TWICE -> health == Health.FAULTY;
                case NOT_MIGRATABLE,
                        ALLOWED,
                        NOT_WANTED,
                        INCOMPLETE_COPY,
                        NODE_LOST,
                        NODE_LEAVES,
                        NO_QUORUM,
                        NOWHERE,
                        CROWDED_OUT,
                        OUTRANKED,
                        DEPENDENCY_GONE,
                        DEPENDENCY_STARTS,
                        PARTNER_GONE,
                        ORDERED_STOP,
                        UNFENCING,
                        INNER_RESOURCE_FAILED,
                        DEPENDENCY_MOVES,
                        HOST_RESTARTS ->
                        true;
            };
        }
    }

    private Invariants(Cib cib, Instant now, Schedule schedule, Predicate<String> runsUnseen) {
        // Each plan is a case of these.
        EnumSet.range(Promise.MIGRATABLE_KEEPS_RUNNING, Promise.COMPLETE).forEach(tally::count);
        this.facts = DocumentFacts.of(cib, now);
        this.schedule = schedule;
        this.changes = new PlannedChanges(schedule.graph());
        this.judge = new ImpactJudge(facts, changes, schedule);
        facts.primitives().forEach(this::checkInterruption);
        facts.primitives().forEach(this::checkDeparture);
        new SafetyChecks(facts, changes, breaches::add).check();
        for (var harm : schedule.violations())
            breaches.add(new Breach(Promise.HARMLESS, harm.step().key(), harm.words()));
        checkCompletion();
        new PacemakerComparison(cib, now, schedule, facts, judge, changes)
                .check(tally, runsUnseen, breaches::add);
    }

    public static Invariants check(Cib cib, Instant now, Schedule schedule) {
        return check(cib, now, schedule, _ -> false);
    }

    /// @param runsUnseen whether a resource is known to run, although a clean-up has erased its records
    public static Invariants check(
            Cib cib, Instant now, Schedule schedule, Predicate<String> runsUnseen) {
        return new Invariants(cib, now, schedule, runsUnseen);
    }

    public Tally tally() {
        return tally;
    }

    public List<Breach> breaches() {
        return List.copyOf(breaches);
    }

    public List<NecessaryInterruption> necessaryInterruptions() {
        return List.copyOf(necessaryInterruptions);
    }

    /// Whether the plan stops the resource there, or can't be asked to keep it: there is no quorum, or a shutdown or recovery
    /// comes beneath a resource that the cluster must not touch.
    public boolean mayEnd(String id, NodeName host, boolean isRecovery) {
        var situation = facts.situation();
        var resource = (Primitive) situation.inventory().resource(id).orElseThrow();
        var node = situation.inventory().node(host.value()).orElseThrow();
        boolean isUntouchable = !facts.of(resource).managed() || facts.of(resource).blocked();
        return (changes.includes(resource, Task.STOP, node)
                        && changes.all(resource, Task.MIGRATE_FROM).isEmpty())
                || facts.isWithoutQuorum(resource)
                || (isUntouchable && (isRecovery || situation.of(node).shuttingDown()));
    }

    public boolean usesPostCopy(String id) {
        return facts.usesPostCopy(
                (Primitive) facts.situation().inventory().resource(id).orElseThrow());
    }

    /// Whether the host is lost, or about to be fenced.
    public boolean isGone(NodeName host) {
        var situation = facts.situation();
        return !situation.of(situation.inventory().node(host.value()).orElseThrow()).isClean();
    }

    private void checkInterruption(Primitive resource) {
        if (resource.isFenceDevice() || resource.isConnection()) return;
        if (!(judge.fate(resource) instanceof ResourceFate.Interrupted interruption)) return;
        var need = judge.necessity(resource);
        if (need.isPresent()) {
            necessaryInterruptions.add(new NecessaryInterruption(resource.id(), need.get()));
            return;
        }
        var promise =
                interruption.by() == ResourceFate.Cause.FENCING
                        ? Promise.EVACUATED
                        : judge.mayMigrate(resource)
                                ? Promise.MIGRATABLE_KEEPS_RUNNING
                                : Promise.DEPENDANTS_KEEP_RUNNING;
        breaches.add(new Breach(promise, resource.id(), interruption.describe()));
    }

    private void checkDeparture(Primitive resource) {
        if (!changes.all(resource, Task.MIGRATE_FROM).isEmpty()
                && changes.all(resource, Task.MIGRATE_TO).isEmpty()
                && facts.of(resource).halfDone().isEmpty())
            breaches.add(
                    new Breach(Promise.COMPLETE, resource.id(), "arrives without having left"));
    }

    private void checkCompletion() {
        var run = TransitionRun.of(schedule.graph());
        for (var step = run.next(); step.isPresent(); step = run.next())
            run.confirm(step.get().id());
        if (!run.isStuck()) return;
        var left = run.waiting().stream().map(step -> step.key()).limit(5).toList();
        breaches.add(
                new Breach(Promise.COMPLETE, left.getFirst(), "never happens; waiting: " + left));
    }
}
