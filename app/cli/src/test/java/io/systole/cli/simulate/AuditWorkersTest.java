package io.systole.cli.simulate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import io.systole.cli.command.ProgressBar;
import io.systole.simulator.audit.Audit;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

class AuditWorkersTest {
    @Test
    void theBarFillsAndIsErasedAtTheEnd() {
        var screen = new StringWriter();
        List<String> results =
                new AuditWorkers(new ProgressBar(new PrintWriter(screen), () -> true))
                        .all(Audit.Stage.HOSTS, List.of(() -> "a", () -> "b"));
        assertEquals(List.of("a", "b"), results);
        assertLinesMatch(
                List.of("", "░{30} 0/2 hosts.*", "█{15}░{15} 1/2 hosts.*", "█{30} 2/2 hosts.*", ""),
                List.of(screen.toString().split("\r\u001b\\[K", -1)));
    }
}
