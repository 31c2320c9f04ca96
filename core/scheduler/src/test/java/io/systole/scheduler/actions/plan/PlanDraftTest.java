package io.systole.scheduler.actions.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.model.Interval;
import io.systole.model.Task;
import io.systole.scheduler.facts.inventory.Primitive;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PlanDraftTest {
    private final Sheet sheet = Sheet.with("web", "db");

    @Test
    void aRepeatedRequestReturnsTheSameAction() {
        Action start = sheet.optional("web", Task.START, "n1");
        assertSame(start, sheet.optional("web", Task.START, "n1"));
        assertNotSame(start, sheet.optional("web", Task.START, "n2"));
        assertNotSame(start, sheet.optional("db", Task.START, "n1"));
    }

    @Test
    void actionsAreNumberedInTheOrderOfTheirRequests() {
        sheet.optional("web", Task.START, "n1");
        sheet.optional("db", Task.START, "n1");
        sheet.optional("web", Task.START, "n1");
        assertEquals(List.of(1, 2), sheet.draft.actions().stream().map(Action::id).toList());
    }

    @Test
    void anActionWithoutANodeGetsTheNodeOfTheNextRequest() {
        Action start = sheet.somewhere("web", Task.START);
        assertFalse(start.isRunnable());
        assertSame(start, sheet.optional("web", Task.START, "n2"));
        assertTrue(start.isOn(sheet.node("n2")));
        assertTrue(start.isRunnable());
        assertNotSame(start, sheet.optional("web", Task.START, "n1"));
    }

    @Test
    void aRequestWithoutANodeReturnsTheOldestAction() {
        Action first = sheet.optional("web", Task.STOP, "n2");
        sheet.optional("web", Task.STOP, "n1");
        assertSame(first, sheet.somewhere("web", Task.STOP));
    }

    @Test
    void aRequiredActionStaysRequiredAfterAnOptionalRequest() {
        Action stop = sheet.required("web", Task.STOP, "n1");
        sheet.optional("web", Task.STOP, "n1");
        assertTrue(stop.isRequired());
    }

    @Test
    void ofAnUnmanagedResourceOnlyMonitorsCanBeRequired() {
        sheet.unmanage("web");
        assertTrue(sheet.required("web", Task.STOP, "n1").isOptional());
        var web = (Primitive) sheet.resource("web");
        var monitor =
                sheet.draft.obtain(
                        web,
                        Task.MONITOR,
                        new Interval(10_000),
                        Optional.of(sheet.node("n1")),
                        Necessity.REQUIRED);
        assertTrue(monitor.isRequired());
    }

    @Test
    void aCancellationReplacesTheOperation() {
        var web = (Primitive) sheet.resource("web");
        var interval = new Interval(10_000);
        var there = Optional.of(sheet.node("n1"));
        Action monitor = sheet.draft.obtain(web, Task.MONITOR, interval, there, Necessity.OPTIONAL);
        Action cancel = sheet.draft.cancel(web, Task.MONITOR, interval, sheet.node("n1"));
        assertSame(monitor, cancel);
        assertTrue(cancel.is(Task.CANCEL));
        assertEquals("web_monitor_10000", cancel.key());
        assertSame(
                cancel, sheet.draft.obtain(web, Task.MONITOR, interval, there, Necessity.OPTIONAL));
    }

    @Test
    void searchingForTheNewestActionAssignsNoNode() {
        Action old = sheet.optional("web", Task.STOP, "n1");
        Action start =
                sheet.draft.obtain(
                        sheet.resource("web"), Task.START, Optional.empty(), Necessity.OPTIONAL);
        assertEquals(
                Optional.of(old),
                sheet.draft.newest(sheet.resource("web"), Task.STOP, sheet.node("n1")));
        assertEquals(
                Optional.empty(),
                sheet.draft.newest(sheet.resource("web"), Task.START, sheet.node("n1")));
        assertTrue(start.node().isEmpty());
    }

    @Test
    void ofTwoOrdersThatShareAFlagOnlyTheFirstCounts() {
        Action start = sheet.optional("db", Task.START, "n1");
        Action then = sheet.optional("web", Task.START, "n1");
        assertTrue(sheet.draft.relate(start, then, OrderFlag.PLAIN));
        assertFalse(sheet.draft.relate(start, then, OrderFlag.PLAIN, OrderFlag.PULLS_THEN));
        assertTrue(sheet.draft.relate(start, then, OrderFlag.GATE));
        assertEquals(2, then.before().size());
    }

    @Test
    void theRevisionChangesOnlyWhenAnActionChanges() {
        Action stop = sheet.optional("web", Task.STOP, "n1");
        int before = sheet.draft.revision();
        sheet.optional("web", Task.STOP, "n1");
        stop.makeOptional();
        assertEquals(before, sheet.draft.revision());
        stop.require();
        assertNotEquals(before, sheet.draft.revision());
    }
}
