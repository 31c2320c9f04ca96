package io.systole.scheduler.actions.probe;

import static io.systole.scheduler.actions.plan.ActionOrder.side;

import io.systole.model.Behavior;
import io.systole.model.Interval;
import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.MigrationMeta;
import io.systole.scheduler.actions.plan.Necessity;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.actions.plan.PlanDraft;
import io.systole.scheduler.actions.planning.FencingRequests;
import io.systole.scheduler.actions.planning.Planning;
import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.OperationOptions;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.inventory.ResourceDiscovery;
import io.systole.scheduler.facts.migrationhistory.MigrationState;
import io.systole.scheduler.facts.situation.NodeCondition;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.facts.transfer.MigrationOptions;
import io.systole.scheduler.facts.transfer.TransferTimeout;
import io.systole.scheduler.placement.decision.Assignment;
import io.systole.scheduler.placement.decision.DiscoveryLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Plans a probe for each resource on each node where its state is unknown, and makes starts wait for the results.
///
/// `draft.order(a, b, …)` puts `a` before `b`. The flag `PLAIN` does only that, and `GATE` also blocks `b` if
/// `a` can't run. [OrderFlag] defines the other flags.
public final class Probes {
    private final PlanDraft draft;
    private final FencingRequests fencingRequests;
    private final Situation situation;
    private final Assignment assignment;
    private final ProbeScope scope;

    /// The clones that were considered for probes. As in Pacemaker, later stages see their instances sorted by number.
    private final Set<Clone> probedClones = new LinkedHashSet<>();

    /// The nodes on which a clone with exclusive discovery must not be probed, and therefore can't run.
    private final Map<Clone, List<Node>> excludedNodes = new LinkedHashMap<>();

    private Probes(Planning planning) {
        this.draft = planning.draft();
        this.fencingRequests = planning.fencingRequests();
        this.situation = planning.situation();
        this.assignment = planning.assignment();
        this.scope = new ProbeScope(situation, assignment);
    }

    public static void plan(Planning planning) {
        var probes = new Probes(planning);
        probes.plan();
        probes.probeAfterMigrations();
        planning.noteProbes(new DiscoveryLimits(probes.probedClones, probes.excludedNodes));
    }

    private void plan() {
        for (Node node : situation.nodes()) {
            if (!assignment.of(node).isClean()) continue;
            if (!scope.allowsProbes(node)) continue;
            for (Resource resource : assignment.topLevel()) probeIfUnknown(resource, node);
        }
    }

    /// After a migration with an uncertain outcome, probes the nodes that can reveal where the resource runs.
    private void probeAfterMigrations() {
        var arrivals = new UnseenArrivals(situation, assignment);
        for (Resource resource : assignment.topLevel()) {
            resource.forEachPrimitive(primitive -> {
                MigrationState state = situation.of(primitive).migration();
                if (state instanceof MigrationState.PossiblyCopying
                        && awaitsRepeatedMonitor(primitive)) return;
                for (Node node : state.toProbe()) {
                    if (!assignment.of(node).isClean()) continue;
                    if (state.isStrayOn(node) && !takesOver(primitive, node)) continue;
                    Action probe = probe(primitive, node);
                    // A migration that no history shows may still be running on the node.
                    if (state instanceof MigrationState.PossiblyCopying)
                        queueBehindMigration(probe, primitive, node);
                }
                // The host of a stray guest is known, so there is nothing more to look for.
                if (state instanceof MigrationState.Stray) return;
                probeForUnseenArrival(primitive, arrivals);
                assignment
                        .node(primitive)
                        .filter(it -> OutdatedTarget.is(it, primitive, situation))
                        .filter(it -> scope.isProbed(primitive, it))
                        .ifPresent(it -> probe(primitive, it));
                arrivals.possiblyCopyingSource(primitive)
                        .ifPresent(source ->
                                queueBehindMigration(probe(primitive, source), primitive, source));
            });
        }
    }

