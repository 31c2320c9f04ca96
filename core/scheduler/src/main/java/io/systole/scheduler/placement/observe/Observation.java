package io.systole.scheduler.placement.observe;

import io.systole.cib.config.ClockRule;
import io.systole.cib.config.ConstraintDefinition;
import io.systole.cib.rule.RuleTimes;
import io.systole.cib.status.ClusterShutdown;
import io.systole.cib.status.FailedCheck;
import io.systole.cib.status.ForeignGuest;
import io.systole.cib.status.HostFact;
import io.systole.model.AgentName;
import io.systole.model.Behavior;
import io.systole.model.GuestKind;
import io.systole.model.NaturalOrder;
import io.systole.model.NodeName;
import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.scheduler.facts.constraint.ClockRules;
import io.systole.scheduler.facts.constraint.Constraints;
import io.systole.scheduler.facts.constraint.StorageTies;
import io.systole.scheduler.facts.hostfact.StrayGuest;
import io.systole.scheduler.facts.hostfact.SuspectedHost;
import io.systole.scheduler.facts.hostfact.UnfitHosts;
import io.systole.scheduler.facts.inventory.Inventory;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.OnFail;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.service.BootWait;
import io.systole.scheduler.facts.service.ServiceHealth;
import io.systole.scheduler.facts.situation.NodeCondition;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.facts.situation.UncertainVmFinder;
import io.systole.scheduler.facts.storage.GuestStorage;
import io.systole.scheduler.facts.storage.Replication;
import io.systole.scheduler.facts.storage.StorageOutage;
import io.systole.scheduler.facts.storage.StoragePaths;
import io.systole.scheduler.facts.storage.StorageUse;
import io.systole.scheduler.placement.need.ReplicationFinder;
import io.systole.scheduler.placement.observe.ResourceObserver.Pending;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A read-only view of the scheduler's [Situation], by which other modules query and display the state of a cluster. Threads may
/// share it: the situation computes some values on first use, so the methods that need these are synchronized.
public final class Observation {
    private final Situation situation;

    /// The names for [#knows], collected on first use.
    private @Nullable Set<String> names;

    private @Nullable Constraints constraints;

    private Observation(Situation situation) {
        this.situation = situation;
    }

    public static Observation of(Situation situation) {
        return new Observation(situation);
    }

    /// Returns the status, including operations in progress.
    public ObservedCluster status() {
        return status(Pending.SHOWN);
    }

    /// Returns the status without operations in progress, for a state that was only simulated.
    public ObservedCluster settledStatus() {
        return status(Pending.HIDDEN);
    }

    private synchronized ObservedCluster status(Pending pending) {
        var inventory = situation.inventory();
        var nodes = new NodeObserver(situation);
        var resources = new ResourceObserver(situation, pending);
        var statuses = new ArrayList<ResourceStatus>();
        for (Resource resource : inventory.topLevel())
            resources.observeTopLevel(resource).ifPresent(statuses::add);
        return new ObservedCluster(
                inventory.options().maintenanceMode(),
                countInstances(),
                inventory.nodes().stream().map(nodes::observe).toList(),
                statuses);
    }

    /// Counts the primitives and clone instances. A removed resource counts only while it still runs.
    private ObservedCluster.Count countInstances() {
        int instances = 0;
        int disabled = 0;
        int blocked = 0;
        for (Primitive primitive : situation.primitives()) {
            var activity = situation.of(primitive);
            if (primitive.isRemoved() && !activity.role().above(Role.STOPPED)) continue;
            instances++;
            if (ResourceObserver.isDisabled(primitive)) disabled++;
            if (activity.blocked()) blocked++;
        }
        return new ObservedCluster.Count(instances, disabled, blocked);
    }

    /// Returns the messages shown before the status, about unfencing devices whose definition has changed.
    public synchronized List<String> notices() {
        return new UnfencingNotices(situation).messages();
    }

    public ObservedMemory memory() {
        return new ObservedMemory(situation);
    }

    public ConfiguredResources configured() {
        return new ConfiguredResources(situation.inventory());
    }

