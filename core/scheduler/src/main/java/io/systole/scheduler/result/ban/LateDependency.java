package io.systole.scheduler.result.ban;

import io.systole.model.Task;
import io.systole.scheduler.actions.plan.PlannedAction;
import io.systole.scheduler.actions.plan.PlannedInput;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.placement.decision.BanReason;
import io.systole.scheduler.placement.need.Needs;
import io.systole.scheduler.result.outage.ImpactAnalysis;
import java.util.Optional;
import java.util.stream.Stream;

/// Rejects a migration target on which a dependency of the VM would start too late. For example, web must leave node1 before
/// node1 is fenced, and needs a file system on node2. But that file system starts only after the fencing.
record LateDependency(ImpactAnalysis analysis, Needs needs) implements TargetRule {
    @Override
    public Optional<BanReason> rejectionOf(Primitive vm, Node target) {
        return analysis.chosen(vm).stream()
                .filter(action -> action.is(Task.MIGRATE_TO))
                .flatMap(this::droppedInputs)
                .filter(it -> it.is(Task.START) || it.is(Task.PROMOTE))
                .filter(it -> it.isOn(target) && it.isRequired() && !it.isPseudo())
                .flatMap(it -> it.primitive().stream())
                .filter(it ->
                        needs.of(vm).stream()
                                .anyMatch(need -> !need.whenPromoted() && need.includes(it)))
                .findFirst()
                .map(BanReason.StartsAfterFencing::new);
    }

    /// Returns the actions that the migration should wait for, but doesn't, because their orders were disabled and no other
    /// order takes their place. In the example, the order is disabled because it would close a cycle with the fencing.
    private Stream<PlannedAction> droppedInputs(PlannedAction migration) {
        var inputs = analysis.plan().inputs(migration);
        return inputs.stream()
                .filter(PlannedInput::isDisabled)
                .map(PlannedInput::action)
                .filter(it ->
                        inputs.stream()
                                .noneMatch(input -> input.action() == it && input.isTaken()));
    }
}
