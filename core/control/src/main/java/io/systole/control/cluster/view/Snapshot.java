package io.systole.control.cluster.view;

import io.systole.cib.Cib;
import io.systole.cib.config.ClockRule;
import io.systole.cib.config.Sbd;
import io.systole.cib.document.Element;
import io.systole.cib.status.ClusterShutdown;
import io.systole.cib.status.DrbdReport;
import io.systole.cib.status.OperationHistories;
import io.systole.cib.xml.CibReader;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.BusyFacts;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.edit.TemporaryRule;
import io.systole.control.cluster.quorum.QuorumLoss;
import io.systole.control.cluster.quorum.Votes;
import io.systole.control.cluster.report.ArrivalWatch;
import io.systole.control.cluster.report.DaemonReports;
import io.systole.control.cluster.report.FenceAction;
import io.systole.control.cluster.report.HostReport;
import io.systole.control.cluster.report.PastFencing;
import io.systole.control.cluster.report.ReportType;
import io.systole.control.cluster.report.SchedulerNotice;
import io.systole.control.cluster.report.ServiceReport;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.Scheduler;
import io.systole.scheduler.facts.storage.Replication;
import io.systole.scheduler.placement.observe.Observation;
import io.systole.simulator.Modification;
import io.systole.simulator.NodeStateEditor;
import io.systole.simulator.Simulation;
import io.systole.simulator.forecast.Forecast;
import io.systole.simulator.remedy.Advisor;
import io.systole.simulator.remedy.Fix;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A cluster at one moment: its CIB, the time and the hosts' reports. It runs the scheduler on them, and derives simulated
/// variants such as the loss of a host. The CIB is parsed once, on first use.
public final class Snapshot {

    private final Element document;
    private final Instant now;
    private final Function<Optional<Policy>, Policy> choice;
    private final DaemonReports reports;
    private final Map<List<String>, Optional<Fix>> cleanUps = new HashMap<>();
    private boolean isSaved;
    private Runnable beforePlan = () -> {};
    private @Nullable Cib cib;
    private @Nullable Policy policy;
    private @Nullable Observation observation;
    private @Nullable ActiveOnHost active;

    /// @param choice takes the policy that the CIB names, and returns the one to use
    public Snapshot(
            Element document,
            Instant now,
            Function<Optional<Policy>, Policy> choice,
            DaemonReports reports) {
        this.document = document;
        this.now = now;
        this.choice = choice;
        this.reports = reports;
    }

    /// Creates a snapshot without host reports.
    public Snapshot(Element document, Instant now, Function<Optional<Policy>, Policy> choice) {
        this(document, now, choice, DaemonReports.NONE);
    }

    /// Returns the snapshot of a saved CIB, at its execution date if it has one.
    public static Snapshot ofSaved(Cib cib, Instant present, Policy policy) {
        var saved = new Snapshot(cib.root(), cib.executionDate().orElse(present), _ -> policy);
        saved.cib = cib;
        saved.isSaved = true;
        return saved;
    }

    public Element document() {
        return document;
    }

    public Instant now() {
        return now;
    }

    public Function<Optional<Policy>, Policy> choice() {
        return choice;
    }

    public DaemonReports reports() {
        return reports;
    }

    /// Returns the report of this type from each cluster node that is online.
    public <T> List<HostReport<T>> hostReports(ReportType<T> type) {
        return reports.attributes().read(type, document, now);
    }

    /// Returns by VM the watches of the migrations that have begun on this host.
    public Map<String, ArrivalWatch> arrivalWatches(NodeName source) {
        if (!ServiceReport.isAnyWatching(reports.attributes())
                || !CibValues.isOnline(document, source)) return Map.of();
        var watches =
                new LinkedHashMap<>(
                        reports.attributes()
                                .read(ServiceReport.TYPE, source, now)
                                .current()
                                .orElse(ServiceReport.EMPTY)
                                .watches());
        watches.values().removeIf(it -> !it.isValid(now));
        return Collections.unmodifiableMap(watches);
    }

    public synchronized Cib cib() {
        if (cib == null) cib = CibReader.fromTree(document);
        return cib;
    }

    /// Returns a copy with another CIB.
    public Snapshot with(Element changed) {
        return new Snapshot(changed, now, choice, reports).watchedBy(beforePlan);
    }

    /// Returns a copy with newer reports.
    public Snapshot with(DaemonReports newer) {
        return new Snapshot(document, now, choice, newer).watchedBy(beforePlan);
    }

    /// Sets what the forecasts of this snapshot and its copies call before each plan. It may end them by an exception.
    public Snapshot watchedBy(Runnable watcher) {
        beforePlan = watcher;
        return this;
    }

