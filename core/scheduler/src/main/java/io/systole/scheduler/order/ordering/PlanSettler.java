package io.systole.scheduler.order.ordering;

import io.systole.model.Behavior;
import io.systole.model.Policy;
import io.systole.model.Task;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.ActionInputs;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.actions.plan.PlanDraft;
import io.systole.scheduler.actions.plan.Relation;
import io.systole.scheduler.actions.planning.Planning;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.order.precedence.ColocatedMigrations;
import io.systole.scheduler.order.precedence.EvacuationLoops;
import io.systole.scheduler.order.precedence.MigrationTargetOrders;
import io.systole.scheduler.order.precedence.ProbesBeforeStops;
import io.systole.scheduler.order.precedence.RestartsAfterBoot;
import io.systole.scheduler.placement.need.Needs;
import java.util.List;

/// Completes the draft plan after all stages have added their actions and orders. It turns each order into [Relation]s,
/// which link two concrete actions, and derives from the relations which actions are required and which can run.
public final class PlanSettler {
    private PlanSettler() {}

    public static void settle(Planning planning, Needs needs) {
        var situation = planning.situation();
        var draft = planning.draft();
        var assignment = planning.assignment();
        Policy policy = situation.inventory().policy();

        var relations = new OrderRelations(draft, assignment);
        // The orders between starts and stops also apply to the migrations that may replace them.
        var orders = new MigrationOrderTranslator(situation).expand(draft.orders());
        for (var order : orders) relations.apply(order);
        if (policy.has(Behavior.ORDER_AROUND_MIGRATIONS)) {
            // A migration waits until its target is ready, and keeps its colocations satisfied. A
            // stop waits for the probes of the resource's dependencies and local dependants.
            new MigrationTargetOrders(draft, situation, assignment).add();
            new ColocatedMigrations(draft, situation, needs).add(assignment);
            ProbesBeforeStops.add(draft, planning.situation(), needs);
        }

        // All relations of the orders exist now. Derive which actions are required and runnable.
        var blocking = new ColocationBlocking(planning);
        var propagation = new RequirementPropagation(draft, situation, assignment, blocking);
        // A start or promotion that can't run also blocks those of the resources that must run with
        // it.
        for (Action action : List.copyOf(draft.actions()).reversed())
            blocking.spread(action, propagation);

        // What is ordered after the stop of a resource also waits for that resource's probes.
        new ProbeOrders(draft, situation, assignment, relations).add(orders);
        // A single run, as under `pacemaker`, may miss resources that depend on one member of a
        // group.
        if (policy.has(Behavior.RESOLVE_STUCK_ACTIONS)) propagation.runUntilSettled();
        else propagation.run();
        // If restarts of dependants are added, their effects must be propagated too.
        if (policy.has(Behavior.RESTART_AFTER_BOOT) && new RestartsAfterBoot(planning, needs).add())
            propagation.runUntilSettled();
        // Finally, break the cycles in which actions would wait for each other. `inputs` shows
        // which relations really make an action wait.
        var inputs = ActionSelection.inputs(situation, assignment);
        new EvacuationLoops(draft, situation, assignment, inputs).disable();
        if (policy.has(Behavior.RESOLVE_STUCK_ACTIONS))
            new SelfWaitingActions(draft, inputs, propagation).resolve();
        disableContradictions(draft, inputs);
        if (policy.has(Behavior.RECOVER_BEFORE_MIGRATING))
            new RecoveryOrders(planning, inputs).loosen();
    }

    /// Disables the relations by which a VM would wait for its own guest node, or a migration for capacity that it must free
    /// first. A relation in `then.before()` makes `then` wait for the action `relation.other()`.
    private static void disableContradictions(PlanDraft draft, ActionInputs inputs) {
        for (Action then : draft.actions().reversed())
            for (Relation relation : then.before())
                if (ordersLauncherAfterItsGuestNode(relation, then)
                        || awaitsOwnCapacity(relation, then, inputs)) relation.disable();
    }

    /// Whether a migration waits for capacity that is freed only after this same migration. Orders that wait for capacity
    /// have only the flag `SAME_NODE_OR_TARGET`.
    private static boolean awaitsOwnCapacity(Relation relation, Action then, ActionInputs inputs) {
        return relation.flags().isJust(OrderFlag.SAME_NODE_OR_TARGET)
                && then.is(Task.MIGRATE_TO)
                && then.resource().isPresent()
                && inputs.leadsTo(then, relation, then);
    }

    /// Whether a constraint orders an action of a VM after an action on that VM's own guest node. Only the scheduler may
    /// order these two, and it marks its orders as `CLUSTER_MADE`.
    private static boolean ordersLauncherAfterItsGuestNode(Relation relation, Action then) {
        if (relation.has(OrderFlag.CLUSTER_MADE) || relation.other().resource().isEmpty())
            return false;
        var launcher = relation.other().node().flatMap(Node::launcher);
        return launcher.isPresent() && then.belongsTo(launcher.get());
    }
}
