package io.systole.scheduler.result.ban;

import io.systole.scheduler.actions.plan.MoveKind;
import io.systole.scheduler.facts.hostfact.UnfitHosts;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.placement.decision.BanReason;
import io.systole.scheduler.placement.decision.Hold;
import io.systole.scheduler.placement.decision.Hold.Strength;
import io.systole.scheduler.placement.decision.HoldReason;
import io.systole.scheduler.placement.decision.Holds;
import io.systole.scheduler.result.outage.Interruption;
import io.systole.scheduler.result.replanning.PlanRestrictions;
import io.systole.scheduler.result.replanning.PlanReview;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Keeps a VM from migrating to [UnfitHosts], which have reported that they can't run the VM. Placement avoids these hosts only
/// while there is another one. If a plan migrates the VM to an unfit host all the same, the VM is banned from all unfit hosts. If
/// the next round's plan then interrupts the VM, the VM is held, whatever `on-drain` or a shutdown allow.
public record UnfitTargets(PlanReview review) {

    /// Adds the bans and holds that the reviewed plan calls for to those `found` so far in this round.
    public static PlanRestrictions extend(PlanReview review, PlanRestrictions found) {
        var targets = new UnfitTargets(review);
        var bans = new ArrayList<Holds.Ban>();
        for (Primitive vm : review.situation().primitives()) bans.addAll(targets.bans(vm));
        var holds =
                review.analysis().interruptions().stream()
                        .flatMap(it -> targets.hold(it).or(() -> targets.holdCutOff(it)).stream());
        return found.withBans(bans).withFixedPlacements(holds.toList());
    }

    private List<Holds.Ban> bans(Primitive vm) {
        var activity = review.situation().of(vm);
        UnfitHosts unfit = activity.unfit();
        // The unfit hosts are excluded as targets only if the VM can stay where it is instead. An
        // unfinished migration that dictates the node (`requiredNode`) is not redirected.
        boolean applies =
                unfit.areExcluded()
                        && activity.requiredNode().isEmpty()
                        && review.analysis().plan().moveOf(vm) instanceof MoveKind.Live move
                        && unfit.include(move.to())
                        && !(unfit.isOnlySuspected(move.to()) && isRecovered(vm));
        if (!applies) return List.of();
        return unfit.defects().keySet().stream()
                .map(node ->
                        new Holds.Ban(vm, node, new BanReason.Unfit(unfit.describe(node, "there"))))
                .toList();
    }

    /// Whether a failure, as of its dependency, turns the migration into a restart.
    private boolean isRecovered(Primitive vm) {
        return review.analysis().interruptions().stream()
                .anyMatch(it -> it.resource() == vm && it.cause().kind().isForced());
    }

    /// Returns a hold if the plan interrupts a VM that is banned from a usable but unfit host. There is no hold if a
    /// failure or a request causes the interruption.
    private Optional<Hold> hold(Interruption interruption) {
        Primitive vm = interruption.resource();
        var cause = interruption.cause().kind();
        if (!review.situation().of(vm).unfit().areExcluded()
                || cause.isForced()
                || cause.isRequested()
                || !review.running().canBeHeld(vm)) return Optional.empty();
        // If the VM is interrupted although it is already held, the hold must be stricter.
        var strength =
                review.holds().holdOf(vm).isPresent() ? Strength.KEEP_RUNNING : Strength.KEEP_NODE;
        List<Node> banned =
                review.holds().bans().stream()
                        .filter(it -> it.resource() == vm && it.reason() instanceof BanReason.Unfit)
                        .map(Holds.Ban::node)
                        .toList();
        return banned.stream()
                .filter(it -> review.assignment().of(it).isUsable())
                .findFirst()
                .map(it ->
                        new HoldReason.NoFitHost(
                                review.situation().of(vm).unfit().describe(it, "on " + it)))
                .map(reason -> review.running().hold(vm, strength, reason));
    }

    /// A VM that is cut off leaves only if that interrupts nothing, whatever the settings allow.
    private Optional<Hold> holdCutOff(Interruption interruption) {
        Primitive vm = interruption.cause().root();
        var cause = interruption.cause().kind();
        var activity = review.situation().of(vm);
        return activity.unfit()
                .abandoned()
                .map(UnfitHosts.Abandoned::host)
                .filter(it ->
                        activity.active().contains(it)
                                && review.assignment().of(it).isUsable()
                                && !review.assignment().isOn(vm, it))
                .filter(_ ->
                        !cause.isForced()
                                && !cause.isRequested()
                                && review.running().canBeHeld(vm)
                                && review.holds().of(vm).isEmpty())
                .map(_ ->
                        review.running().hold(vm, new HoldReason.Spares(interruption.resource())));
    }
}
