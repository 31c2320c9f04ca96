package io.systole.pacemaker.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.status.HostFact;
import io.systole.cib.xml.XmlTreeReader;
import io.systole.control.cluster.report.MigrationProblem;
import io.systole.control.cluster.report.MissedPrecheck;
import io.systole.control.guest.migration.PrecheckReport;
import io.systole.control.guest.migration.PrecheckResult;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.Programs;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// xen2 has reported that the disk of `web` is missing there.
class ReportReaderTest {
    private static final Instant REPORTED = Instant.parse("2026-01-05T08:00:00Z");
    private static final PrecheckResult MISSING =
            new PrecheckResult.Lacks("web", MigrationProblem.Kind.FILE_MISSING, "/srv/my web.img");
    private static final String FAULT = "web uplink-lost bridge lan";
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
            new HashMap<>(Map.of("systole-checks", report(0)));
    private Instant now = REPORTED;
    private boolean answers;

    /// The calls with this argument fail.
    private String failing = "";

    private Duration timePerCall = Duration.ofSeconds(2);

    private final ReportReader checks =
            new ReportReader(
                    new PacemakerTools((_, command) -> {
                        now = now.plus(timePerCall);
                        String name = command.get(command.indexOf("--name") + 1);
                        if (command.contains(failing)) return new Programs.Result(1, "", "refused");
                        if (command.contains("--update")) attributes.put(name, command.getLast());
                        if (command.contains("--update") && answers)
                            attributes.put(
                                    "systole-checks", report(Long.parseLong(command.getLast())));
                        return new Programs.Result(
                                0,
                                "name=\"%s\" host=\"xen2\" value=\"%s\""
                                        .formatted(name, attributes.getOrDefault(name, "")),
                                "");
                    }),
                    () -> now);

    private static String report(long request) {
        return new PrecheckReport(REPORTED, request, "b00t", List.of(MISSING)).format();
    }

    private List<String> findings() {
        return checks.prechecks(DOCUMENT).problems().stream()
                .map(MigrationProblem::sentence)
                .toList();
    }

    private List<MissedPrecheck.Reason> missed() {
        return checks.prechecks(DOCUMENT).missed().stream().map(MissedPrecheck::reason).toList();
    }

    @Test
    void aHostThatAnswersIsBelieved() throws InterruptedException {
        answers = true;
        checks.repeatPrechecks(() -> DOCUMENT);
        assertEquals(
                List.of("web can't migrate to xen2: its disk /srv/my web.img is missing there."),
                findings());
        assertEquals(Map.of("xen2", "b00t"), checks.prechecks(DOCUMENT).boots());
        assertEquals(List.of(), missed());
    }

    /// The host has withdrawn a fault with its answer, but that change reaches this copy of the CIB three seconds later.
    @Test
    void theFactsOfAnAnswerAreAwaitedInTheCib() throws InterruptedException {
        answers = true;
        timePerCall = Duration.ofMillis(200);
        Instant arrival = now.plusSeconds(3);
        Supplier<Element> copy = () -> now.isBefore(arrival) ? withFormerFault() : DOCUMENT;

        checks.repeatPrechecks(copy);

        assertEquals(DOCUMENT, copy.get());
        assertTrue(now.isBefore(arrival.plusSeconds(1)), "the wait ends with the arrival");
    }

    /// Pacemaker erases the attributes of a host whose controller has died, but only from the CIB.
    @Test
    void factsThatNeverArriveDoNotDiscreditTheAnswer() throws InterruptedException {
        answers = true;
        timePerCall = Duration.ofSeconds(1);
        attributes.put(HostFact.ATTRIBUTE, FAULT);
        checks.repeatPrechecks(() -> DOCUMENT);
        assertEquals(List.of(), missed());
    }

    private static Element withFormerFault() {
        Element fact = Element.of("nvpair", "name", HostFact.ATTRIBUTE, "value", FAULT);
        Element state =
                DOCUMENT.grandchildren("status", "node_state")
                        .findFirst()
                        .orElseThrow()
                        .adding(
                                Element.of("transient_attributes")
                                        .adding(Element.of("instance_attributes").adding(fact)));
        return DOCUMENT.withChildren(
                List.of(
                        DOCUMENT.child("configuration").orElseThrow(),
                        Element.of("status").adding(state)));
    }

    @Test
    void aLateHostKeepsItsFindings() throws InterruptedException {
        checks.repeatPrechecks(() -> DOCUMENT);
        assertEquals(1, findings().size());
        assertEquals(
                "The checks on xen2 are late, so earlier findings are used.",
                MissedPrecheck.warnings(checks.prechecks(DOCUMENT).missed()).getFirst().sentence());
    }

    @Test
    void aFailureOfTheAttributesIsNoPass() throws InterruptedException {
        failing = "--update";
        checks.repeatPrechecks(() -> DOCUMENT);
        assertEquals(1, findings().size());
        assertEquals(List.of(MissedPrecheck.Reason.NOT_ASKED), missed());
        failing = "--query";
        assertEquals(List.of(MissedPrecheck.Reason.REPORTS_UNREADABLE), missed());
    }

    @Test
    void aReportThatIsTooLongSaysSoAndFitsAnArgument() {
        List<PrecheckResult> wide =
                IntStream.range(0, 1000)
                        .<PrecheckResult>mapToObj(it ->
                                new PrecheckResult.Lacks(
                                        "web",
                                        MigrationProblem.Kind.FILE_MISSING,
                                        "/" + it + "\u30c7".repeat(100)))
                        .toList();
        String text = new PrecheckReport(REPORTED, 0, "b00t", wide).format();
        assertTrue(text.getBytes(StandardCharsets.UTF_8).length < 128 * 1024);
        attributes.put("systole-checks", text);
        assertEquals(List.of(MissedPrecheck.Reason.TRUNCATED), missed());
    }

    @Test
    void anOldOrMalformedReportIsIgnored() {
        now = REPORTED.plus(Duration.ofMinutes(16));
        assertEquals(List.of(), findings());
        assertEquals(List.of(MissedPrecheck.Reason.NO_REPORT), missed());

        now = REPORTED;
        attributes.put("systole-checks", "soon 0 b00t|web file-missing /a");
        assertEquals(List.of(), findings());
        attributes.put("systole-checks", report(0) + "||web|web cpu-differs x");
        assertEquals(1, findings().size());
    }
}
