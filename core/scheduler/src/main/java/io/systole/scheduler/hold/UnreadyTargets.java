package io.systole.scheduler.hold;

import io.systole.model.Task;
import io.systole.scheduler.inventory.Clone;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.need.Need;
import io.systole.scheduler.need.Needs;
import io.systole.scheduler.placement.Assignment;
import io.systole.scheduler.placement.Holds.Ban;
import io.systole.scheduler.plan.ActionPlan;
import io.systole.scheduler.plan.PlannedAction;
import io.systole.scheduler.plan.PlannedInput;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Keeps a resource away from a node on which what it needs would not be ready.
final class UnreadyTargets {
    private UnreadyTargets() {}

    static List<Ban> bans(PlanReview review, Needs needs) {
        var bans = new ArrayList<Ban>();
        var plan = review.analysis().plan();
        for (PlannedAction action : plan.chosen()) {
            if (!action.is(Task.START) && !action.is(Task.MIGRATE_TO)) continue;
            var target = action.primitive().flatMap(review.assignment()::node);
            if (target.isEmpty()) continue;
            Primitive user = action.primitive().orElseThrow();
            for (Need need : needs.of(user))
                if (!need.whenPromoted())
                    missingMember(need, target.get(), review.assignment())
                            .or(() -> late(need, target.get(), action, plan))
                            .ifPresent(missing -> bans.add(new Ban(user, target.get(), missing)));
        }
        bans.addAll(occupied(review));
        return bans;
    }

    /// An evacuation can't wait for room that is made only after the fencing, as by a clone with notifications.
    private static List<Ban> occupied(PlanReview review) {
        var situation = review.situation();
        Predicate<Node> isEvacuated = node -> situation.of(node).isBeingEvacuated();
        if (situation.inventory().nodes().stream().noneMatch(isEvacuated)) return List.of();
        var bans = new ArrayList<Ban>();
        for (var conflict :
                new ArrivalConflicts(situation, review.analysis().plan(), review.running())
                        .find()) {
            Primitive vm = conflict.arriving();
            if (situation.of(vm).active().stream().allMatch(isEvacuated)
                    && conflict.residents().stream().allMatch(it -> it.options().notifies()))
                conflict.residents().stream()
                        .findFirst()
                        .flatMap(it ->
                                review.assignment().node(vm).map(target -> new Ban(vm, target, it)))
                        .ifPresent(bans::add);
        }
        return List.copyOf(bans);
    }

    /// A migration away from a node that is to be fenced can't wait for what starts only after the fencing.
    private static Optional<Primitive> late(
            Need need, Node node, PlannedAction migration, ActionPlan plan) {
        if (!migration.is(Task.MIGRATE_TO)) return Optional.empty();
        var inputs = plan.inputs(migration);
        return inputs.stream()
                .filter(PlannedInput::isDisabled)
                .map(PlannedInput::action)
                .filter(it ->
                        (it.is(Task.START) || it.is(Task.PROMOTE))
                                && it.isOn(node)
                                && it.isRequired()
                                && !it.isPseudo())
                .filter(it ->
                        inputs.stream().noneMatch(input -> input.action() == it && input.isTaken()))
                .flatMap(it -> it.primitive().stream())
                .filter(need::includes)
                .findFirst();
    }

    /// For placement, the first member of a cloned group stands for all.
    private static Optional<Primitive> missingMember(Need need, Node node, Assignment assignment) {
        if (need.kind() != Need.Kind.COLOCATION || !(need.resource() instanceof Clone clone))
            return Optional.empty();
        return clone.children().stream()
                .filter(instance -> assignment.location(instance).equals(Optional.of(node)))
                .flatMap(instance -> instance.children().stream())
                .map(Primitive.class::cast)
                .filter(member -> !assignment.node(member).equals(Optional.of(node)))
                .findFirst();
    }
}
