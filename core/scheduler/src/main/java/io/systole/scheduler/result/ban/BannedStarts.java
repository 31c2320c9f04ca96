package io.systole.scheduler.result.ban;

import io.systole.model.Task;
import io.systole.scheduler.actions.plan.MoveKind;
import io.systole.scheduler.facts.hostfact.StartBans;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.BanReason;
import io.systole.scheduler.placement.decision.Holds;
import io.systole.scheduler.result.replanning.PlanRestrictions;
import io.systole.scheduler.result.replanning.PlanReview;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Keeps a VM from starting on the nodes that its [StartBans] name, because it would not get its current
/// definition, disks or state there. A running VM may still stay on such a node or migrate to it. So a running VM is banned only
/// after a plan has tried to start it on one.
public record BannedStarts(Situation situation) {
    /// Returns the bans for the VMs that run nowhere, or only on lost nodes. These bans apply from the first planning
    /// round.
    public List<Holds.Ban> standing() {
        return vmsWithStartBans()
                .filter(vm ->
                        situation.of(vm).active().stream()
                                .allMatch(it ->
                                        situation.of(it).unclean() && !situation.of(it).online()))
                .flatMap(vm -> bans(vm, _ -> true))
                .toList();
    }

    /// Adds the bans for the VMs that the reviewed plan starts on a forbidden node.
    public static PlanRestrictions extend(PlanReview review, PlanRestrictions found) {
        var starts = new BannedStarts(review.situation());
        return found.withBans(
                starts.vmsWithStartBans().flatMap(vm -> starts.bansAfterPlan(vm, review)).toList());
    }

    public boolean exist() {
        return vmsWithStartBans().findAny().isPresent();
    }

    private Stream<Primitive> vmsWithStartBans() {
        return situation.primitives().stream()
                .filter(it -> !situation.of(it).unfit().startBans().isEmpty());
    }

    /// Returns bans if the plan boots the VM on a forbidden node. They cover that node, and the other forbidden nodes
    /// except those on which the VM is active, because it may stay there.
    private Stream<Holds.Ban> bansAfterPlan(Primitive vm, PlanReview review) {
        List<Node> homes = situation.of(vm).active();
        var actions = review.analysis().chosen(vm);
        // If an active VM has a start but no stop, that start is already under way.
        boolean boots =
                actions.stream().anyMatch(it -> it.is(Task.START))
                        && (homes.isEmpty() || actions.stream().anyMatch(it -> it.is(Task.STOP)))
                        && !(review.analysis().plan().moveOf(vm) instanceof MoveKind.Live);
        return review
                .assignment()
                .node(vm)
                .filter(target -> boots && situation.of(vm).unfit().startBans().include(target))
                .stream()
                .flatMap(target -> bans(vm, it -> it == target || !homes.contains(it)));
    }

    /// Returns the VM's bans for the nodes that `which` accepts. An outdated disk is an error in the definition on all
    /// hosts, so it bans every node. Otherwise only the listed hosts are banned.
    private Stream<Holds.Ban> bans(Primitive vm, Predicate<Node> which) {
        StartBans bans = situation.of(vm).unfit().startBans();
        if (!bans.disks().isEmpty()) {
            var reason = new BanReason.DiskOutdated(bans.disks().getFirst());
            return situation.nodes().stream()
                    .filter(which)
                    .map(node -> new Holds.Ban(vm, node, reason));
        }
        return situation.nodes().stream()
                .filter(which)
                .flatMap(node ->
                        bans
                                .cause(node)
                                .map(it -> new Holds.Ban(vm, node, new BanReason.Unfit(it)))
                                .stream());
    }
}
