package io.systole.scheduler.result.hold;

import io.systole.model.Behavior;
import io.systole.model.NodeName;
import io.systole.scheduler.facts.constraint.StorageTies;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.facts.storage.Replication;
import io.systole.scheduler.facts.storage.StorageOutage;
import io.systole.scheduler.placement.decision.BanReason;
import io.systole.scheduler.placement.decision.Hold;
import io.systole.scheduler.placement.decision.HoldReason;
import io.systole.scheduler.placement.decision.Holds;
import io.systole.scheduler.placement.need.Needs;
import io.systole.scheduler.placement.need.ReplicationFinder;
import io.systole.scheduler.result.replanning.RunningResources;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Finds the standing holds and bans for storage that does not answer, and for the last current copy of replicated storage. None
/// of them holds up the shutdown of a host.
record StorageHolds(
        Situation situation,
        RunningResources running,
        Needs needs,
        List<Replication> replications) {
    StorageHolds(Situation situation, RunningResources running, Needs needs) {
        this(
                situation,
                running,
                needs,
                situation.follows(Behavior.KEEP_LAST_COPY)
                        ? ReplicationFinder.find(situation, running::constraints)
                        : List.of());
    }

    List<Hold> holds() {
        var holds = new ArrayList<Hold>();
        for (StorageOutage outage : situation.storageOutages())
            affectedBy(outage)
                    .filter(this::mayStay)
                    .forEach(it ->
                            holds.add(running.hold(it, new HoldReason.AwaitsStorage(outage))));
        if (!replications.isEmpty()) {
            var drained =
                    situation.nodes().stream()
                            .filter(it -> situation.of(it).isDrained())
                            .map(Node::name)
                            .toList();
            for (Replication it : replications)
                if (it.dependsOn(drained)) holds.addAll(ofLastCopy(it));
        }
        return holds;
    }

    /// Keeps the users that are down from starting. The start would time out, and so might the stop after it, which fences the host.
    List<Holds.Ban> bans() {
        var bans = new ArrayList<Holds.Ban>();
        for (StorageOutage outage : situation.storageOutages())
            for (Primitive user :
                    affectedBy(outage).filter(it -> it.isUnique() && isDown(it)).toList())
                for (Node node : situation.nodes())
                    bans.add(new Holds.Ban(user, node, new BanReason.AwaitsStorage(outage)));
        for (Replication it : replications) bans.addAll(fromStaleCopies(it));
        if (situation.follows(Behavior.TIE_TO_STORAGE)
                && StorageTies.mayExistIn(situation.inventory()))
            for (var it : running.constraints().storage().unserved())
                if (!running.settlesMigration(it.vm()))
                    bans.add(
                            new Holds.Ban(
                                    it.vm(),
                                    it.host(),
                                    new BanReason.InstanceNotReady(it.storage())));
        return bans;
    }

    /// Keeps the VMs from moving to a copy that is not current, and from restarting on one that is disconnected.
    /// One that does not serve may read through a connected peer.
    /// After a split brain no copy is known to be better, so one that is down may start on any.
    private List<Holds.Ban> fromStaleCopies(Replication replication) {
        var bans = new ArrayList<Holds.Ban>();
        for (Node node : situation.nodes()) {
            Replication.Copy copy = replication.on(node.name());
            if (copy.isFitForMigration()) continue;
            for (String id : replication.vms()) {
                var vm = (Primitive) situation.inventory().resource(id).orElseThrow();
                var activity = situation.of(vm);
                if ((situation.isServing(vm)
                                || copy == Replication.Copy.DISCONNECTED
                                || (copy.isOld() && !isDown(vm)))
                        && (!activity.active().contains(node)
                                || (activity.failed() && copy == Replication.Copy.DISCONNECTED))
                        && !activity.requiredNode().equals(Optional.of(node)))
                    bans.add(new Holds.Ban(vm, node, new BanReason.StaleCopy(replication)));
            }
        }
        return bans;
    }

    private boolean isDown(Primitive resource) {
        var activity = situation.of(resource);
        return activity.requiredNode().isEmpty()
                && activity.active().stream().noneMatch(it -> situation.of(it).online());
    }

    /// The source of a resync need not stay promoted if no VM that needs it serves. Its VMs may then start on the other copy, which reads from it.
    private boolean keepsRole(Replication replication, Set<String> users) {
        return !replication.isBehind()
                || replication.vms().isEmpty()
                || situation.primitives().stream()
                        .filter(it ->
                                replication.vms().contains(it.id())
                                        || (it.isVm() && users.contains(it.baseId())))
                        .anyMatch(situation::isServing);
    }

    /// The users stay, too. Elsewhere they would depend on the link to this host.
    private List<Hold> ofLastCopy(Replication replication) {
        var holds = new ArrayList<Hold>();
        for (NodeName host : replication.current()) {
            var there =
                    situation
                            .runningOn(situation.inventory().node(host.value()).orElseThrow())
                            .stream()
                            .filter(this::mayStay)
                            .toList();
            for (Primitive copy : there) {
                if (!copy.baseId().equals(replication.resource())) continue;
                Set<String> users = needs.usersOf(copy, situation.inventory());
                var reason = new HoldReason.LastCopy(replication, keepsRole(replication, users));
                for (Primitive it : there)
                    if (it == copy || users.contains(it.baseId()))
                        holds.add(running.hold(it, reason));
            }
        }
        return holds;
    }

    private Stream<Primitive> affectedBy(StorageOutage outage) {
        return situation.inventory().topLevel().stream()
                .flatMap(it -> it.primitives().stream())
                .filter(outage::affects);
    }

    private boolean mayStay(Primitive resource) {
        return running.canBeHeld(resource)
                && !running.mustStop(resource)
                && !running.settlesMigration(resource)
                && !situation.of(running.node(resource)).shuttingDown();
    }
}
