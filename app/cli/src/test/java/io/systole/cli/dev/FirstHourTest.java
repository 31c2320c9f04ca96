package io.systole.cli.dev;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cli.Output;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/// The mistakes that a new user makes in the office example, and the answers to them.
@Isolated("replaces the standard streams")
@Tag("ci")
class FirstHourTest {
    private String output = "";

    private void type(String... lines) {
        output = DevPrompt.run(List.of("--example", "office"), lines).output();
    }

    private void assertShown(String... parts) {
        for (String part : parts)
            assertTrue(Output.shows(output, part), () -> part + " is not in:\n" + output);
    }

    private void assertNotShown(String... parts) {
        for (String part : parts)
            assertFalse(Output.shows(output, part), () -> part + " is in:\n" + output);
    }

    @Test
    void aVmThatWaitsForAStoppedOneLeadsToThatOneByOneName() {
        type("stop db", "restart wiki", "start wiki", "why wiki", "status");
        String answer =
                " wiki does not run, because it needs db, which is stopped on request. To start both: systole start db";
        assertShown(
                "restart wiki" + answer,
                "start wiki" + answer,
                "because db is stopped on request",
                "db – stopped on request");
        assertNotShown("is disabled", "as configured");
    }

    @Test
    void aHostInThePlaceOfAVmGetsTheRightCommand() {
        type("migrate kvm2 db", "stop kvm1", "depend wiki db");
        assertShown(
                "kvm2 is a host: systole migrate db kvm2",
                "To empty it: systole drain kvm1",
                "--on db");
    }

    @Test
    void aRefusalNamesItsCauseOnceAndVmsBeforeClones() {
        type("migrate admin-ip kvm2", "drain kvm1 kvm2");
        assertEquals(2, output.split("can't migrate live", -1).length, output);
        assertShown(
                "systole relocate admin-ip kvm2", "MB of memory; images and locking stay as well");
    }

    @Test
    void refusalsVerdictsAndEventsFitTheTerminal() {
        type("drain kvm1 kvm2", "stop db", "status", "kill kvm2", "status");
        assertEquals(List.of(), output.lines().filter(it -> it.length() > 100).toList());
    }

    @Test
    void aNewCheckReportsItsResultAndLeavesNoRemark() {
        type("check mail tcp://192.0.2.7:25", "why mail", "status");
        assertShown("passes on kvm1", "the cluster can lose any one host");
        assertNotShown("parameters were changed");
    }
}