    /// Returns all primitives, with each instance of a clone.
    public List<PrimitiveState> primitives() {
        var states = new ArrayList<PrimitiveState>();
        List<Node> online =
                situation.nodes().stream()
                        .filter(node -> !node.isPacemakerRemote() && situation.of(node).online())
                        .toList();
        // Reading the constraints takes time.
        boolean hasClockLocations =
                situation.inventory().cib().configuration().constraints().stream()
                        .anyMatch(it ->
                                it instanceof ConstraintDefinition.LocationDefinition location
                                        && location.rules().stream()
                                                .anyMatch(RuleTimes::isAboutTime));
        var failures = new HashMap<Primitive, List<PrimitiveState.Failure>>();
        for (var failed : situation.failedOperations())
            failures.computeIfAbsent(failed.resource(), _ -> new ArrayList<>())
                    .add(PrimitiveState.Failure.of(failed));
        for (Primitive primitive : situation.primitives())
            states.add(
                    PrimitiveState.of(
                            primitive,
                            hasClockLocations
                                    ? constraints().isSwitchedOff(primitive)
                                    : primitive.targetRole() == Role.STOPPED,
                            situation,
                            online,
                            failures.getOrDefault(primitive, List.of())));
        return states;
    }

    /// Returns the primitive's migration while its `migrate_to` is running.
    public synchronized Optional<RunningMigration> runningMigration(String resourceName) {
        return situation
                .inventory()
                .resource(resourceName)
                .filter(Primitive.class::isInstance)
                .flatMap(it -> RunningMigration.of((Primitive) it, situation));
    }

    /// Returns why a migration of the primitive from this host must not be aborted. Works even if the history entry of the
    /// migration has been erased. An unknown VM or host gives `NOT_HEALTHY`, so that nothing is aborted.
    public synchronized Optional<RunningMigration.Obstacle> abortObstacle(
            String resourceName, NodeName source) {
        var inventory = situation.inventory();
        Optional<Node> node = inventory.node(source.value());
        return inventory.resource(resourceName).orElse(null) instanceof Primitive vm
                        && node.isPresent()
                ? RunningMigration.obstacle(vm, node.get(), situation)
                : Optional.of(RunningMigration.Obstacle.NOT_HEALTHY);
    }

    /// Returns the present timeout of a migration that was seen earlier, whose history entry may have been erased since.
    public synchronized Duration timeout(RunningMigration migration) {
        return migration.timeoutIn(situation);
    }

    /// Returns the stray guests. Those that run twice come first.
    public List<StrayGuest> strays() {
        return situation.primitives().stream()
                .flatMap(vm -> UncertainVmFinder.stray(situation, vm).stream())
                .sorted(Comparator.comparing(StrayGuest::runsTwice).reversed())
                .toList();
    }

    /// Returns the guests that a host reports beside the cluster's VMs.
    public List<ForeignGuest> foreignGuests(NodeName host) {
        return situation
                .inventory()
                .node(host.value())
                .filter(it -> situation.of(it).online())
                .flatMap(it -> it.attribute(ForeignGuest.ATTRIBUTE))
                .map(ForeignGuest::parse)
                .orElse(List.of());
    }

    /// Returns the storage resources that run on the host, and that such a guest may use.
    public List<String> storageBeneath(ForeignGuest guest, NodeName host) {
        return situation.inventory().node(host.value()).stream()
                .flatMap(it -> GuestStorage.on(it, situation.runningOn(it)).stream())
                .filter(it -> it.guest().equals(guest))
                .map(it -> it.storage().baseId())
                .toList();
    }

    /// Returns the hosts to which the VM must not migrate, with their defects.
    public Map<NodeName, List<HostFact.Unfit>> unfitTargets(String vm) {
        var targets = new LinkedHashMap<NodeName, List<HostFact.Unfit>>();
        situation
                .inventory()
                .resource(vm)
                .map(it -> situation.of(it).unfit())
                .filter(UnfitHosts::areExcluded)
                .ifPresent(it ->
                        it.defects().forEach((node, defects) -> targets.put(node.name(), defects)));
        return targets;
    }

    /// Returns the hosts that are avoided because a service has failed with its migration there.
    public List<SuspectedHost> suspectedHosts() {
        if (!situation.follows(Behavior.AVOID_UNFIT_HOSTS)) return List.of();
        return situation.primitives().stream()
                .flatMap(vm ->
                        SuspectedHost.of(
                                vm,
                                situation
                                        .of(vm)
                                        .health()
                                        .failure()
                                        .filter(_ -> !situation.of(vm).startPending()),
                                situation.of(vm).active())
                                .stream())
                .filter(it -> situation.inventory().node(it.host().value()).isPresent())
                .toList();
    }

    /// Returns the failed service checks of the running VMs.
    public List<FailedCheck> failedChecks() {
        return situation.inventory().all().stream()
                .map(situation::of)
                .filter(it -> it.isActive() && !it.startPending())
                .flatMap(it -> it.health().failure().stream())
                .toList();
    }

