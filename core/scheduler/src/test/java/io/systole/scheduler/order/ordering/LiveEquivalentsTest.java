package io.systole.scheduler.order.ordering;

import static io.systole.clusters.SmallCluster.dummy;
import static io.systole.clusters.SmallCluster.group;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.clusters.SmallCluster;
import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.Stages;
import io.systole.scheduler.actions.plan.ActionOrder;
import io.systole.scheduler.actions.plan.ActionOrder.End;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.actions.plan.OrderFlags;
import java.util.List;
import org.junit.jupiter.api.Test;

class LiveEquivalentsTest {
    private final SmallCluster cluster = new SmallCluster("n1", "n2");

    private List<String> added(String first, TaskName firstTask, String then, TaskName thenTask) {
        var placed = Stages.place(cluster);
        var order =
                new ActionOrder(
                        ActionOrder.side(placed.resource(first), firstTask),
                        ActionOrder.side(placed.resource(then), thenTask),
                        OrderFlags.of(OrderFlag.PLAIN, OrderFlag.PULLS_THEN, OrderFlag.GATE));
        var expanded = new MigrationOrderTranslator(placed.situation()).expand(List.of(order));
        return expanded.stream().skip(1).map(LiveEquivalentsTest::describe).toList();
    }

    private static String describe(ActionOrder order) {
        return name(order.first()) + " > " + name(order.then()) + " " + order.flags();
    }

    private static String name(End end) {
        return end.resource().orElseThrow() + " " + end.task();
    }

    private void live(String... ids) {
        for (String id : ids) cluster.resource(dummy(id, "allow-migrate", "true"));
    }

    @Test
    void ifBothMoveLiveTheFirstHasArrivedBeforeTheOtherLeaves() {
        live("disk", "vm");
        assertEquals(
                List.of(
                        "disk migrate_from > vm migrate_to [PLAIN]",
                        "disk start > vm migrate_to [PLAIN, FIRST_NOT_MIGRATING]"),
                added("disk", Task.START, "vm", Task.START));
    }

    @Test
    void aLiveMigrationBeginsAfterTheOtherResourceHasStartedOrStopped() {
        cluster.resource(dummy("disk"));
        live("vm");
        assertEquals(
                List.of("disk start > vm migrate_to [PLAIN]"),
                added("disk", Task.START, "vm", Task.START));
        assertEquals(
                List.of("disk stop > vm migrate_to [PLAIN]"),
                added("disk", Task.STOP, "vm", Task.STOP));
        assertEquals(
                List.of("disk promote > vm migrate_to [PLAIN]"),
                added("disk", Task.PROMOTE, "vm", Task.START));
        assertEquals(
                List.of("disk demote > vm migrate_to [PLAIN]"),
                added("disk", Task.DEMOTE, "vm", Task.STOP));
    }

    @Test
    void aDependantThatCannotMigrateNeedsNoOtherOrder() {
        cluster.resource(dummy("web"));
        live("vm");
        assertEquals(List.of(), added("vm", Task.START, "web", Task.START));
    }

    @Test
    void aStopBeforeAStartHasNoLiveEquivalent() {
        live("disk", "vm");
        assertEquals(List.of(), added("disk", Task.STOP, "vm", Task.START));
    }

    @Test
    void aMemberIsNotOrderedAgainstItsOwnGroup() {
        cluster.resource(group("g", dummy("vm", "allow-migrate", "true")));
        assertEquals(List.of(), added("g", Task.START, "vm", Task.START));
    }
}
