package io.systole.cli.simulate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/// The options of `simulate`.
class SimulateTest extends SimulateFixture {
    @Test
    void aDrainedHostGivesUpItsMachineLive() {
        var answer = simulate("--standby", "xen1");
        assertEquals(0, answer.exitCode(), answer.err());
        assertTrue(
                answer.out().contains("  * Migrate    domU1          ( xen1 -> xen2 )\n"),
                answer.out());
        assertFalse(answer.out().contains("Restart"), answer.out());
        assertEquals("", answer.err());
    }

    @Test
    void shortOptionsMayBeJoined() {
        var joined = run("simulate", "-sSQx" + founding);
        var apart = run("simulate", "-x", founding.toString(), "-s", "-S", "-Q");
        assertEquals(0, joined.exitCode(), joined.err());
        assertTrue(joined.out().startsWith("pcmk__primitive_assign: "), joined.out());
        assertEquals(apart.out(), joined.out());
    }

    @Test
    void programsGetJson() {
        var answer = simulate("--standby", "xen1", "--format", "json");
        assertTrue(answer.out().startsWith("{\n"), answer.out());
        assertTrue(answer.out().contains("\"verb\": \"Migrate\""), answer.out());
    }

    @Test
    void aWrongNameIsReportedWithTheNearestRightOne() {
        assertEquals(
                new Answer(64, "", "there is no node 'xen3'\nMaybe you mean 'xen1'.\n"),
                simulate("--standby", "xen3"));
        assertEquals(
                new Answer(64, "", "there is no resource 'domU3'\nMaybe you mean 'domU1'.\n"),
                simulate("--why", "domU3"));
        assertEquals(
                new Answer(64, "", "there is no resource 'domU3'\nMaybe you mean 'domU1'.\n"),
                simulate("--why-not", "domU3=xen1"));
        assertEquals(
                new Answer(64, "", "there is no node 'xen3'\nMaybe you mean 'xen1'.\n"),
                simulate("--why-not", "domU1=xen3"));
        assertEquals(
                new Answer(64, "", "--why-not needs RSC=NODE, not 'domU1'\n"),
                simulate("--why-not", "domU1"));
    }

    @Test
    void aWrongOptionIsReportedWithTheNearestRightOne() {
        var answer = simulate("--stanby", "xen1");
        assertEquals(64, answer.exitCode());
        assertEquals(
                "there is no option '--stanby'\nMaybe you mean '--standby'.\nSee `systole simulate --help`.\n",
                answer.err());
    }

    @Test
    void aTimeThatIsNoneIsRefused() {
        var answer = simulate("-t", "yesterday");
        assertEquals(64, answer.exitCode());
        assertTrue(
                answer.err().startsWith("'yesterday' is not a valid date and time."), answer.err());
    }

    @Test
    void aLostQuorumIsPlayed() {
        var answer = simulate("-q", "0");
        assertTrue(answer.out().contains("Setting quorum: 0\n"), answer.out());
        var classical = simulate("-S", "-q", "0");
        assertEquals(simulate("-S").out(), classical.out());
        assertTrue(classical.err().startsWith("-q is ignored, as by crm_simulate"));
    }
}
