package io.systole.pacemaker.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostSlownessTest {
    @TempDir private Path proc;

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "busy but not overloaded,           3.90, 5,  90.00, 1",
        "overloaded,                        9.00, 9,  99.10, 3",
        "far beyond the greatest factor,    80.0, 80, 99.10, 5",
        "many wait in a hung mount,         30.0, 3,  2.00,  1",
        "overloaded and without pressure,   9.00, 9,  '',    3",
        "a hung mount and without pressure, 30.0, 1,  '',    1",
        "an unknown form,                   none, 9,  99.10, 1"
    })
    void theFactorGrowsWithTheProcessesThatWaitForTwoProcessors(
            String name, String load, int runnable, String pressure, int factor)
            throws IOException {
        Files.writeString(
                proc.resolve("loadavg"), "%s 1.00 1.00 %d/137 8348\n".formatted(load, runnable));
        Files.writeString(proc.resolve("stat"), "cpu  2 2\ncpu0 1 1\ncpu1 1 1\nintr 5\n");
        if (!pressure.isEmpty())
            Files.writeString(
                    Files.createDirectory(proc.resolve("pressure")).resolve("cpu"),
                    "some avg10=%s avg60=0.41 avg300=3.43 total=1\nfull avg10=0.00\n"
                            .formatted(pressure));
        assertEquals(factor, HostSlowness.read(proc).factor());
    }

    @Test
    void anOverloadReplacesTheUsualSuspicionAndAdvice() {
        String calm = new HostSlowness(1).explain("no answer", "a mount may hang");
        assertEquals("no answer; a mount may hang", calm);
        assertEquals("Check ssh.", HostSlowness.advice(calm, "Check ssh."));

        String overloaded = new HostSlowness(2).explain("no answer", "a mount may hang");
        assertEquals("no answer; this host is overloaded", overloaded);
        assertTrue(HostSlowness.advice(overloaded, "Check ssh.").contains("`top`"));
    }
}
