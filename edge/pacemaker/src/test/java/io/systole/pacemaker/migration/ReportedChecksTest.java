package io.systole.pacemaker.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.xml.XmlTreeReader;
import io.systole.control.migration.CheckResult;
import io.systole.control.report.MigrationProblem;
import io.systole.control.report.MissedCheck;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.Programs;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// xen2 has reported that the disk of `web` is missing there.
class ReportedChecksTest {
    private static final Instant REPORTED = Instant.parse("2026-01-05T08:00:00Z");
    private static final CheckResult MISSING =
            new CheckResult.Lacks("web", MigrationProblem.Kind.FILE_MISSING, "/srv/my web.img");
    private static final Element DOCUMENT =
            ((XmlTreeReader.Parsed.Tree)
                            XmlTreeReader.parse(
                                    new StringReader(
                                            """
                                            <cib><configuration><nodes><node id='2' uname='xen2'/></nodes></configuration>
                                            <status><node_state id='2' uname='xen2' in_ccm='true' crmd='online' join='member'/></status></cib>
                                            """),
                                    "a test"))
                    .root();

    private final Map<String, String> attributes =
            new HashMap<>(Map.of(CheckReport.ATTRIBUTE, report(0)));
    private Instant now = REPORTED;
    private boolean answers;

    /// The calls with this argument fail.
    private String failing = "";

    /// Each call takes two seconds.
    private final ReportedChecks checks =
            new ReportedChecks(
                    new PacemakerTools((_, command) -> {
                        now = now.plusSeconds(2);
                        String name = command.get(command.indexOf("--name") + 1);
                        if (command.contains(failing)) return new Programs.Result(1, "", "refused");
                        if (command.contains("--update")) attributes.put(name, command.getLast());
                        if (command.contains("--update") && answers)
                            attributes.put(
                                    CheckReport.ATTRIBUTE,
                                    report(Long.parseLong(command.getLast())));
                        return new Programs.Result(
                                0,
                                "name=\"%s\" host=\"xen2\" value=\"%s\""
                                        .formatted(name, attributes.getOrDefault(name, "")),
                                "");
                    }),
                    () -> now);

    private static String report(long request) {
        return new CheckReport(REPORTED, request, "b00t", List.of(MISSING)).format();
    }

    private List<String> findings() {
        return checks.of(DOCUMENT).problems().stream().map(MigrationProblem::sentence).toList();
    }

    private List<MissedCheck.Reason> missed() {
        return checks.of(DOCUMENT).missed().stream().map(MissedCheck::reason).toList();
    }

    @Test
    void aHostThatAnswersIsBelieved() throws InterruptedException {
        answers = true;
        checks.repeat(DOCUMENT);
        assertEquals(
                List.of("web can't migrate to xen2: its disk /srv/my web.img is missing there."),
                findings());
        assertEquals(Map.of("xen2", "b00t"), checks.of(DOCUMENT).boots());
        assertEquals(List.of(), missed());
    }

    @Test
    void aLateHostKeepsItsFindings() throws InterruptedException {
        checks.repeat(DOCUMENT);
        assertEquals(1, findings().size());
        assertEquals(
                "The checks on xen2 are late, so earlier findings are used.",
                MissedCheck.warnings(checks.of(DOCUMENT).missed()).getFirst().sentence());
    }

    @Test
    void aFailureOfTheAttributesIsNoPass() throws InterruptedException {
        failing = "--update";
        checks.repeat(DOCUMENT);
        assertEquals(1, findings().size());
        assertEquals(List.of(MissedCheck.Reason.NOT_ASKED), missed());
        failing = "--query";
        assertEquals(List.of(MissedCheck.Reason.REPORTS_UNREADABLE), missed());
    }

    @Test
    void aReportThatIsTooLongSaysSoAndFitsAnArgument() {
        var wide =
                new CheckResult.Lacks(
                        "web", MigrationProblem.Kind.FILE_MISSING, "/" + "\u30c7".repeat(100));
        String text =
                new CheckReport(REPORTED, 0, "b00t", Collections.nCopies(1000, wide)).format();
        assertTrue(text.getBytes(StandardCharsets.UTF_8).length < 128 * 1024);
        attributes.put(CheckReport.ATTRIBUTE, text);
        assertEquals(List.of(MissedCheck.Reason.TRUNCATED), missed());
    }

    @Test
    void anOldOrMalformedReportIsIgnored() {
        now = REPORTED.plus(Duration.ofMinutes(16));
        assertEquals(List.of(), findings());
        assertEquals(List.of(MissedCheck.Reason.NO_REPORT), missed());

        now = REPORTED;
        attributes.put(CheckReport.ATTRIBUTE, "soon 0 b00t|web file-missing /a");
        assertEquals(List.of(), findings());
        attributes.put(CheckReport.ATTRIBUTE, report(0) + "||web|web cpu-differs x");
        assertEquals(1, findings().size());
    }
}
