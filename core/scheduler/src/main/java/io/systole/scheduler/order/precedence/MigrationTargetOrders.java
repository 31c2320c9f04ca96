package io.systole.scheduler.order.precedence;

import static java.util.stream.Collectors.groupingBy;

import io.systole.model.Task;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.MoveKind;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.actions.plan.PlanDraft;
import io.systole.scheduler.actions.plan.Relation;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.migrationhistory.MigrationState;
import io.systole.scheduler.facts.situation.MeasuredMemory;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import java.util.List;
import java.util.Map;

/// Makes `migrate_to` wait until the target node is ready, as a start on that node would. The target must be unfenced, and
/// resources that the VM must not run beside must have stopped there. Only the `continuity` policy adds these orders.
///
/// A migrating VM's start is only a pseudo-action, and comes when the VM already runs on the target. So delaying the start would
/// not be enough. Two VMs that swap places wait for each other; the scheduler then detects the deadlock and plans again.
///
/// A VM that has lost its history seems to take no room. So a migration also waits for such probes on its target: if one finds
/// its VM, the transition ends before the target is overfilled.
public record MigrationTargetOrders(PlanDraft draft, Situation situation, Assignment assignment) {
    public void add() {
        var probesForRoom = probesForRoom();
        for (Resource resource : assignment.topLevel())
            resource.forEachPrimitive(it -> add(it, probesForRoom));
        if (situation.memory().counts()) awaitUnrecordedMigrations();
    }

    /// After the loss of the DC, a VM may be on its way to any host until its probe is back. A migration waits for that probe if its
    /// target has too little measured memory for both.
    private void awaitUnrecordedMigrations() {
        MeasuredMemory memory = situation.memory();
        List<Primitive> unrecorded =
                memory.vms().stream()
                        .filter(it ->
                                situation.of(it).migration()
                                        instanceof MigrationState.PossiblyCopying)
                        .toList();
        if (unrecorded.isEmpty()) return;
        Map<Node, Long> free = memory.free();
        for (Primitive vm : memory.vms()) {
            Node host = assignment.node(vm).orElse(null);
            if (host != null)
                free.computeIfPresent(host, (_, left) -> left - memory.need(List.of(vm), host));
        }
        List<Action> probes =
                unrecorded.stream()
                        .flatMap(it -> draft.actionsOf(it).stream())
                        .filter(Action::isProbe)
                        .toList();
        for (Primitive vm : memory.vms())
            if (draft.moveOf(vm) instanceof MoveKind.Live(var from, var to, var _)
                    && situation.of(from).isClean()
                    && !situation.of(from).shuttingDown()
                    && free.getOrDefault(to, Long.MAX_VALUE) < memory.need(unrecorded, to)) {
                Action migration = draft.newest(vm, Task.MIGRATE_TO, from).orElse(null);
                if (migration == null) continue;
                for (Action probe : probes)
                    draft.relate(probe, migration, OrderFlag.PLAIN, OrderFlag.YIELDS);
            }
    }

    /// Returns, by node, the probes of the resources that seem to be down, and would take room.
    private Map<Node, List<Action>> probesForRoom() {
        if (!countsCapacity() && !situation.memory().counts()) return Map.of();
        return draft.actions().stream()
                .filter(it -> it.isProbe() && it.node().isPresent())
                .filter(it -> it.isOf(own -> takesRoom(own) && !situation.of(own).isActive()))
                .collect(groupingBy(it -> it.node().orElseThrow()));
    }

    private boolean countsCapacity() {
        return situation.countsCapacity();
    }

    private boolean takesRoom(Primitive resource) {
        return (countsCapacity() && !resource.utilization().isEmpty())
                || (situation.memory().counts() && situation.memory().size(resource) > 0);
    }

    private void add(Primitive resource, Map<Node, List<Action>> probesForRoom) {
        if (!(draft.moveOf(resource) instanceof MoveKind.Live(var from, var to, var _))) return;
        var migrateTo = draft.newest(resource, Task.MIGRATE_TO, from);
        var start = draft.newest(resource, Task.START, to);
        if (migrateTo.isEmpty() || start.isEmpty()) return;
        if (takesRoom(resource))
            for (Action probe : probesForRoom.getOrDefault(to, List.of()))
                draft.relate(probe, migrateTo.get(), OrderFlag.PLAIN, OrderFlag.YIELDS);
        // Copies these two kinds of orders from the start to `migrate_to`. With `GATE`, the
        // migration is impossible if the other resource can't leave the target.
        for (Relation relation : List.copyOf(start.get().before())) {
            if (unfencesTarget(relation, to))
                draft.relate(relation.other(), migrateTo.get(), OrderFlag.PLAIN);
            else if (vacatesTarget(relation, to))
                draft.relate(relation.other(), migrateTo.get(), OrderFlag.PLAIN, OrderFlag.GATE);
        }
    }

    private static boolean unfencesTarget(Relation relation, Node to) {
        return relation.other().isUnfencing() && relation.other().isOn(to);
    }

    /// Whether the earlier action stops or demotes, on the target, a resource that the VM must not run beside.
    private static boolean vacatesTarget(Relation relation, Node to) {
        Action first = relation.other();
        return relation.has(OrderFlag.REQUIRED_SAME_NODE) && first.isOn(to) && first.takesDown();
    }
}
