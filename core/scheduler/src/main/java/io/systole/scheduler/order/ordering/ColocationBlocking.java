package io.systole.scheduler.order.ordering;

import io.systole.model.Behavior;
import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.ActionReason;
import io.systole.scheduler.actions.plan.PlanDraft;
import io.systole.scheduler.actions.planning.Planning;
import io.systole.scheduler.facts.constraint.Colocation;
import io.systole.scheduler.facts.constraint.Constraints;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import java.util.List;

/// Prevents starts and promotions of resources whose mandatory colocation partner can't be started or promoted.
final class ColocationBlocking {
    private final PlanDraft draft;
    private final Constraints constraints;
    private final Situation situation;
    private final Assignment assignment;

    ColocationBlocking(Planning planning) {
        this.draft = planning.draft();
        this.constraints = planning.constraints();
        this.situation = planning.situation();
        this.assignment = planning.assignment();
    }

    /// If a start or promotion is impossible, makes it impossible for all dependents with a mandatory colocation, too.
    ///
    /// @param propagation passes the changes along the orders, but only if it has begun already
    void spread(Action action, RequirementPropagation propagation) {
        boolean comesUp = action.is(Task.START) || action.is(Task.PROMOTE);
        if (!comesUp || action.isRunnable() || action.resource().isEmpty()) return;
        Resource resource = action.resource().get();
        Resource primary = resource.isBundled() ? resource.topIncludingBundle() : resource.top();
        if (someChildCan(primary, action.task())) return;
        for (Colocation colocation : constraints.withThis(primary)) {
            if (!colocation.score().isInfinity()) continue;
            boolean concernsPromotion = colocation.primaryRole() == Role.PROMOTED;
            // An impossible promotion blocks only colocations with the promoted role, and an
            // impossible start only the others.
            if (action.is(Task.PROMOTE) != concernsPromotion) continue;
            TaskName task = colocation.dependentRole() == Role.PROMOTED ? Task.PROMOTE : Task.START;
            block(colocation.dependent(), task, action, propagation);
        }
    }

    /// Whether a member or instance of the primary can do the task, or has no such action. The primary then blocks
    /// nothing.
    private boolean someChildCan(Resource primary, TaskName task) {
        for (Resource child : primary.children()) {
            var own = draft.newest(child, task);
            if (own.isEmpty() || own.get().isRunnable()) return true;
        }
        return false;
    }

    /// Whether the dependent keeps running although its primary can't be started. Under `continuity` that holds for a migratable
    /// dependent that stays on its node, in two cases: the primary has not been running on that node, or the primary is blocked
    /// and stays where it is. In both cases the dependent loses nothing that it has now. Its start must then stay runnable,
    /// because a running resource whose start can't run is stopped. The same goes for a dependent that a hold keeps running.
    private boolean keepsRunningWithout(Resource dependent, Resource primary) {
        if (!situation.follows(Behavior.KEEP_BESIDE_BLOCKED)) return false;
        if (assignment.holds().keepsRunning(dependent)) return true;
        return dependent instanceof Primitive primitive
                && primitive.isMigratable()
                && (situation.of(primary).blocked() || !situation.shareNode(primary, primitive))
                && staysOnItsNode(primitive);
    }

    private boolean staysOnItsNode(Primitive primitive) {
        return assignment
                .node(primitive)
                .map(List::of)
                .filter(situation.of(primitive).active()::equals)
                .isPresent();
    }

    /// Makes the dependent's actions unrunnable, and then those of its children. Each blocked action is [#spread] in
    /// turn. The dependents of a group or clone are blocked only once all its children are ([#someChildCan]).
    ///
    /// Until [RequirementPropagation] has begun, the change is not passed along the orders. So the reported reason is the
    /// colocation, not an order.
    private void block(
            Resource dependent, TaskName task, Action because, RequirementPropagation propagation) {
        Resource primary = because.resource().orElseThrow();
        // A half-done migration of the dependent is finished, even while it is uncertain where the
        // primary runs.
        boolean finishesMigration =
                situation.of(primary).isLocationUncertain()
                        && situation.of(dependent).halfDone().isPresent();
        if (finishesMigration || keepsRunningWithout(dependent, primary)) return;
        for (Action action : draft.all(dependent, task)) {
            if (!action.isRunnable()) continue;
            action.setRunnable(false);
            action.suggestReason(ActionReason.Effect.COLOCATED, because);
            spread(action, propagation);
            if (propagation.isRunning()) propagation.update(action);
        }
        for (Resource child : dependent.children()) block(child, task, because, propagation);
    }
}
