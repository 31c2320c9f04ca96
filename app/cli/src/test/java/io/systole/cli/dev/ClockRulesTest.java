package io.systole.cli.dev;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.cli.Output;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/// The commands read rules by the clock as the scheduler does. The simulated cluster begins on a Monday at 08:00.
@Isolated("replaces the standard streams")
@Tag("ci")
class ClockRulesTest {
    private static final Path REPORTS =
            Path.of(System.getProperty("systole.home", "../.."))
                    .resolve("app/cli/src/test/resources/reported");

    /// @param parts one that begins with `!` must not be in the output
    private static void assertShown(String file, List<String> lines, String... parts) {
        String output =
                DevPrompt.run(
                                List.of("--cib", REPORTS.resolve(file + ".xml").toString()),
                                lines.toArray(String[]::new))
                        .output();
        for (String part : parts)
            assertEquals(
                    !part.startsWith("!"),
                    Output.shows(output, part.replaceFirst("^!", "")),
                    () -> part + "\n" + output);
    }

    @Test
    void aVmMigratesDespiteAnInfiniteStickiness() {
        assertShown(
                "failback-on-weekends",
                List.of("migrate wiki n3", "wait 600", "why wiki", "truth"),
                "it stays on n3",
                "0 stops");
    }

    @Test
    void aBanFromAllHostsStopsAVmAndIsNoRisk() {
        assertShown(
                "test-beds-off-at-night",
                List.of("wait 43200", "status", "start demo", "start testbed"),
                "Protected",
                "!At risk",
                "demo is stopped by the rule of 'demo-evening'",
                "testbed is stopped by the rule of 'testbed-evening'",
                "until 2026-01-06",
                "!not stopped on request");
    }

    @Test
    void aHostIsInServiceOutsideTheWindowOfItsStandby() {
        assertShown(
                "standby-by-the-clock",
                List.of("status", "maintenance run n2 n3 --plan"),
                "Protected",
                "!being drained",
                "!can NOT");
    }

    @Test
    void insideTheWindowTheRuleAndItsEndAreNamed() {
        for (String command : List.of("status", "undrain n1"))
            assertShown(
                    "standby-by-the-clock",
                    List.of("wait 9000", command),
                    "n1 is on standby by the rule of 'n1-window'",
                    "until 2026-01-05",
                    "!is ready");
    }

    @Test
    void aDrainOutsideTheWindowLeavesTheRuleInForce() {
        assertShown(
                "standby-by-the-clock",
                List.of("drain n1", "undrain n1", "wait 9000", "status", "truth"),
                "mail has arrived on n1",
                "n1 is on standby by the rule of 'n1-window'",
                "0 stops");
    }
}