    /// Returns the VMs whose meta-attribute for a failed service check is missing or outdated. Each is mapped to the
    /// failure that the attribute should record, or to empty if the attribute should be removed.
    public Map<String, Optional<FailedCheck>> staleNotes() {
        var notes = new LinkedHashMap<String, Optional<FailedCheck>>();
        for (Resource resource : situation.inventory().all()) {
            ServiceHealth health = situation.of(resource).health();
            if (health.isNoteStale()) notes.put(resource.id(), health.failure());
        }
        return notes;
    }

    /// Returns the configured or default timeout of a non-recurring operation; zero for an unknown primitive.
    public synchronized Duration timeout(String resourceName, Task task) {
        return situation.inventory().resource(resourceName).orElse(null) instanceof Primitive it
                ? situation.inventory().operation(it, task).timeout()
                : Duration.ZERO;
    }

    /// Whether a failed stop of the primitive gets its node fenced.
    public synchronized boolean fencesAfterFailedStop(String resourceName) {
        return situation.primitives().stream()
                .filter(it -> it.baseId().equals(resourceName))
                .map(it -> situation.inventory().operation(it, Task.STOP))
                .anyMatch(stop -> stop.onFail(/* managed= */ true) == OnFail.FENCE);
    }

    /// Whether the primitive has a recurring monitor.
    public boolean isMonitored(String resourceName) {
        return situation.inventory().resource(resourceName).orElse(null) instanceof Primitive it
                && it.operations().stream()
                        .anyMatch(op -> op.isEnabled() && op.interval().isRecurring());
    }

    /// Returns the outages of storage that are open.
    public List<StorageOutage> storageOutages() {
        return situation.storageOutages();
    }

    public synchronized List<Replication> replications() {
        return ReplicationFinder.find(situation, this::constraints);
    }

    public synchronized List<StorageUse> storageUses() {
        return StorageTies.mayExistIn(situation.inventory())
                ? constraints().storage().uses()
                : List.of();
    }

    /// Whether the constraints would not keep the VM with this storage.
    public synchronized boolean lacksTie(String vm, String storage) {
        return constraints().storage().isMissing(vm, storage);
    }

    public synchronized StoragePaths storagePaths(NodeName host) {
        return new StoragePaths(situation.inventory(), situation.inventory().node(host.value()));
    }

    /// Returns a rule by the clock that sets this meta-attribute, now or at other times.
    public Optional<ClockRule> clockRule(String resourceName, String name) {
        Inventory inventory = situation.inventory();
        return inventory
                .resource(resourceName)
                .flatMap(it -> ClockRules.setting(it, name, inventory));
    }

    /// Returns the rule by the clock that keeps the resource stopped now.
    public Optional<ClockRule> stoppingRule(String resourceName) {
        Inventory inventory = situation.inventory();
        return inventory.resource(resourceName).stream()
                .flatMap(it -> it.primitives().stream())
                .flatMap(it -> ClockRules.stopping(it, inventory, constraints()).stream())
                .findFirst();
    }

    /// Returns the rule by the clock that keeps the host on standby now.
    public Optional<ClockRule> standbyRule(NodeName host) {
        Inventory inventory = situation.inventory();
        return inventory
                .node(host.value())
                .filter(it -> situation.of(it).standby())
                .flatMap(it -> ClockRules.standby(it, inventory))
                .filter(ClockRule::applies);
    }

    private synchronized Constraints constraints() {
        if (constraints == null)
            constraints = Constraints.resolve(situation.inventory(), situation);
        return constraints;
    }

    /// Returns the hosts for which the first starts after `systole shutdown` wait.
    public Optional<ClusterShutdown.HostWait> hostWait() {
        return situation.hostWait();
    }

    /// Whether `start-limit` is set anywhere.
    public boolean limitsStarts() {
        return BootWait.isPossibleIn(situation.inventory());
    }

    /// Whether several hosts are online, and an operator has put all of them on standby without `systole shutdown`.
    public boolean isAllOnStandby() {
        var online =
                situation.nodes().stream()
                        .filter(it -> !it.isGuest())
                        .map(situation::of)
                        .filter(NodeCondition::online)
                        .toList();
        return online.size() > 1
                && online.stream()
                        .allMatch(it -> it.standbyKind() == NodeCondition.Standby.REQUESTED)
                && !situation.options().isShutDown();
    }

