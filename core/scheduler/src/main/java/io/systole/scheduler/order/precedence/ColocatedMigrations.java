package io.systole.scheduler.order.precedence;

import io.systole.model.Task;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.MoveKind;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.actions.plan.OrderFlags;
import io.systole.scheduler.actions.plan.PlanDraft;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import io.systole.scheduler.placement.need.Need;
import io.systole.scheduler.placement.need.Needs;
import java.util.Optional;

/// Adds orders that keep a mandatory colocation satisfied during a live migration, even without an ordering constraint. Only the
/// `continuity` policy has these orders.
///
/// Example: `web` must run with `disk`, and migrates. The migration may fail, so `disk` stays on the source until `web` has left.
/// On the target, `disk` is ready before `web` arrives. If both migrate live, both stay up and neither waits for the other. If only
/// `disk` migrates, `web` starts after its arrival.
public record ColocatedMigrations(PlanDraft draft, Situation situation, Needs needs) {
    public void add(Assignment assignment) {
        for (Resource resource : assignment.topLevel()) resource.forEachPrimitive(this::add);
    }

    private void add(Primitive dependant) {
        MoveKind move = draft.moveOf(dependant);
        // Needs that apply only while the dependant is promoted are left out.
        for (Need need : needs.of(dependant))
            if (need.kind() == Need.Kind.COLOCATION && !need.whenPromoted())
                for (Primitive partner : need.resource().primitives()) {
                    if (move instanceof MoveKind.Live(var from, var to, _))
                        add(dependant, from, to, partner, need);
                    else startAfterArrival(dependant, partner);
                }
    }

    private void startAfterArrival(Primitive dependant, Primitive partner) {
        if (draft.moveOf(partner) instanceof MoveKind.Live(_, var to, _))
            relate(
                    actionOn(to, partner, Task.MIGRATE_FROM),
                    actionOn(to, dependant, Task.START),
                    OrderFlag.PLAIN,
                    OrderFlag.YIELDS);
    }

    private void add(Primitive dependant, Node from, Node to, Primitive partner, Need need) {
        // On the source, the partner stops only after the stop that ends the migration. A stop that
        // only ends its own migration there takes nothing away.
        relate(
                actionOn(from, dependant, Task.STOP),
                actionOn(from, partner, need.promoted() ? Task.DEMOTE : Task.STOP)
                        // An instance whose probe has failed may be promoted, but is only stopped.
                        .or(() ->
                                actionOn(from, partner, Task.STOP)
                                        .filter(_ -> situation.of(partner).failed()))
                        .filter(it -> !it.abortsMigration() && !isRecoveredOn(to, partner)),
                OrderFlag.LEAVES_FIRST);

        // The migration needs the partner's start on the target (GATE), unless the partner migrates
        // live itself.
        relate(
                actionOn(to, partner, need.promoted() ? Task.PROMOTE : Task.START),
                actionOn(from, dependant, Task.MIGRATE_TO),
                OrderFlag.GATE,
                OrderFlag.FIRST_NOT_MIGRATING);
    }

    /// Whether the partner has failed, and starts again on the node. Unless it is a clone, it must stop before that, so
    /// waiting for the migration would only turn it into a restart.
    private boolean isRecoveredOn(Node node, Primitive partner) {
        return situation.of(partner).failed()
                && !(partner.top() instanceof Clone)
                && actionOn(node, partner, Task.START).isPresent();
    }

    private Optional<Action> actionOn(Node node, Primitive resource, Task task) {
        var actions = draft.actionsOn(resource, task, node);
        return actions.isEmpty() ? Optional.empty() : Optional.of(actions.getFirst());
    }

    private void relate(
            Optional<Action> first, Optional<Action> then, OrderFlag flag, OrderFlag... more) {
        if (first.isPresent() && then.isPresent())
            draft.addRelation(first.get(), then.get(), OrderFlags.of(flag, more));
    }
}
