package io.systole.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.pacemaker.live.FailingTasks;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PeriodicTaskTest {
    private final List<String> log = new ArrayList<>();
    private int steps;

    @Test
    void aStepThatThrowsIsLoggedOnceAndRepeated() {
        var task =
                new PeriodicTask(
                        "test",
                        () -> {
                            if (steps == 4) throw new InterruptedException();
                        },
                        new FailingTasks(log::add).task("test", "It works again."),
                        "It does not work",
                        () -> {
                            if (++steps < 3) throw new IllegalStateException("planted");
                        });

        assertThrows(InterruptedException.class, task::repeat);

        assertEquals(2, log.size(), log::toString);
        assertTrue(
                log.getFirst()
                        .startsWith(
                                "It does not work (java.lang.IllegalStateException: planted). This is a bug"),
                log::toString);
        assertEquals("It works again.", log.getLast());
    }
}
