package io.systole.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.status.ClusterShutdown;
import io.systole.cib.status.DiskJob;
import io.systole.cib.status.FailedCheck;
import io.systole.cib.status.FailedCheck.Occasion;
import io.systole.cib.status.HostFact;
import io.systole.cib.status.HostFact.Defect;
import io.systole.cib.status.IncompatibleHosts;
import io.systole.cib.status.MemoryReport;
import io.systole.cib.status.MigrationReport;
import io.systole.cli.Promised;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.report.HostPlatform;
import io.systole.control.cluster.report.LoadReport;
import io.systole.control.cluster.report.LoadReport.Amount;
import io.systole.control.past.history.ClusterHistory;
import io.systole.http.json.Json;
import io.systole.model.AnnotatedStepNumber;
import io.systole.model.AnnotatedStepNumber.Note;
import io.systole.pacemaker.journal.JournalReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// What earlier releases have left in the journal and in the CIB is still understood.
///
/// The journal of 387ac9e7 is from a real host: db and web start, db is pinned to xen1, and xen2 is drained of web. That of eb5dd783 has
/// the same updates in its own writing, with Pacemaker's patches, and then documents from the simulated cluster.
class PromisedRecordsTest extends SimulatedCommands {
    private static final Instant AFTERWARDS = Instant.parse("2027-01-01T00:00:00Z");

    private static final Instant AT = Instant.ofEpochSecond(1798171200);

    static List<Path> journals() throws IOException {
        return Promised.samples("journal");
    }

    @ParameterizedTest
    @MethodSource("journals")
    void eachDocumentIsReadAsItsWriterReadIt(Path journal) throws IOException {
        assertEquals(Files.readAllLines(journal.resolveSibling("journal.txt")), documents(journal));
    }

    static List<String> documents(Path journal) throws IOException {
        var read = new ArrayList<String>();
        new JournalReader(journal)
                .between(
                        Instant.EPOCH,
                        AFTERWARDS,
                        entry ->
                                read.add(
                                        "%s %08x"
                                                .formatted(
                                                        entry.at(),
                                                        checksum(entry.update().document()))));
        return read;
    }

    @ParameterizedTest
    @MethodSource("journals")
    void decisionsKeepTheirNumbers(Path journal) throws IOException {
        assertEquals(
                Files.readAllLines(journal.resolveSibling("decisions.txt")), decisions(journal));
    }

    static List<String> decisions(Path journal) throws IOException {
        var reported = new ArrayList<String>();
        for (var decision :
                ClusterHistory.of(new JournalReader(journal), Instant.EPOCH, AFTERWARDS)
                        .decisions())
            for (var movement : decision.movements())
                reported.add(
                        decision.number()
                                + " "
                                + movement.resource()
                                + " "
                                + Json.line(movement.manner()));
        return reported;
    }

    @Test
    void aDrainAndAPinAreUnderstoodAndCanBeEnded() throws IOException {
        continueFrom("387ac9e7");
        type("status -o json");
        assertReported("new kernel");
        assertReported("\"pin\"");
        type("why db");
        assertReported("dongle");
        assertEquals(Optional.of(XEN1), host("web"));

        assertEquals(0, type("undrain xen2"), () -> out + err);
        assertEquals(Optional.of(XEN2), host("web"));
        assertEquals(0, type("unpin db"), () -> out + err);
        type("status -o json");
        assertFalse(out.contains("\"pin\""), out);
    }

    @Test
    void aRunACheckAndConstraintsAreUnderstoodAndCanBeEnded() throws IOException {
        continueFrom("eb5dd783");
        type("status -o json");
        assertReported("\"avoid\"");
        assertReported("\"in-maintenance\"");
        type("maintenance status");
        assertReported("paused");

        for (String command :
                List.of(
                        "maintenance abort",
                        "check domU1 --remove",
                        "unpin domU2",
                        "separate domU1 domU2 --remove",
                        "depend domU2 --on domU1 --remove")) {
            var before =
                    cluster.document().child("configuration").map(PromisedRecordsTest::checksum);
            assertEquals(0, type(command), () -> command + "\n" + out + err);
            assertNotEquals(
                    before,
                    cluster.document().child("configuration").map(PromisedRecordsTest::checksum),
                    command);
        }
    }

    @Test
    void stepNumbersKeepTheirNotes() {
        assertEquals(Note.NONE, AnnotatedStepNumber.noteIn(499_999));
        assertEquals(new Note.MigrationFailures(3), AnnotatedStepNumber.noteIn(3_000_007));
        assertEquals(
                new Note.MonitorRetry(2, 3, 5), AnnotatedStepNumber.noteInRecurring(224_000_007));
        assertEquals(new Note.ArrivalCheck(20), AnnotatedStepNumber.noteIn(1_020_000_007));
        assertEquals(new Note.ChangeCheck(2), AnnotatedStepNumber.noteIn(2_102_000_007));
        assertEquals(new Note.CrashCheck(), AnnotatedStepNumber.noteInRecurring(961_000_007));
        assertEquals(new Note.RepeatedProbe(), AnnotatedStepNumber.noteIn(2_120_000_007));
        assertTrue(AnnotatedStepNumber.isKept(3_500_000));
        assertFalse(AnnotatedStepNumber.isKept(3_499_999));
    }

