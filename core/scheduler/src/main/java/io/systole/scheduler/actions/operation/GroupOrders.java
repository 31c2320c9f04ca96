package io.systole.scheduler.actions.operation;

import static io.systole.model.Task.DEMOTE;
import static io.systole.model.Task.DEMOTED;
import static io.systole.model.Task.PROMOTE;
import static io.systole.model.Task.RUNNING;
import static io.systole.model.Task.START;
import static io.systole.model.Task.STOP;
import static io.systole.model.Task.STOPPED;

import io.systole.model.TaskName;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.Situation;
import org.jspecify.annotations.Nullable;

/// Adds the implicit orders of a group: members start one after the other and stop in reverse, between the group's milestones
/// (pseudo-actions such as "start" and "running").
///
/// The orders and their flags are Pacemaker's. `GATE` blocks the later action if the earlier one can't run, and
/// `PULLS_THEN` makes the later action required if the earlier one is. So a member that restarts takes all later members
/// with it. The `SHOWS_` flags only put a milestone into the graph. `PLAIN` only sets the sequence.
/// [OrderFlag] defines all flags. `lifecycle.order(a, x, b, y, …)` puts task `x` of `a` before task `y` of `b`.
record GroupOrders(Situation situation, LifecycleOrders lifecycle) {
    void add(Group group) {
        lifecycle.order(group, STOP, group, STOPPED, OrderFlag.GATE);
        lifecycle.stopsBeforeStarting(group);
        lifecycle.order(group, START, group, RUNNING, OrderFlag.GATE);
        boolean promotable = LifecycleOrders.isPromotable(group.top());
        @Nullable Primitive previous = null;
        @Nullable Primitive lastActive = null;
        for (Primitive member : group.members()) {
            // The member's own orders, such as its stop before its start.
            lifecycle.of(member);
            if (promotable) orderRoleChanges(group, member, previous);
            orderStopOrDemotion(group, member, STOP, STOPPED, /* isFirst= */ previous == null);
            orderStart(group, member);
            if (group.isOrdered() && previous != null)
                orderAfterPrevious(member, previous, lastActive, promotable);
            if (situation.of(member).isActive()) lastActive = member;
            previous = member;
        }
    }

    /// Orders the member's `task` between the group's milestones. The first member of an ordered group goes down last, so
    /// its action makes the group's `completion` required.
    private void orderStopOrDemotion(
            Group group, Primitive member, TaskName task, TaskName completion, boolean isFirst) {
        boolean isLastToStop = group.isOrdered() && isFirst;
        if (isLastToStop) {
            lifecycle.order(group, task, member, task, OrderFlag.SHOWS_FIRST, OrderFlag.PLAIN);
            lifecycle.order(member, task, group, completion, OrderFlag.PULLS_THEN);
        } else {
            lifecycle.order(group, task, member, task, OrderFlag.SHOWS_FIRST);
            lifecycle.order(member, task, group, completion, OrderFlag.SHOWS_THEN);
        }
    }

    /// Orders the member's start between the group's milestones. The group counts as running only if every member can
    /// start. In an unordered group no member follows another, so each is tied to the group's start.
    private void orderStart(Group group, Primitive member) {
        lifecycle.order(group, START, member, START, OrderFlag.SHOWS_FIRST);
        completeAfter(group, member, START);
        if (!group.isOrdered()) tieToGroup(group, member, START);
    }

    /// Orders the member's demotion like a stop, and its promotion like a start.
    private void orderRoleChanges(Group group, Primitive member, @Nullable Primitive previous) {
        orderStopOrDemotion(group, member, DEMOTE, DEMOTED, /* isFirst= */ previous == null);
        completeAfter(group, member, PROMOTE);
        lifecycle.order(group, PROMOTE, member, PROMOTE, OrderFlag.SHOWS_FIRST);
        if (!group.isOrdered()) tieToGroup(group, member, PROMOTE);
    }

    private void completeAfter(Group group, Primitive member, TaskName task) {
        lifecycle.order(
                member,
                task,
                group,
                task.completion(),
                OrderFlag.GATE,
                OrderFlag.PULLS_THEN,
                OrderFlag.SHOWS_THEN);
    }

    private void tieToGroup(Group group, Primitive member, TaskName task) {
        lifecycle.order(
                group,
                task,
                member,
                task,
                OrderFlag.PULLS_THEN,
                OrderFlag.GATE,
                OrderFlag.SHOWS_FIRST);
    }

    /// Orders a member after the previous one. If the member runs although the previous one doesn't, the member stops before the
    /// previous one starts.
    ///
    /// @param lastActive the nearest earlier member that runs
    private void orderAfterPrevious(
            Primitive member,
            Primitive previous,
            @Nullable Primitive lastActive,
            boolean promotable) {
        lifecycle.order(previous, START, member, START, OrderFlag.PULLS_THEN, OrderFlag.GATE);
        // RESTART_PAIR makes the member's stop required if the previous member has to stop.
        lifecycle.order(member, STOP, previous, STOP, OrderFlag.PLAIN, OrderFlag.RESTART_PAIR);
        if (promotable) {
            lifecycle.order(
                    previous, PROMOTE, member, PROMOTE, OrderFlag.PULLS_THEN, OrderFlag.GATE);
            lifecycle.order(member, DEMOTE, previous, DEMOTE, OrderFlag.PLAIN);
        }
        if (!situation.of(member).isActive() || situation.of(previous).isActive()) return;
        lifecycle.order(member, STOP, previous, START, OrderFlag.PULLS_FIRST, OrderFlag.GATE);
        // The previous member has nothing to stop, so the chain of stops skips to one that runs.
        if (lastActive != null) lifecycle.order(member, STOP, lastActive, STOP, OrderFlag.PLAIN);
    }
}
