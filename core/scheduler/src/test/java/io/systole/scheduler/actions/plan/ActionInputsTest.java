package io.systole.scheduler.actions.plan;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.model.Policy;
import io.systole.model.Task;
import org.junit.jupiter.api.Test;

class ActionInputsTest {
    private final Sheet sheet = Sheet.with("db", "web");
    private final ActionInputs inputs = ActionInputs.under(Policy.PACEMAKER, _ -> false);
    private final Action first = sheet.required("db", Task.START, "n1");
    private final Action then = sheet.required("web", Task.START, "n1");

    private boolean accepts(OrderFlag flag, OrderFlag... more) {
        sheet.draft.relate(first, then, flag, more);
        return inputs.accepts(then.before().getLast(), then);
    }

    @Test
    void anActionWaitsForARequiredOne() {
        assertTrue(accepts(OrderFlag.PLAIN));
    }

    @Test
    void anActionWaitsForAnOptionalOneOnlyIfThatIsShown() {
        first.makeOptional();
        assertFalse(accepts(OrderFlag.PLAIN));
        first.show();
        assertTrue(inputs.accepts(then.before().getLast(), then));
    }

    @Test
    void aPlainOrderIgnoresAnActionThatCannotRun() {
        first.setRunnable(false);
        assertFalse(accepts(OrderFlag.PLAIN, OrderFlag.SHOWS_THEN));
    }

    @Test
    void aSerialOrderWaitsForAnActionThatCannotRun() {
        first.setRunnable(false);
        assertTrue(accepts(OrderFlag.SERIAL));
    }

    @Test
    void anOrderForRestartsIgnoresALiveMigration() {
        first.setMigratable(true);
        assertFalse(accepts(OrderFlag.PLAIN, OrderFlag.FIRST_NOT_MIGRATING));
    }

    @Test
    void anOrderForOneNodeIsDisabledBetweenTwoNodes() {
        assertTrue(accepts(OrderFlag.REQUIRED_SAME_NODE));
        Action elsewhere = sheet.required("web", Task.START, "n2");
        sheet.draft.relate(first, elsewhere, OrderFlag.REQUIRED_SAME_NODE);
        var relation = elsewhere.before().getLast();
        assertFalse(inputs.accepts(relation, elsewhere));
        assertTrue(relation.isDisabled());
    }

    @Test
    void anAcceptedInputStaysAccepted() {
        assertTrue(accepts(OrderFlag.PLAIN));
        then.before().getLast().take();
        first.makeOptional();
        assertTrue(inputs.accepts(then.before().getLast(), then));
    }
}
