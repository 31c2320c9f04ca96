package io.systole.scheduler.actions.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.model.Task;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ActionPlanTest {
    private final Sheet sheet = Sheet.with("web", "db");
    private final Action start = sheet.required("db", Task.START, "n1");
    private final Action next = sheet.required("web", Task.START, "n1");

    @Test
    void aSettledPlanDoesNotChangeWithItsDraft() {
        sheet.draft.relate(start, next, OrderFlag.PLAIN);
        var plan = sheet.draft.freeze(List.of(start, next));
        var planned = plan.of(sheet.resource("web")).getFirst();

        next.makeOptional();
        next.setMeta("timeout", "20000");
        next.before().getFirst().disable();

        assertTrue(planned.isRequired());
        assertFalse(planned.meta().containsKey("timeout"));
        assertFalse(plan.inputs(planned).getFirst().isDisabled());
        assertEquals("db_start_0", plan.inputs(planned).getFirst().action().key());
    }

    @Test
    void anActionExcludedFromAPlanCannotRun() {
        var plan = sheet.draft.freeze(List.of(start, next));
        var excluded = plan.of(sheet.resource("web")).getFirst();
        var rest = plan.without(Set.of(excluded));

        assertEquals(
                List.of("db_start_0"), rest.chosen().stream().map(PlannedAction::key).toList());
        assertFalse(rest.isRunnable(excluded));
        assertTrue(plan.isRunnable(excluded));
    }
}
