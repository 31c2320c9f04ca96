package io.systole.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.pacemaker.live.FailingTasks;
import io.systole.pacemaker.tools.HostSlowness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    @Test
    void aTaskThatFailsByAnOverloadDoesNotBlameSsh() {
        new FailingTasks(log::add)
                .task("definitions", "")
                .failed(new HostSlowness(2).explain("No answer") + ".", "Check ssh.");

        assertTrue(
                log.getFirst().startsWith("No answer; this host is overloaded. See with `top`"),
                log::toString);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "slow twice,             3, 1000,  1500,  2000",
        "very slow,              3, 60000, 60000, 10000",
        "one long step,          3, 10,    4000,  0",
        "quick despite the load, 3, 100,   100,   0",
        "slow without overload,  1, 5000,  5000,  0"
    })
    void aTaskRestsOnlyWhileItFallsBehindOnAnOverloadedHost(
            String name, int factor, int previous, int latest, int rest) {
        assertEquals(
                Duration.ofMillis(rest),
                PeriodicTask.rest(
                        Duration.ofMillis(previous),
                        Duration.ofMillis(latest),
                        () -> new HostSlowness(factor)));
    }
}
