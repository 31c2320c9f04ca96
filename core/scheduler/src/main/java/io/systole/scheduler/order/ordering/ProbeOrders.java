package io.systole.scheduler.order.ordering;

import io.systole.model.Behavior;
import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.ActionOrder;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.actions.plan.OrderFlags;
import io.systole.scheduler.actions.plan.PlanDraft;
import io.systole.scheduler.actions.plan.Relation;
import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Collective;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Makes actions wait for probes. Example: it is unknown whether `db` runs. Then each action that is ordered after the stop of
/// `db` waits for the probes of `db`.
///
/// The rules are Pacemaker's, except for [#afterProbesOfItsNode]. A probe is a non-recurring `MONITOR`. Of the flags,
/// `PLAIN` only sets a sequence, `GATE` also blocks the later action if the earlier one can't run, and `PULLS_THEN` makes
/// the later action required if the earlier one is.
record ProbeOrders(
        PlanDraft draft, Situation situation, Assignment assignment, OrderRelations relations) {
    void add(List<ActionOrder> orders) {
        for (Resource resource : assignment.topLevel())
            resource.forEachPrimitive(this::extendProbeOrders);
        for (ActionOrder order : orders) afterProbesInsteadOfStop(order);
        if (situation.follows(Behavior.WAIT_BEFORE_SHUTDOWN))
            List.copyOf(draft.actions()).stream()
                    .filter(it -> it.is(Task.SHUTDOWN))
                    .forEach(this::afterProbesOfItsNode);
    }

    /// Orders a shutdown after the probes on its node. After a clean-up a running VM has no history, so no stop is planned for
    /// it. Without this order the node would leave the cluster while the VM runs, and the VM would be started a second time.
    private void afterProbesOfItsNode(Action shutdown) {
        Node node = shutdown.node().orElseThrow();
        for (Resource resource : assignment.topLevel())
            for (Primitive primitive : resource.primitives())
                for (Action probe : draft.actionsOn(primitive, Task.MONITOR, node))
                    draft.relate(probe, shutdown, OrderFlag.PLAIN);
    }

    /// Extends the existing orders after the resource's probes to the starts and restarts that follow from them.
    private void extendProbeOrders(Primitive resource) {
        for (Action probe : draft.all(resource, Task.MONITOR)) {
            for (Relation relation : List.copyOf(probe.after()).reversed()) {
                Action then = relation.other();
                preventStarts(probe, relation, then);
                var seen = new HashSet<Action>();
                delayRestarts(probe, then, seen);
            }
        }
    }

    /// Blocks the starts of a clone's inactive instances if a probe of one of its instances can't run. The same holds for a
    /// bundle.
    ///
    /// @param then the action that `relation` orders after the probe. The rule applies only if that is the start of the
    ///     clone itself, and if the relation does not block it already
    private void preventStarts(Action probe, Relation relation, Action then) {
        Resource top = probe.resource().orElseThrow().topIncludingBundle();
        boolean isOwnCloneStart =
                then.is(Task.START)
                        && then.belongsTo(top)
                        && (top instanceof Clone || top instanceof Bundle)
                        && !probe.isRunnable()
                        && !relation.has(OrderFlag.GATE);
        if (!isOwnCloneStart) return;
        for (Relation next : List.copyOf(then.after()).reversed()) {
            Action start = next.other();
            boolean startsInactiveInstance =
                    start.is(Task.START)
                            && start.resource()
                                    .filter(r ->
                                            r.topIncludingBundle() == top
                                                    && !situation.of(r).isActive())
                                    .isPresent();
            if (startsInactiveInstance) draft.relate(probe, start, OrderFlag.PLAIN, OrderFlag.GATE);
        }
    }

    /// Delays the stop of each resource that would restart because the probed resource starts, until the probe has finished.
    /// The probe may find the resource running, and then neither the start nor the restarts are needed. This method follows
    /// the orders from `then` to all actions that `then` would make required.
    ///
    /// @param seen the actions that were visited already
    private void delayRestarts(Action probe, Action then, Set<Action> seen) {
        if (!seen.add(then)) return;
        Resource resource = then.resource().orElse(null);
        if (resource instanceof Primitive primitive && !probe.belongsTo(primitive)) {
            if (then.is(Task.START) || then.is(Task.PROMOTE)) {
                TaskName inverse = then.is(Task.START) ? Task.STOP : Task.DEMOTE;
                for (Action stop : draft.all(primitive, inverse)) {
                    if (!stop.isPseudo() && !stop.cleansUp())
                        draft.relate(probe, stop, OrderFlag.PLAIN);
                }
            }
        }
        for (Relation relation : List.copyOf(then.after()).reversed()) {
            if (relation.has(OrderFlag.PULLS_THEN)
                    || isRestartingChild(probe, resource, relation.other())) {
                delayRestarts(probe, relation.other(), seen);
            }
        }
    }

    /// Whether `next` belongs to a member or instance of the collective, which would restart with the collective. The
    /// probed resource's own parent doesn't count. Of an interleaved clone only the instance on the probed resource's node
    /// counts.
    private boolean isRestartingChild(
            Action probe, @org.jspecify.annotations.Nullable Resource collective, Action next) {
        if (!(collective instanceof Collective) || next.resource().isEmpty()) return false;
        Resource own = probe.resource().orElseThrow();
        if (own.parent().filter(collective::equals).isPresent()) return false;
        Resource child = next.resource().get();
        boolean isMemberOrInstance =
                child.parent().filter(collective::equals).isPresent()
                        && !(child instanceof Clone)
                        && !(child instanceof Bundle);
        if (!isMemberOrInstance) return false;
        if (!(collective instanceof Clone clone) || !clone.copies().interleave()) return true;
        return assignment.location(own).isPresent()
                && assignment.location(own).equals(assignment.location(child));
    }

    /// For an order "stop R, then X": orders X after each probe of R.
    private void afterProbesInsteadOfStop(ActionOrder order) {
        if (!order.first().task().equals(Task.STOP)) return;
        var first = order.first().resource();
        var then = order.then().resource();
        if (first.isEmpty() || first.equals(then)) return;
        if (!(first.get() instanceof Primitive resource)) return;
        // The stop of the resource's own VM or container does not wait for its probes.
        boolean precedesLauncherStop =
                resource.launcher().isPresent()
                        && then.filter(resource.launcher().get()::equals).isPresent()
                        && order.then().task().equals(Task.STOP);
        if (precedesLauncherStop) return;
        var probes = draft.all(resource, Task.MONITOR);
        if (probes.isEmpty()) return;
        var thens = relations.matching(order.then());
        var flags = flagsFor(order.flags());
        for (Action probe : probes) {
            for (Action waiting : thens)
                if (!isExempt(probe, waiting)) draft.relate(probe, waiting, flags);
        }
    }

    /// Returns the flags for the order after a probe. It only sets a sequence, but keeps the conditions under which the
    /// order after the stop applies: that both actions are on the same node, or that the first is not part of a live
    /// migration. Flags that consist only of a condition on the node stay as they are.
    private static OrderFlags flagsFor(OrderFlags flags) {
        if (flags.isJust(OrderFlag.REQUIRED_SAME_NODE)
                || flags.isJust(OrderFlag.SAME_NODE_OR_TARGET)) return flags;
        var probeFlags = OrderFlags.of(OrderFlag.PLAIN);
        if (flags.has(OrderFlag.FIRST_NOT_MIGRATING))
            probeFlags = probeFlags.with(OrderFlag.FIRST_NOT_MIGRATING);
        if (flags.has(OrderFlag.SAME_NODE)) probeFlags = probeFlags.with(OrderFlag.SAME_NODE);
        return probeFlags;
    }

    /// Whether the action needn't wait for the probe. A node is unfenced before it is probed, the shutdown of one node
    /// does not depend on probes on another, and the stop of a leftover interrupts nothing.
    private static boolean isExempt(Action probe, Action waiting) {
        boolean sameNode = probe.node().isPresent() && probe.node().equals(waiting.node());
        boolean unfencing = waiting.isUnfencing() && sameNode;
        boolean othersShutdown = waiting.is(Task.SHUTDOWN) && !sameNode;
        return unfencing || othersShutdown || waiting.cleansUp();
    }
}
