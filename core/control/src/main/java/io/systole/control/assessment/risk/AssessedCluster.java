package io.systole.control.assessment.risk;

import io.systole.cib.document.Element;
import io.systole.cib.status.ClusterShutdown;
import io.systole.control.Fencer;
import io.systole.control.assessment.status.HostFencing;
import io.systole.control.assessment.status.HostStatus;
import io.systole.control.assessment.status.NextStep;
import io.systole.control.assessment.status.PlacedResource;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.quorum.QuorumLoss;
import io.systole.control.cluster.report.LeftoverDomain;
import io.systole.control.cluster.report.TaskFailure;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.FenceDevices;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.LenientParser;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.model.Task;
import io.systole.scheduler.Scheduler;
import io.systole.scheduler.facts.storage.StorageOutage;
import io.systole.scheduler.placement.observe.Observation;
import io.systole.scheduler.placement.observe.PrimitiveState;
import io.systole.scheduler.result.explain.Explanation;
import io.systole.simulator.audit.Audit;
import io.systole.simulator.audit.AuditFinding;
import io.systole.simulator.remedy.Advisor;
import io.systole.simulator.remedy.Remedy;
import io.systole.simulator.remedy.RemedyFactory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What the rules of all [Risk]s read. Whatever costs a run of the scheduler is computed on first use.
final class AssessedCluster {
    /// The largest product of hosts and VMs that `doctor` audits. That takes some seconds.
    private static final int MAX_AUDIT_SIZE = 2000;

    private final ClusterView view;
    private final List<HostStatus> hosts;
    private final List<PlacedResource> resources;
    private final List<LeftoverDomain> leftovers;
    private final List<TaskFailure> failures;
    private Optional<Audit> audit = Optional.empty();
    private Optional<Boolean> isDaemonEnabled = Optional.empty();
    private @Nullable List<HostFencing> fencing;
    private @Nullable List<StorageOutage> storageOutages;
    private @Nullable HostLosses losses;
    private @Nullable Advisor advisor;

    AssessedCluster(ClusterView view, List<LeftoverDomain> leftovers) {
        this(
                view,
                PlacedResource.of(view, /* progress= */ Map.of()),
                leftovers,
                SilentDaemons.withReportedFailures(view.snapshot()));
    }

    AssessedCluster(
            ClusterView view,
            List<PlacedResource> resources,
            List<LeftoverDomain> leftovers,
            List<TaskFailure> failures) {
        this.view = view;
        this.hosts = HostStatus.of(view);
        this.resources = resources;
        this.leftovers = leftovers;
        this.failures = failures;
    }

    /// Adds what takes too long for `status`. Call it before any rule runs.
    void examine(Fencer fencer, Audit.Workers workers, Optional<Boolean> isEnabled) {
        fencing = HostFencing.of(fencer, snapshot());
        isDaemonEnabled = isEnabled;
        if (!isTooLargeToAudit())
            audit(snapshot().afterRunningWork(), /* comparesPolicies= */ false, workers);
    }

    boolean isTooLargeToAudit() {
        return hosts.size() * vms().size() > MAX_AUDIT_SIZE;
    }

    /// Adds the audit of this state. In a cluster that recovers nothing, each simulation would only show that again.
    void audit(Snapshot state, boolean comparesPolicies, Audit.Workers workers) {
        audit =
                Optional.of(
                        canRecover()
                                ? Audit.of(state.forecast(), comparesPolicies, workers)
                                : new Audit(
                                        state.policy(),
                                        List.of(),
                                        List.of(),
                                        List.of(),
                                        List.of()));
    }

    Optional<Audit> audit() {
        return audit;
    }

    Stream<AuditFinding> auditFindings() {
        return audit.stream().flatMap(it -> it.findings().stream());
    }

    ClusterView view() {
        return view;
    }

    Snapshot snapshot() {
        return view.snapshot();
    }

    Element document() {
        return view.document();
    }

    Observation observed() {
        return snapshot().observe();
    }

    List<LeftoverDomain> leftovers() {
        return leftovers;
    }

    List<TaskFailure> failures() {
        return failures;
    }

    Optional<Boolean> isDaemonEnabled() {
        return isDaemonEnabled;
    }

    // ---- The whole cluster.

    boolean isShutDown() {
        return ClusterShutdown.isInForce(document());
    }

    boolean lacksQuorum() {
        return !snapshot().cib().hasQuorum()
                && snapshot().quorumLoss() != QuorumLoss.IGNORE
                && CibValues.isAnyHostOnline(document());
    }

    /// A shutdown only suspends the fencing.
    boolean isFencingDisabled() {
        return !observed().isFencingEnabled() && !isShutDown();
    }

