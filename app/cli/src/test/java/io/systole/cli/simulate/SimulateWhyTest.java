package io.systole.cli.simulate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

/// The explanations of `simulate`.
class SimulateWhyTest extends SimulateFixture {
    @Test
    void interruptionsAreExplainedUnlessTheClassicalFormIsAskedFor() throws IOException {
        withoutMigrationOfDomU1();
        var answer = simulate("--standby", "xen1");
        String why =
                """

                domU2 restarts on xen2: it is stopped and started again.
                  because domU2 is ordered after domU1 (constraint 'someid'), and domU1 moves from xen1 to xen2 by
                          stop and start
                    because xen1 is on standby
                    and domU1 can't migrate live: allow-migrate is not set
                  To avoid it: set allow-migrate=true on domU1, if its hosts can migrate it live (simulated: domU2
                    stays on xen2; also domU1 migrates live from xen1 to xen2)
                      pcs resource meta domU1 allow-migrate=true
                """;
        assertTrue(answer.out().endsWith(why), answer.out());
        var classical = simulate("-S", "--standby", "xen1");
        assertEquals(answer.out(), classical.out() + why);
    }

    @Test
    void whyAnswersNothingElse() throws IOException {
        withoutMigrationOfDomU1();
        var answer = simulate("--standby", "xen1", "--why", "domU1");
        assertEquals(
                """
                domU1 moves from xen1 to xen2 by stop and start.
                  because xen1 is on standby
                  and domU1 can't migrate live: allow-migrate is not set
                  To avoid it: set allow-migrate=true on domU1, if its hosts can migrate it live (simulated: domU1
                    migrates live from xen1 to xen2)
                      pcs resource meta domU1 allow-migrate=true
                """,
                answer.out());
    }

    @Test
    void whyNotReportsWhatIsInTheWayAndWhatWouldChangeIt() {
        assertEquals(
                """
                domU1 will not run on xen2.
                  because domU1 prefers xen1 to xen2: xen1 has location 'domU1-home' +100, stickiness +10
                  To run it on xen2: pin domU1 to xen2 (simulated: domU1 migrates live from xen1 to xen2)
                      systole pin domU1 xen2

                domU1 runs on xen1, and stays there.
                """,
                simulate("--why-not", "domU1=xen2", "--why-not", "domU1=xen1").out());
    }

    @Test
    void besidesTheClassicalFormTheAnswerComesLast() {
        var classical = simulate("-S", "--standby", "xen1");
        var asked = simulate("-S", "--standby", "xen1", "--why-not", "domU1=xen1");
        assertEquals(
                classical.out()
                        + """

                        domU1 does not stay on xen1.
                          domU1 migrates live from xen1 to xen2: it keeps running.
                          because xen1 is on standby
                          To run it on xen1: end the standby of xen1 (simulated: domU1 stays on xen1)
                              pcs node unstandby xen1
                        """,
                asked.out());
    }

    @Test
    void aMoveThatCanNotBeIsReportedWithItsReason() throws IOException {
        String text = Files.readString(founding);
        Files.writeString(
                founding,
                text.replaceFirst(
                        "</constraints>",
                        "<rsc_location id=\"never\" rsc=\"domU1\" node=\"xen2\" score=\"-INFINITY\"/></constraints>"));
        var answer = simulate("--move", "domU1=xen2");
        assertTrue(
                answer.out()
                        .contains(
                                """
                                domU1 will not run on xen2.
                                  because domU1 may not run on xen2: location 'never'\
                                """),
                answer.out());
    }
}