    @Test
    void factsOfHostsKeepTheirMeaning() {
        assertEquals(
                List.of(
                        new HostFact.Running("a", false, AT, "guest"),
                        new HostFact.Running("b", true, AT, "guest"),
                        new HostFact.Unfit("c", Defect.DEFINITION_MISSING, "/c.xml"),
                        new HostFact.Unfit("d", Defect.OTHER_NAME, "guest"),
                        new HostFact.Unfit("e", Defect.FILE_MISSING, "/e.img"),
                        new HostFact.Unfit("f", Defect.BRIDGE_MISSING, "br0"),
                        new HostFact.Unfit("g", Defect.DEFINITION_OUTDATED, "/g.xml")),
                HostFact.parse(
                        "a running 1798171200 guest|b hidden 1798171200 guest|c definition-missing /c.xml"
                                + "|d other-name guest|e file-missing /e.img|f bridge-missing br0|g definition-outdated /g.xml"));
    }

    @Test
    void factsAboutJobsAndDomainsKeepTheirMeaning() {
        assertEquals(
                List.of(
                        new HostFact.Busy("a", AT, new DiskJob("guest", Optional.empty())),
                        new HostFact.Busy("b", AT, new DiskJob("guest", Optional.of("vda"))),
                        new HostFact.Domain("c", HostFact.DomainState.INCOMPLETE, "1f"),
                        new HostFact.Unfit("d", Defect.STATE_UNAVAILABLE, "no hook")),
                HostFact.parse(
                        "a busy 1798171200 guest|b busy 1798171200 guest vda|c domain incomplete 1f|d state-unavailable no hook"));
        assertTrue(
                new MigrationReport.Failed("a", "the guest no longer runs on its source")
                        .isGuestGone());
    }

    @Test
    void reportsOfMemoryAndProcessorsKeepTheirMeaning() {
        assertEquals(
                Optional.of(
                        new MemoryReport(23040, Map.of("web", 4096L, "db", 4096L, "dns", 512L))),
                MemoryReport.parse("23040|4096 web,db|512 dns"));
        assertEquals(
                new HostPlatform(
                        "Intel", List.of("aes", "avx"), List.of("pc-q35-7.2"), List.of("Westmere")),
                HostPlatform.parse(
                        "vendor Intel|features aes,avx|machines pc-q35-7.2|models Westmere"));
        assertEquals(
                Map.of(
                        XEN1,
                        new HostFact.Unfit("db", Defect.CPU_FEATURES, "avx2, bmi1"),
                        XEN2,
                        new HostFact.Unfit("db", Defect.MACHINE_TYPE, "pc-q35-8.2")),
                IncompatibleHosts.parse(
                                "db", "xen1 cpu-features avx2, bmi1|xen2 machine-type pc-q35-8.2")
                        .defects());
    }

    @Test
    void aShutdownKeepsItsMeaning() {
        Element noted =
                CibValues.withAttribute(
                        cluster.document(),
                        XEN1,
                        "systole-shutdown",
                        "1798171200 poweroff limit=90 cancelled=1798171260 ran=web,db");
        ClusterShutdown shutdown = ClusterShutdown.in(noted, AFTERWARDS).orElseThrow();
        assertEquals(
                new ClusterShutdown(
                        AT,
                        true,
                        Optional.of(Duration.ofSeconds(90)),
                        new LinkedHashMap<>(Map.of(XEN1, List.of("web", "db"))),
                        new ClusterShutdown.Phase.Cancelled(AT.plusSeconds(60))),
                shutdown);
        assertEquals("#systole-shutdown-1798171200", shutdown.mark());
    }

    @Test
    void reportsOfMigrationsKeepTheirMeaning() {
        Element pair =
                Element.pair(
                        "id",
                        "#systole-migration-reports",
                        "a aborted by root|b failed no route|c paused 80");
        assertEquals(
                List.of(
                        new MigrationReport.Aborted("a", "by root"),
                        new MigrationReport.Failed("b", "no route"),
                        new MigrationReport.Paused("c", Duration.ofMillis(80))),
                MigrationReport.in(
                        Element.of("node_state")
                                .adding(
                                        Element.of("transient_attributes")
                                                .adding(
                                                        Element.of("instance_attributes")
                                                                .adding(pair)))));
    }

    @Test
    void failedChecksKeepTheirMeaning() {
        assertEquals(
                Optional.of(new FailedCheck("db", XEN1, AT, Occasion.START, true, "no answer")),
                FailedCheck.parse("db", "1798171200 xen1 start failed no answer"));
        assertEquals(
                Optional.of(new FailedCheck("db", XEN1, AT, Occasion.MIGRATION, false, "no curl")),
                FailedCheck.parse("db", "1798171200 xen1 migration not-checked no curl"));
    }

    @Test
    void reportsOfLoadKeepTheirMeaning() {
        var web = new LoadReport.Vm("web", new Amount(1.5, 2048), 30);
        assertEquals(
                Optional.of(
                        new LoadReport(
                                XEN1,
                                AT,
                                10,
                                new Amount(8, 16384),
                                new Amount(0.25, 512),
                                List.of(web))),
                LoadReport.parse(XEN1, "1798171200 10 8.00 16384 0.25 512|web 1.50 2048 30"));
    }

    /// Starts the cluster with the last document in the journal of a release.
    private void continueFrom(String release) throws IOException {
        var journal = new JournalReader(Promised.sample(release, "journal"));
        Element last = journal.at(AFTERWARDS).orElseThrow().update().document();
        cluster = started(_ -> last);
    }

    private static int checksum(Element document) {
        return document.selfAndDescendants()
                .map(part -> part.name() + new TreeMap<>(part.attributes()))
                .toList()
                .hashCode();
    }
}
