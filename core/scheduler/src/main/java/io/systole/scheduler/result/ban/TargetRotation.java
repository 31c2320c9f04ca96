package io.systole.scheduler.result.ban;

import io.systole.model.Task;
import io.systole.scheduler.actions.plan.PlannedAction;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.transfer.AvoidedTarget;
import io.systole.scheduler.placement.decision.BanReason;
import io.systole.scheduler.placement.decision.Holds;
import io.systole.scheduler.result.outage.ImpactAnalysis;
import java.util.ArrayList;
import java.util.List;

/// Makes a VM try its targets in turn, if the VM must leave its node and its migrations keep failing. By its scores alone the VM
/// would try the same target forever.
public final class TargetRotation {
    private TargetRotation() {}

    /// Returns bans for each VM that the plan sends to a target where a migration has failed, although another node has waited
    /// longer for its turn. The VM is banned from that target, and from all targets whose backoff ends no earlier.
    public static List<Holds.Ban> bans(ImpactAnalysis analysis) {
        var bans = new ArrayList<Holds.Ban>();
        for (PlannedAction action : analysis.plan().chosen())
            if (action.is(Task.MIGRATE_TO))
                bans.addAll(
                        bans(
                                action.primitive().orElseThrow(),
                                action.node().orElseThrow(),
                                analysis));
        return bans;
    }

    private static List<Holds.Ban> bans(Primitive vm, Node source, ImpactAnalysis analysis) {
        var situation = analysis.situation();
        var assignment = analysis.assignment();
        var migrations = situation.of(vm).migrations();
        var chosen =
                migrations.failedTargets().stream()
                        .filter(it -> assignment.isOn(vm, it.target()))
                        .findFirst();
        boolean mustLeave =
                !assignment.of(source).isUsable()
                        || assignment.initialScores(vm).of(source).isNegative();
        // A VM whose unfinished migration decides its node has no choice of target.
        if (chosen.isEmpty() || !mustLeave || migrations.decidesNode()) return List.of();
        // The chosen target, and those that have waited no longer than it. until() is the end of a
        // backoff.
        List<Node> triedLast =
                migrations.failedTargets().stream()
                        .filter(it -> !it.until().isBefore(chosen.get().until()))
                        .map(AvoidedTarget::target)
                        .filter(it -> it != source)
                        .toList();
        boolean hasOther =
                situation.nodes().stream()
                        .anyMatch(it ->
                                it != source
                                        && !triedLast.contains(it)
                                        && assignment.of(it).isUsable());
        return hasOther
                ? triedLast.stream()
                        .map(it -> new Holds.Ban(vm, it, new BanReason.TriedLast()))
                        .toList()
                : List.of();
    }

    /// Keeps only the bans of VMs that still migrate in `analysis`, the plan that was made with these bans.
    public static List<Holds.Ban> usefulIn(ImpactAnalysis analysis, List<Holds.Ban> bans) {
        List<Primitive> migrating = analysis.migrating();
        return bans.stream().filter(it -> migrating.contains(it.resource())).toList();
    }
}
