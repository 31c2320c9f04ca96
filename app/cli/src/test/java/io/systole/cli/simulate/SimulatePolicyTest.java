package io.systole.cli.simulate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

/// The choice of the policy, and what `simulate` reports under `continuity`.
class SimulatePolicyTest extends SimulateFixture {
    @Test
    void underContinuityTheFirstLineCountsOutages() {
        var answer = simulate("--standby", "xen1", "--policy", "continuity");
        assertEquals(0, answer.exitCode(), answer.err());
        assertTrue(
                answer.out().startsWith("1 resource moves live, 0 outages\nCurrent cluster status"),
                answer.out());
        assertFalse(simulate("--standby", "xen1").out().contains("outages"));
    }

    @Test
    void anOutageIsTheExitCodeAndIsReportedWithWhatWouldAvoidIt() throws IOException {
        withoutMigrationOfDomU1();
        String text = Files.readString(founding);
        Files.writeString(founding, text.replaceAll("(?s)<rsc_order[^>]*/>", ""));
        var answer = simulate("--standby", "xen1", "--policy", "continuity");
        assertEquals(11, answer.exitCode(), answer.err());
        assertTrue(
                answer.out()
                        .startsWith(
                                """
                                0 resources move live, 1 outage
                                  domU1 stops on xen1 and starts again on xen2
                                    why: xen1 is on standby; domU1 can't migrate live: allow-migrate is not set; domU1 may be
                                         stopped and started: on-drain=relocate applies to it
                                  To avoid the outage of domU1: set allow-migrate=true on domU1, if its hosts can migrate it live
                                    (simulated: domU1 migrates live from xen1 to xen2)
                                      pcs resource meta domU1 allow-migrate=true
                                """),
                answer.out());
        assertEquals(0, simulate("--standby", "xen1", "--policy", "pacemaker").exitCode());
    }

    @Test
    void withoutConsentADependencyStaysAndSaysSo() throws IOException {
        withoutMigrationOfDomU1();
        var answer = simulate("--standby", "xen1", "--policy", "continuity");
        assertEquals(12, answer.exitCode(), answer.err());
        assertTrue(
                answer.out()
                        .startsWith(
                                """
                                xen1 can NOT be emptied: domU1 stays there. (--why RSC explains why.)
                                0 resources move live, 0 outages
                                  domU1 stays on xen1:\
                                """),
                answer.out());
    }

    @Test
    void theDocumentMayChooseThePolicy() throws IOException {
        String text = Files.readString(founding);
        Files.writeString(
                founding,
                text.replaceFirst(
                        "<cluster_property_set[^>]*>",
                        "$0<nvpair id=\"p\" name=\"scheduling-policy\" value=\"continuity\"/>"));
        assertTrue(simulate().out().startsWith("0 resources move live, 0 outages\n"));
        assertFalse(simulate("--policy", "pacemaker").out().contains("outages"));
    }

    @Test
    void aWrongPolicyIsReportedWithTheNearestRightOne() {
        var answer = simulate("--policy", "continiuty");
        assertEquals(64, answer.exitCode());
        assertEquals(
                "Invalid value for option '--policy': there is no policy 'continiuty'\nMaybe you mean 'continuity'.\n"
                        + "See `systole simulate --help`.\n",
                answer.err());
        assertEquals(0, simulate("--policy", "Continuity").exitCode());
    }
}