    /// Returns the quorum votes, without those of hosts that are no members according to the CIB.
    public Optional<Votes> votes() {
        var gone =
                clusterNodes().stream()
                        .filter(host -> !CibValues.isMember(document, host))
                        .toList();
        return reports.votes().map(votes -> votes.without(gone));
    }

    /// Returns the fencing after which a host is down, or the failed attempt that leaves it lost.
    public Optional<PastFencing> fencing(NodeName host) {
        if (CibValues.isOnline(document, host)) return Optional.empty();
        boolean isDown = CibValues.hasLeft(document, host);
        // Fencing erases a host's histories. So a host with histories has rejoined since then.
        if (isDown
                && CibValues.nodeState(document, host)
                        .flatMap(state -> state.child("lrm"))
                        .isPresent()) return Optional.empty();
        // For a host that is down, this finds the latest fencing that has worked. For a lost host
        // it finds the latest attempt, and only if that has failed.
        return reports.fencings().stream()
                .filter(it -> it.host().equals(host) && it.action() != FenceAction.ON)
                .filter(it -> it.worked() || !isDown)
                .findFirst()
                .filter(it -> it.worked() == isDown);
    }

    /// Whether these members would lose the quorum, and heed that. Without a report of the votes each host has one, and two hosts have `two_node`.
    public boolean losesQuorumWith(List<NodeName> members) {
        List<NodeName> present =
                clusterNodes().stream().filter(it -> CibValues.isMember(document, it)).toList();
        if (members.containsAll(present)) return false;
        Votes known = votes().orElseGet(() -> Votes.oneEach(present, clusterNodes().size()));
        // Corosync may count members that the CIB does not know.
        Votes left =
                known.of(
                        Stream.concat(
                                        members.stream(),
                                        known.hosts().stream()
                                                .map(Votes.Voter::host)
                                                .filter(it -> !present.contains(it)))
                                .distinct()
                                .toList());
        // Assumed votes don't show two_node: two hosts may have a quorum device instead.
        if (votes().isPresent() && quorumLoss().resetsDespiteQuorum(left)) return true;
        // A tie counts as unknown.
        return !left.isQuorum() && !left.isTie() && quorumLoss() != QuorumLoss.IGNORE;
    }

    /// Returns what the cluster does from now on. Nothing is planned before the forecast is read.
    public Forecast forecast() {
        // Only a saved CIB may have masked secrets.
        return Forecast.of(
                new Schedule.Input(cib(), now, policy(), !isSaved),
                this::observe,
                new ClusterSurroundings(this, beforePlan));
    }

    /// Returns the forecast that begins with a plan for this cluster, or for a later state of it.
    public Forecast forecast(Schedule first) {
        return forecast(first, first.explanation()::observation);
    }

    /// @param before the state before the events that the plan answers
    public Forecast forecast(Schedule first, Supplier<Observation> before) {
        return Forecast.of(first, before, new ClusterSurroundings(this, beforePlan));
    }

    public Advisor advisor() {
        return Advisor.of(forecast());
    }

    /// Returns the state in which the forecast ends.
    public Snapshot atRest() {
        return at(forecast().last());
    }

    /// Returns the state in which the running backups, block jobs and migrations have succeeded. Requests are planned from
    /// this state. The hosts' reports are not changed, and still show that work.
    public Snapshot afterRunningWork() {
        Element changed = BusyFacts.without(new UnfinishedMigrations(this).finished());
        return changed == document ? this : with(changed);
    }

    /// Returns the state in which the running migrations have succeeded. Under `continuity` that is this snapshot, because
    /// its plans finish the migrations by themselves.
    public Snapshot afterMigrations() {
        Element changed = new UnfinishedMigrations(this).finished();
        return changed == document ? this : with(changed);
    }

    /// Returns the state from which a plan of a forecast was computed.
    public Snapshot at(Schedule plan) {
        Schedule.Input input = plan.input();
        if (input.cib() == cib() && input.now().equals(now)) return this;
        var later =
                new Snapshot(input.cib().root(), input.now(), choice, reports)
                        .watchedBy(beforePlan);
        later.cib = input.cib();
        later.isSaved = isSaved;
        return later;
    }

    /// Returns what happens when the quorum is lost. SBD without a disk resets the hosts, whatever `no-quorum-policy` says.
    public QuorumLoss quorumLoss() {
        if (Sbd.of(document) == Sbd.WATCHDOG_ONLY) return QuorumLoss.RESET;
        return QuorumLoss.named(observe().option("no-quorum-policy").orElse(""));
    }