    /// Whether the erased operation may be the repetition of a failed monitor, whose result is yet to come. The probe would have a
    /// migration's timeout, and an agent that hangs would hold up all recoveries for that long.
    private boolean awaitsRepeatedMonitor(Primitive vm) {
        var due = situation.repeatedMonitorDue(vm).filter(situation.inventory().now()::isBefore);
        due.ifPresent(situation.changes()::at);
        return due.isPresent();
    }

    /// Looks for a VM that may have migrated without any history showing it, because a host has lost its history.
    private void probeForUnseenArrival(Primitive vm, UnseenArrivals arrivals) {
        // A host without a history is probed even if probes are disabled there.
        for (Node node : arrivals.withoutHistory(vm))
            if (scope.isBlindSpot(vm, node)) probe(vm, node);
        // Before the VM is started, the nodes whose results may be stale are probed again.
        for (Node node : arrivals.nodesToProbe(vm))
            probeAfter(arrivals.hostsWithoutHistory(vm), vm, node);
    }

    /// Whether a stray guest is probed. One that the cluster would then stop is left to the operator, except in a shutdown of the
    /// cluster, after which it would lose its power.
    private boolean takesOver(Primitive vm, Node host) {
        if (situation.options().isShutDown()) return true;
        var scores = assignment.scores(vm);
        // A VM that can migrate needs any node that is not banned. Another VM must be allowed to
        // stay on its host.
        List<Node> places = vm.isMigratable() ? scores.nodes() : List.of(host);
        return !situation.options().stopAll()
                && (vm.isMigratable() || assignment.of(host).isUsable())
                && places.stream().anyMatch(it -> scores.has(it) && !scores.of(it).isNegative());
    }

    /// Adds the timeout of a migration to the probe's timeout. The node queues the probe behind a migration that may still be
    /// running, and the DC counts the time in the queue.
    private void queueBehindMigration(Action probe, Primitive vm, Node node) {
        Duration migration =
                TransferTimeout.of(
                        situation.inventory().policy(),
                        vm,
                        timeout(vm, Task.MIGRATE_TO, node),
                        MigrationOptions.of(vm).attempts());
        probe.setMeta(
                "timeout",
                Long.toString(migration.plus(timeout(vm, Task.MONITOR, node)).toMillis()));
        // Recorded as pending, the probe would replace the only history entry that shows the VM.
        probe.setMeta("record-pending", "false");
        // After a stop the probe would miss the VM, which counts as a failure.
        draft.order(probe, side(vm, Task.STOP), OrderFlag.PLAIN);
    }

    private Duration timeout(Primitive vm, Task task, Node node) {
        return OperationOptions.of(
                        situation.inventory(), vm, task, Interval.ONCE, Optional.of(node))
                .timeout();
    }

    /// Probes `node` after the probes of the hosts that lost their history. If the VM still runs on one of those hosts, a domain
    /// on `node` is only the incomplete target of a migration, although the agent reports it as running.
    private void probeAfter(List<Node> hostsWithoutHistory, Primitive resource, Node node) {
        Action probe = probe(resource, node);
        // The mark keeps later plans from repeating the probe forever.
        probe.setMeta(MigrationMeta.REPEATED_PROBE, "1");
        // Probe before a recovery stops the VM: the stop's entry would replace the evidence that a
        // history was lost.
        draft.order(probe, side(resource, Task.STOP), OrderFlag.PLAIN);
        for (Node host : hostsWithoutHistory)
            for (Action first : draft.actionsOn(resource, Task.MONITOR, host))
                draft.order(first, probe, OrderFlag.PLAIN);
    }

    /// Plans the missing probes of the resource on the node, and returns whether there are any.
    private boolean probeIfUnknown(Resource resource, Node node) {
        return switch (resource) {
            case Primitive primitive -> probePrimitive(primitive, node);
            case Group group -> probeAll(group.children(), node);
            case Clone clone -> probeClone(clone, node);
            case Bundle bundle -> probeBundle(bundle, node);
        };
    }