    boolean lacksFenceDevice() {
        return !observed().configured().hasFenceDevice() && !FenceDevices.hasWatchdog(document());
    }

    /// Whether the cluster recovers anything at all.
    boolean canRecover() {
        return CibValues.isAnyHostOnline(document())
                && !isShutDown()
                && !lacksQuorum()
                && !observed().isInMaintenanceMode()
                && !(observed().isFencingEnabled() && lacksFenceDevice())
                && storageOutages().isEmpty();
    }

    /// Returns the storage that answers on no host, under either policy, although only `continuity` waits for it.
    List<StorageOutage> storageOutages() {
        if (storageOutages == null) {
            boolean isObserved =
                    snapshot().policy() == Policy.CONTINUITY
                            || observed().primitives().stream().noneMatch(PrimitiveState::failed);
            Observation state =
                    isObserved
                            ? observed()
                            : Scheduler.observe(snapshot().cib(), view.now(), Policy.CONTINUITY);
            storageOutages =
                    state.storageOutages().stream()
                            .filter(it -> it.stage() != StorageOutage.Stage.ASKING)
                            .toList();
        }
        return storageOutages;
    }

    // ---- Hosts.

    List<HostStatus> hosts() {
        return hosts;
    }

    List<NodeName> hosts(Predicate<HostStatus> which) {
        return hosts.stream().filter(which).map(HostStatus::name).toList();
    }

    List<NodeName> hostsIn(HostStatus.State state) {
        return hosts(it -> it.state() == state);
    }

    List<NodeName> online() {
        return hosts(it -> CibValues.isOnline(document(), it.name()));
    }

    List<NodeName> drained() {
        return hosts(it -> snapshot().isDrained(it.name()));
    }

    /// Returns the hosts that are off unexpectedly: without a drain, or after a fencing.
    List<NodeName> missing() {
        return hosts(it ->
                it.state() == HostStatus.State.OFF
                        && (!snapshot().isDrained(it.name())
                                || snapshot().fencing(it.name()).isPresent()));
    }

    boolean hasAllHostsInService() {
        return drained().isEmpty() && online().size() == hosts.size();
    }

    List<HostFencing> fencing() {
        if (fencing == null)
            fencing =
                    HostFencing.of(
                            snapshot(),
                            observed().primitives(),
                            snapshot().reports().fenceHistory());
        return fencing;
    }

    HostLosses losses() {
        if (losses == null) losses = new HostLosses(this);
        return losses;
    }

    // ---- Resources.

    List<PlacedResource> resources() {
        return resources;
    }

    /// Returns the VMs and services, which are what the verdict is about.
    Stream<PlacedResource> services() {
        return resources.stream()
                .filter(it -> it.isVm() || it.kind() == PlacedResource.Kind.SERVICE);
    }

    List<String> services(Predicate<PlacedResource> which) {
        return services().filter(which).map(PlacedResource::id).toList();
    }

    List<PlacedResource> vms() {
        return resources.stream().filter(PlacedResource::isVm).toList();
    }

    /// Returns the ids of these VMs. Unlike in [#vms], services never stand in for VMs.
    List<String> guests(Predicate<String> which) {
        return services(it ->
                observed()
                                .agent(it.id())
                                .filter(agent -> agent.isVm(allowsMigration(it.id())))
                                .isPresent()
                        && which.test(it.id()));
    }

    boolean allowsMigration(String vm) {
        return meta(vm, "allow-migrate").filter(LenientParser::isTrue).isPresent();
    }

    Optional<String> meta(String resource, String name) {
        return observed().metaAttribute(resource, name);
    }

    /// Returns the parameters of a resource on each host.
    Stream<Map<String, String>> parameters(String resource) {
        return hosts.stream().map(it -> observed().parameters(resource, it.name()));
    }

    /// Returns the id of a resource's operation, or an unused one.
    String operationId(String resource, Task task) {
        return ResourceSettings.find(document(), resource).stream()
                .flatMap(Element::selfAndDescendants)
                .filter(it -> it.is("op") && it.attribute("name", "").equals(task.toString()))
                .map(Element::id)
                .findFirst()
                .orElseGet(() -> CibValues.unusedIds(document()).apply(resource + "-" + task));
    }

    // ---- Fixes.

    boolean quorumOutlastsLoss() {
        return advisor().forecast().surroundings().quorumOutlastsLoss();
    }

    Advisor advisor() {
        if (advisor == null) advisor = snapshot().advisor();
        return advisor;
    }

    Explanation plan() {
        return advisor().forecast().first().explanation();
    }

    /// Returns the change as a next step, which has a command if the [Advisor]'s simulation accepts it.
    NextStep checked(Function<RemedyFactory, Stream<Remedy>> change) {
        return NextStep.checked(() -> advisor().confirm(change));
    }
}