    /// Leaves out the failures that the [#storageOutages] explain.
    public List<UnconfirmedFailureState> unconfirmedFailures() {
        return situation.unconfirmedFailures().stream()
                .filter(it -> !it.isOpen() || situation.storageOutage(it.resource()).isEmpty())
                .map(UnconfirmedFailureState::of)
                .toList();
    }

    /// Returns the attributes of the nodes that are online.
    public List<VisibleAttributes> attributes() {
        return new AttributeObserver(situation).observe();
    }

    /// Returns the fail counts and failed operations.
    public synchronized FailureSummary failures() {
        return new FailureObserver(situation).observe();
    }

    /// Returns all nodes, in natural order.
    public List<NodeName> nodes() {
        return situation.nodes().stream().map(Node::name).toList();
    }

    /// Returns the resources that run on a node according to its history; empty for an unknown node.
    public List<String> runningOn(NodeName name) {
        return situation.inventory().node(name.value()).stream()
                .flatMap(node -> situation.runningOn(node).stream())
                .map(Resource::id)
                .toList();
    }

    /// Returns the ids of all configured resources and the names of their instances, in natural order.
    public List<String> resources() {
        return situation.inventory().all().stream()
                .flatMap(resource -> Stream.of(resource.baseId(), resource.id()))
                .distinct()
                .sorted(NaturalOrder.INSTANCE)
                .toList();
    }

    /// Whether a resource has this name in the configuration or in a history.
    public synchronized boolean knows(String resourceName) {
        if (names == null) names = collectNames();
        return names.contains(resourceName);
    }

    /// Returns the agent of the primitive with this name.
    public Optional<AgentName> agent(String resourceName) {
        for (Primitive primitive : situation.primitives()) {
            boolean isMeant =
                    primitive.id().equals(resourceName)
                            || situation
                                    .of(primitive)
                                    .historyId()
                                    .filter(resourceName::equals)
                                    .isPresent();
            if (isMeant) return Optional.of(primitive.agent());
        }
        return Optional.empty();
    }

    /// Returns the effective value of a meta-attribute, which may be inherited or a default.
    public Optional<String> metaAttribute(String resourceName, String name) {
        return situation.inventory().resource(resourceName).flatMap(it -> it.meta(name));
    }

    /// Returns the value of a cluster option, from the sets whose rules apply now.
    public Optional<String> option(String name) {
        return situation.options().raw(name);
    }

    public boolean isFencingEnabled() {
        return situation.options().fencingEnabled();
    }

    /// Whether `placement-strategy` makes the scheduler respect the capacity of the nodes.
    public boolean countsCapacity() {
        return situation.countsCapacity();
    }

    /// Whether the whole cluster is in maintenance mode, so that it only observes.
    public boolean isInMaintenanceMode() {
        return situation.options().maintenanceMode();
    }

    /// Returns the parameters that a resource's agent gets on a node; empty for an unknown resource.
    public synchronized Map<String, String> parameters(String resourceName, NodeName node) {
        var inventory = situation.inventory();
        return inventory
                .resource(resourceName)
                .map(it -> inventory.parameters(it, inventory.node(node.value())))
                .orElse(Map.of());
    }

    /// Returns the hypervisor of the VM with this name; empty unless its agent is `VirtualDomain` or `Xen`.
    public synchronized Optional<GuestKind> guestKind(String resourceName) {
        var inventory = situation.inventory();
        return inventory.resource(resourceName).orElse(null) instanceof Primitive vm
                        && vm.agent().isLibvirtOrXen()
                ? GuestKind.of(vm.agent(), inventory.parameters(vm, /* node= */ Optional.empty()))
                : Optional.empty();
    }

    /// Whether the node itself is in maintenance mode.
    public boolean isInMaintenance(NodeName node) {
        return is(node, NodeCondition::maintenance);
    }

    /// Whether the node must be fenced before its resources are recovered.
    public boolean isUnclean(NodeName node) {
        return is(node, NodeCondition::unclean);
    }

    private boolean is(NodeName node, Predicate<NodeCondition> condition) {
        return situation
                .inventory()
                .node(node.value())
                .map(situation::of)
                .filter(condition)
                .isPresent();
    }

    /// Whether a single failed start is enough to ban a resource from a node.
    public boolean startFailureIsFatal() {
        return situation.options().startFailureIsFatal();
    }

    private Set<String> collectNames() {
        var known = new HashSet<String>();
        for (Resource resource : situation.inventory().all()) {
            known.add(resource.id());
            situation.of(resource).historyId().ifPresent(known::add);
        }
        return known;
    }
}