    private boolean probeAll(List<Resource> resources, Node node) {
        boolean any = false;
        for (Resource resource : resources) any |= probeIfUnknown(resource, node);
        return any;
    }

    /// Plans a probe, and returns true, unless one of Pacemaker's exceptions applies: the resource can't run on this kind
    /// of node, runs inside a launcher, is removed, is known there already, or its discovery excludes the node.
    private boolean probePrimitive(Primitive resource, Node node) {
        if (node.isPacemakerRemote() && resource.isFenceDevice()) return false;
        if (node.isGuest() && resource.containsGuestNode()) return false;
        if (node.isPacemakerRemote() && resource.isConnection()) return false;
        if (resource.launcher().isPresent() && !resource.isConnection()) return false;
        if (resource.isRemoved()) return false;
        if (situation.of(resource).knownOn().contains(node)) return false;
        if (scope.isExcluded(resource, node)) return false;
        if (node.isGuest() && deferForGuest(resource, node)) return false;
        probe(resource, node);
        return true;
    }

    /// Returns true if the guest node can't be probed now, because it is down or about to stop or move. The resource's
    /// start is then ordered after the pending probe or the stop of the guest's VM instead.
    private boolean deferForGuest(Primitive resource, Node node) {
        var launcher = node.launcher().orElse(null);
        if (launcher == null) return false;
        var vm = situation.of(launcher);
        Optional<Node> host = assignment.node(launcher);
        // If the VM only seems stopped because its host has not been probed, wait for that probe.
        if (vm.role() == Role.STOPPED) {
            if (host.isPresent() && !vm.knownOn().contains(host.get())) {
                draft.order(
                        side(launcher, Task.MONITOR),
                        side(resource.top(), Task.START),
                        OrderFlag.PLAIN);
            }
            return true;
        }
        NodeCondition condition = assignment.of(node);
        boolean stopsOrMoves =
                condition.contact().needsReset()
                        || condition.unclean()
                        || vm.failed()
                        || assignment.nextRole(launcher) == Role.STOPPED
                        || (vm.isActive()
                                && host.filter(vm.active()::contains).isEmpty()
                                && !isProbedWhileMoving());
        if (stopsOrMoves)
            draft.order(
                    side(launcher, Task.STOP), side(resource.top(), Task.START), OrderFlag.PLAIN);
        return stopsOrMoves;
    }

    /// Whether a guest node is probed even if its VM is about to move. The resources inside keep running during a migration, so
    /// they might run twice if they were started elsewhere without a probe.
    private boolean isProbedWhileMoving() {
        return situation.follows(Behavior.KEEP_GUEST_NODES);
    }

    /// Plans one probe with its expected result, and makes the starts and reloads of the resource, or of its clone, wait
    /// for it.
    private Action probe(Primitive resource, Node node) {
        Action probe = draft.obtain(resource, Task.MONITOR, node, Necessity.REQUIRED);
        probe.require(); // probes are allowed even for unmanaged resources
        fencingRequests.unfenceBefore(probe, Necessity.REQUIRED);
        boolean active = situation.isActiveOn(resource, node);
        // The expected exit code is 7 for "not running", 8 for "promoted", and otherwise 0.
        // A guest is out of sight if its agent may miss it, for example without the domain XML.
        // Then 7 is expected although the guest runs. An unexpected result would be recorded as
        // a failure, and replace the failed migrate_from, the only record that survives a rewrite.
        if (!active || situation.of(resource).migration().isOutOfSight())
            probe.setMeta("op_target_rc", "7");
        else if (assignment.currentRole(resource) == Role.PROMOTED)
            probe.setMeta("op_target_rc", "8");
        // The probe carries the count of failed migrations to the next plan, in its step number.
        int failures = situation.of(resource).migrations().failures(node);
        if (failures > 0) probe.setMeta(MigrationMeta.FAILURES, Integer.toString(failures));
        Resource waiting = resource.top() instanceof Clone clone ? clone : resource;
        // Without the probe's result, a resource that seems stopped must not start.
        if (!probe.isRunnable() && !situation.of(waiting).isActive()) {
            draft.order(probe, side(waiting, Task.START), OrderFlag.PLAIN, OrderFlag.GATE);
        } else {
            draft.order(probe, side(waiting, Task.START), OrderFlag.PLAIN);
        }
        draft.order(probe, side(waiting, Task.RELOAD), OrderFlag.PLAIN);
        // The instance may turn out to be promoted, for example after its controller has died. So
        // no other instance is promoted before the probe. YIELDS drops this order if it makes a
        // cycle.
        if (waiting instanceof Clone clone
                && clone.isPromotable()
                && node.isClusterNode()
                && situation.follows(Behavior.PROBE_BEFORE_PROMOTION))
            draft.order(probe, side(clone, Task.PROMOTE), OrderFlag.PLAIN, OrderFlag.YIELDS);
        return probe;
    }