    /// Returns the state as the scheduler sees it.
    public synchronized Observation observe() {
        if (observation == null) observation = Scheduler.observe(cib(), now, policy());
        return observation;
    }

    synchronized ActiveOnHost active() {
        if (active == null)
            active = new ActiveOnHost(document, new OperationHistories(cib().status()));
        return active;
    }

    /// Whether the host is drained, on request or by a rule of the clock.
    public boolean isDrained(NodeName host) {
        return Drain.isOn(document, host) || standbyRule(host).isPresent();
    }

    /// Returns the rule by the clock that keeps the host on standby now.
    public Optional<ClockRule> standbyRule(NodeName host) {
        return CibValues.hasRuledAttribute(document, host, "standby")
                ? observe().standbyRule(host)
                : Optional.empty();
    }

    /// Returns the hosts that have a vote.
    public List<NodeName> clusterNodes() {
        return List.copyOf(CibValues.clusterNodes(document).keySet());
    }

    /// Returns all hosts, including remote nodes.
    public List<NodeName> hosts() {
        return List.copyOf(CibValues.hosts(document).keySet());
    }

    /// Returns the names of all resources.
    public List<String> resources() {
        return observe().resources();
    }

    /// Returns the policy that decides. It is `pacemaker` while Systole's scheduler has fallen back to Pacemaker's own.
    public synchronized Policy policy() {
        if (policy == null)
            policy =
                    SchedulerNotice.in(document).stream().anyMatch(SchedulerNotice::isStockDeciding)
                            ? Policy.PACEMAKER
                            : choice.apply(Scheduler.policyOf(cib(), now));
        return policy;
    }

    public Schedule schedule() {
        return new Schedule.Input(cib(), now, policy(), !isSaved).schedule();
    }

    /// Returns the clean-up of these resources, if it may be advised.
    public synchronized Optional<Fix> cleanUp(List<String> resources) {
        return cleanUps.computeIfAbsent(
                resources, _ -> advisor().confirm(it -> resources.stream().flatMap(it::cleanUp)));
    }

    /// Returns a copy in which the host has this transient attribute.
    public Snapshot withTransient(NodeName host, String name, String value) {
        return CibValues.nodeState(document, host)
                .map(state -> {
                    var editor = new NodeStateEditor(state);
                    editor.setAttribute(name, value);
                    return with(
                            document.changingChild(
                                    "status", it -> it.replacing(state, editor.freeze())));
                })
                .orElse(this);
    }

    /// Returns the state in which all copies of replicated storage have caught up.
    public Snapshot afterResyncs() {
        Snapshot after = this;
        for (Replication it : observe().replications())
            if (it.isBehind() || it.isBroken())
                for (NodeName host : it.copies().keySet())
                    after =
                            after.withTransient(
                                            host,
                                            "master-" + it.resource(),
                                            Integer.toString(it.bestScore()))
                                    .withTransient(host, DrbdReport.ATTRIBUTE, "");
        return after;
    }

    /// Returns the storage whose last current copy would stop if these hosts were emptied, beside those that are drained already.
    public List<Replication> lastCopiesOn(List<NodeName> hosts) {
        var leaving = hosts().stream().filter(it -> hosts.contains(it) || isDrained(it)).toList();
        return observe().replications().stream()
                .filter(it -> it.dependsOn(leaving) && !Collections.disjoint(it.current(), hosts))
                .toList();
    }

    /// Returns the storage whose copy on this host keeps a VM from moving there as requested.
    public Optional<Replication> awaitedCopyOn(NodeName host) {
        List<String> moving =
                TemporaryRule.resources(document).stream()
                        .filter(it -> TemporaryRule.target(document, it).equals(Optional.of(host)))
                        .flatMap(it -> ResourceSettings.primitives(document, it).stream())
                        .toList();
        return moving.isEmpty()
                ? Optional.empty()
                : observe().replications().stream()
                        .filter(it ->
                                !it.on(host).isFitForMigration()
                                        && !Collections.disjoint(it.vms(), moving))
                        .findFirst();
    }

    /// Returns the resync for which a drain of these hosts has to wait.
    public Optional<Replication> resyncBefore(List<NodeName> hosts) {
        return lastCopiesOn(hosts).stream().filter(Replication::isBehind).findFirst();
    }

    /// Returns the state of `systole shutdown`, until the resources are back.
    public Optional<ClusterShutdown> shutdown() {
        return ClusterShutdown.in(document, now);
    }

    /// Returns a copy in which this host has joined the cluster.
    public Snapshot withJoined(NodeName host) {
        List<Modification> join = List.of(new Modification.NodeUp(host.value()));
        return with(Simulation.modified(cib(), join, now).root());
    }
}
