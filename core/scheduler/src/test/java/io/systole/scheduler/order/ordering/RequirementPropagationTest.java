package io.systole.scheduler.order.ordering;

import static io.systole.clusters.SmallCluster.dummy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.clusters.SmallCluster;
import io.systole.model.Task;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.ActionReason;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.actions.plan.Sheet;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RequirementPropagationTest {
    private static void settle(Sheet sheet) {
        var placed = sheet.cluster;
        var blocking = new ColocationBlocking(sheet.planning());
        new RequirementPropagation(sheet.draft, placed.situation(), placed.assignment(), blocking)
                .run();
    }

    @Test
    void aRequiredActionMakesTheNextOneRequired() {
        var sheet = Sheet.with("db", "web");
        Action db = sheet.required("db", Task.START, "n1");
        Action web = sheet.optional("web", Task.START, "n1");
        sheet.draft.relate(db, web, OrderFlag.PLAIN, OrderFlag.PULLS_THEN);
        settle(sheet);
        assertTrue(web.isRequired());
        assertEquals(Optional.of("required db start"), web.reason().map(ActionReason::words));
    }

    @Test
    void aLiveMigrationMakesNothingElseRequired() {
        var sheet = Sheet.with("db", "web");
        Action db = sheet.required("db", Task.START, "n1");
        Action web = sheet.optional("web", Task.START, "n1");
        db.setMigratable(true);
        sheet.draft.relate(db, web, OrderFlag.PULLS_THEN);
        settle(sheet);
        assertTrue(web.isOptional());
    }

    @Test
    void anImpossibleActionBlocksEverythingAfterIt() {
        var sheet = Sheet.with("a", "b", "c");
        sheet.forbid("a_start_0");
        Action a = sheet.required("a", Task.START, "n1");
        Action b = sheet.required("b", Task.START, "n1");
        Action c = sheet.required("c", Task.START, "n1");
        sheet.draft.relate(b, c, OrderFlag.GATE);
        sheet.draft.relate(a, b, OrderFlag.GATE);
        settle(sheet);
        assertFalse(c.isRunnable());
        assertEquals(Optional.of("unrunnable a start"), b.reason().map(ActionReason::words));
        assertEquals(Optional.of("unrunnable b start"), c.reason().map(ActionReason::words));
    }

    @Test
    void onlyARequiredStartRequiresTheStopBeforeIt() {
        var sheet = Sheet.with("web", "db");
        Action stop = sheet.optional("web", Task.STOP, "n1");
        Action start = sheet.required("web", Task.START, "n1");
        Action idleStop = sheet.optional("db", Task.STOP, "n1");
        Action idleStart = sheet.optional("db", Task.START, "n1");
        sheet.draft.relate(stop, start, OrderFlag.RESTART_PAIR);
        sheet.draft.relate(idleStop, idleStart, OrderFlag.RESTART_PAIR);
        settle(sheet);
        assertTrue(stop.isRequired());
        assertTrue(idleStop.isOptional());
    }

    @Test
    void aResourceThatCannotStartAgainIsStopped() {
        var sheet = Sheet.with("web");
        Action stop = sheet.optional("web", Task.STOP, "n1");
        Action start = sheet.optional("web", Task.START, "n1");
        start.setRunnable(false);
        sheet.draft.relate(stop, start, OrderFlag.RESTART_PAIR);
        settle(sheet);
        assertTrue(stop.isRequired());
    }

    @Test
    void aLiveMigrationIsDroppedAsAWhole() {
        var sheet = Sheet.with("vm", "disk");
        Action leave = sheet.optional("vm", Task.MIGRATE_TO, "n1");
        Action arrive = sheet.optional("vm", Task.MIGRATE_FROM, "n2");
        Action stop = sheet.required("vm", Task.STOP, "n1");
        Action start = sheet.required("vm", Task.START, "n2");
        for (Action half : new Action[] {leave, arrive, stop, start}) half.setMigratable(true);
        start.setPseudo(true);
        sheet.draft.relate(leave, arrive, OrderFlag.PLAIN, OrderFlag.MIGRATION_CHAIN);
        sheet.draft.relate(arrive, stop, OrderFlag.PLAIN, OrderFlag.MIGRATION_CHAIN);
        sheet.draft.relate(
                arrive, start, OrderFlag.PLAIN, OrderFlag.MIGRATION_CHAIN, OrderFlag.FALLBACK_REAL);
        Action disk = sheet.required("disk", Task.STOP, "n1");
        sheet.draft.relate(stop, disk, OrderFlag.PLAIN, OrderFlag.PULLS_FIRST);
        settle(sheet);
        assertFalse(leave.isRunnable());
        assertFalse(arrive.isRunnable());
        assertFalse(start.isPseudo());
        assertEquals(
                Optional.of("unmigrateable disk stop"), stop.reason().map(ActionReason::words));
    }

    @Test
    void aStopReplacesAReload() {
        var sheet = Sheet.with("web");
        Action reload = sheet.required("web", Task.RELOAD, "n1");
        Action stop = sheet.required("web", Task.STOP, "n1");
        sheet.draft.relate(reload, stop, OrderFlag.PLAIN, OrderFlag.CANCELS_FIRST);
        settle(sheet);
        assertTrue(reload.isOptional());
    }

    @Test
    void anOrderForOneNodeHasNoEffectBetweenNodes() {
        var sheet = Sheet.with("db", "web");
        Action db = sheet.required("db", Task.START, "n1");
        Action web = sheet.optional("web", Task.START, "n2");
        sheet.draft.relate(db, web, OrderFlag.PULLS_THEN, OrderFlag.SAME_NODE);
        settle(sheet);
        assertTrue(web.isOptional());
        assertTrue(web.before().getFirst().isDisabled());
    }

    @Test
    void aMinimumIsMetIfEnoughOfItsActionsCanRun() {
        var sheet = Sheet.with("a", "b", "web");
        sheet.forbid("a_start_0");
        Action gate = sheet.draft.clusterAction("one-or-more:s", Optional.empty());
        gate.setPseudo(true);
        gate.setMinimumRunnable(1);
        Action web = sheet.required("web", Task.START, "n1");
        for (String first : new String[] {"a", "b"}) {
            sheet.draft.relate(sheet.required(first, Task.START, "n1"), gate, OrderFlag.GATE_COUNT);
        }
        sheet.draft.relate(gate, web, OrderFlag.GATE);
        settle(sheet);
        assertTrue(web.isRunnable());
        gate.setMinimumRunnable(2);
        settle(sheet);
        assertFalse(web.isRunnable());
    }

    @Test
    void aLongChainIsFollowedToItsEnd() {
        int links = 5_000;
        var cluster = new SmallCluster("n1");
        for (int i = 0; i < links; i++) cluster.resource(dummy("r" + i));
        var sheet = Sheet.of(cluster);
        for (int i = 0; i < links; i++) sheet.optional("r" + i, Task.START, "n1");
        for (int i = 1; i < links; i++) {
            sheet.draft.relate(
                    sheet.optional("r" + (i - 1), Task.START, "n1"),
                    sheet.optional("r" + i, Task.START, "n1"),
                    OrderFlag.PULLS_THEN);
        }
        sheet.required("r0", Task.START, "n1");
        settle(sheet);
        assertTrue(sheet.optional("r" + (links - 1), Task.START, "n1").isRequired());
    }
}