    /// Probes all instances of a unique clone. Anonymous instances can't be told apart on a node, so one probe serves for
    /// all.
    private boolean probeClone(Clone clone, Node node) {
        if (assignment.hasExclusiveDiscovery(clone)) {
            boolean included =
                    assignment.isAllowed(clone, node)
                            && assignment.discovery(clone, node) == ResourceDiscovery.EXCLUSIVE;
            if (!included) {
                excludedNodes.computeIfAbsent(clone, _ -> new ArrayList<>()).add(node);
                return false;
            }
        }
        probedClones.add(clone);
        var instances = new ArrayList<>(clone.children());
        instances.sort(Comparator.comparingInt(instance -> instance.instanceNumber().orElse(0)));
        if (clone.isUnique()) return probeAll(instances, node);
        return probeIfUnknown(representative(instances, node), node);
    }

    /// Picks the one anonymous instance to probe: one known on the node, else one assigned to it, else the first.
    private Resource representative(List<Resource> instances, Node node) {
        for (Resource instance : instances) if (isKnown(instance, node)) return instance;
        for (Resource instance : instances)
            if (assignment.location(instance).filter(node::equals).isPresent()) return instance;
        return instances.getFirst();
    }

    private boolean isKnown(Resource instance, Node node) {
        var known = new boolean[1];
        instance.forEachPrimitive(
                primitive -> known[0] |= situation.of(primitive).knownOn().contains(node));
        return known[0];
    }

    /// Probes the parts of each replica. The inner instance is probed only on the node that its container provides, and the
    /// connection only once the container runs.
    private boolean probeBundle(Bundle bundle, Node node) {
        boolean any = false;
        for (Bundle.Replica replica : bundle.replicas()) {
            if (replica.address().isPresent()) any |= probeIfUnknown(replica.address().get(), node);
            if (replica.instance().isPresent() && replica.node().filter(node::equals).isPresent()) {
                any |= probeIfUnknown(replica.instance().get(), node);
            }
            if (probeIfUnknown(replica.container(), node)) {
                any = true;
                delayOtherReplicas(bundle, replica, node);
            }
            if (replica.connection().isPresent()
                    && probeIfUnknown(replica.connection().get(), node)) {
                any = true;
                Action probe = probeOf(replica.connection().get(), node);
                draft.order(
                        side(replica.container(), Task.START), probe, OrderFlag.REMOTE_PROBE_GATE);
            }
        }
        return any;
    }

    /// If only one replica may run on a host, no other starts there before this one is known to be absent.
    private void delayOtherReplicas(Bundle bundle, Bundle.Replica probed, Node node) {
        if (bundle.perHost() > 1) return;
        Action probe = probeOf(probed.container(), node);
        for (Bundle.Replica other : bundle.replicas()) {
            if (other.container().equals(probed.container())) continue;
            draft.order(
                    probe,
                    side(other.container(), Task.START),
                    OrderFlag.PLAIN,
                    OrderFlag.SAME_NODE);
        }
    }

    private Action probeOf(Primitive resource, Node node) {
        return draft.newest(resource, Task.MONITOR, node).orElseThrow();
    }
}
