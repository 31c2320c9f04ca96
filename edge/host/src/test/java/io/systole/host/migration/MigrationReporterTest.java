package io.systole.host.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.MigrationReport;
import io.systole.cib.xml.XmlTreeReader;
import io.systole.control.cluster.report.MigrationProgress;
import io.systole.control.cluster.report.TaskStatus;
import io.systole.control.cluster.view.Snapshot;
import io.systole.host.FakeHost;
import io.systole.host.protocol.RootHelper;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.pacemaker.live.ReportReader;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.tools.ToolException;
import io.systole.pacemaker.tools.ToolException.Reason;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `web` leaves xen1. Its libvirt, which a template names, calls it `www`.
class MigrationReporterTest {
    private static final NodeName XEN1 = new NodeName("xen1");
    private static final Instant BEGAN = Instant.parse("2026-01-05T08:00:00Z");
    private static final String FIRST_PASS =
            "memory_total: 4000\nmemory_remaining: 3000\nmemory_bps: 500\n";
    private static final String KEY = "1000007:3:0:abc";

    @TempDir private Path directory;

    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final List<String> requests = new ArrayList<>();
    private final Map<String, String> attributes = new HashMap<>();
    private volatile String jobInfo = FIRST_PASS;
    private boolean hasLibvirt = true;
    private volatile String virshError = "";
    private String failure = "";
    private int seconds = 1;
    private String laterEntry = "";

    private Programs.Result run(Duration limit, List<String> command) throws ToolException {
        calls.add(command.getFirst());
        if (command.getFirst().equals("virsh")) {
            if (!hasLibvirt) throw new ToolException(Reason.NOT_INSTALLED, "no virsh");
            if (!virshError.isEmpty()) return new Programs.Result(1, "", virshError);
            boolean isRight =
                    command.get(3).equals("qemu+unix:///system") && command.get(6).equals("www");
            return new Programs.Result(0, "Job type: 2\n\n" + (isRight ? jobInfo : ""), "");
        }
        if (command.getFirst().equals("crm_node")) return new Programs.Result(0, "xen1\n", "");
        String name = command.get(command.indexOf("--name") + 1);
        if (command.contains("--update")) attributes.put(name, command.getLast());
        return new Programs.Result(
                0,
                "name=\"%s\" host=\"xen1\" value=\"%s\"\n"
                        .formatted(name, attributes.getOrDefault(name, "")),
                "");
    }

    private MigrationReporter report() {
        var host = new FakeHost(directory, "xen1", () -> migrating().document(), this::run);
        host.file("web.xml", "<name>www</name>\n");
        RootHelper real = host.startHelper();
        RootHelper helper =
                request -> {
                    if (request.startsWith("progress")) return real.ask(request);
                    requests.add(request);
                    return "ok";
                };
        return new MigrationReporter(
                XEN1,
                new PacemakerTools(this::run),
                new LocalHypervisor(helper, directory.resolve("pacemaker.log")),
                new TaskStatus() {
                    @Override
                    public void failed(String problem, String advice) {
                        failure = problem;
                    }

                    @Override
                    public void succeeded() {
                        failure = "";
                    }
                },
                _ -> {});
    }

    private Snapshot cluster(String host, int status, int exitCode) {
        var text =
                """
                <cib have-quorum='1' dc-uuid='1'><configuration><nodes><node id='1' uname='xen1'/><node id='2' uname='xen2'/></nodes>
                <resources><template id='vm' class='ocf' provider='heartbeat' type='VirtualDomain'>
                <instance_attributes id='all'><nvpair id='h' name='hypervisor' value='qemu+unix:///system'/></instance_attributes>
                <meta_attributes id='m'><nvpair id='a' name='allow-migrate' value='true'/></meta_attributes></template>
                <primitive id='web' template='vm'><instance_attributes id='own'>
                <nvpair id='c' name='config' value='%9$s'/></instance_attributes></primitive></resources></configuration>
                <status><node_state id='%1$s' uname='xen%1$s' in_ccm='true' crmd='online' join='member' expected='member'><lrm><lrm_resources>
                <lrm_resource id='web' class='ocf' provider='heartbeat' type='VirtualDomain'>
                <lrm_rsc_op id='web_start_0' operation='start' op-status='0' rc-code='0' call-id='1' interval='0' transition-key='1:1:0:abc' last-rc-change='1'/>
                <lrm_rsc_op id='web_last_0' operation='migrate_to' op-status='%3$d' rc-code='%4$d' call-id='%7$d' interval='0' transition-key='%5$s'
                  migrate_source='xen%1$s' migrate_target='xen%2$s' last-rc-change='%6$d'/>%8$s</lrm_resource></lrm_resources></lrm></node_state>
                <node_state id='%2$s' uname='xen%2$s' in_ccm='true' crmd='online' join='member' expected='member'/></status></cib>
                """
                        .formatted(
                                host,
                                host.equals("1") ? "2" : "1",
                                status,
                                exitCode,
                                KEY,
                                BEGAN.getEpochSecond(),
                                status < 0 ? -1 : 2,
                                laterEntry,
                                directory.resolve("web.xml"));
        var root =
                ((XmlTreeReader.Parsed.Tree) XmlTreeReader.parse(new StringReader(text), "a test"))
                        .root();
        return new Snapshot(root, BEGAN.plusSeconds(seconds), _ -> Policy.CONTINUITY);
    }

    private Snapshot migrating() {
        return cluster("1", -1, 193);
    }

    private Map<String, MigrationProgress> seen(Snapshot cluster) {
        return new ReportReader(new PacemakerTools(this::run), cluster::now)
                .migrations(cluster.document())
                .orElse(Map.of());
    }

    @Test
    void aFailedQueryOfTheProgressIsUnknown() {
        var reader =
                new ReportReader(
                        new PacemakerTools((_, _) -> new Programs.Result(102, "", "")),
                        () -> BEGAN);
        assertTrue(reader.migrations(migrating().document()).whyUnknown().isPresent());
    }

    /// The first answer may come too late on a busy machine.
    private static void updateUntil(
            MigrationReporter report, Snapshot cluster, BooleanSupplier isDone) {
        for (int i = 0; i < 30 && !isDone.getAsBoolean(); i++) report.update(cluster);
    }

    @Test
    void theHostThatAVmLeavesTellsAllOthersHowFarItIs() {
        var report = report();
        updateUntil(report, migrating(), () -> !attributes.isEmpty());
        assertEquals(
                Map.of(
                        "web",
                        new MigrationProgress(0.25, OptionalLong.of(500), OptionalLong.of(6))),
                seen(migrating()));

        report.update(cluster("1", 0, 0));
        assertEquals("", attributes.get("systole-migrations"));
    }

    @Test
    void whileNothingLeavesThisHostNobodyIsAsked() {
        Snapshot elsewhere = cluster("2", -1, 193);
        var report = report();
        report.update(elsewhere);
        report.update(cluster("1", 0, 0));
        assertEquals(Map.of(), seen(cluster("1", 0, 0)));
        assertEquals(List.of(), calls);

        attributes.put("systole-migrations", "web 0.50 - -");
        assertEquals(Map.of(), seen(elsewhere), "what another host has told before");
    }

    @Test
    void withoutLibvirtNothingIsReported() {
        hasLibvirt = false;
        updateUntil(report(), migrating(), () -> calls.contains("virsh"));
        assertEquals(Map.of(), attributes);
    }

    @Test
    void aFailingVirshIsReportedUnlessTheMigrationIsJustEnding() {
        virshError = "error: failed to connect to the hypervisor\n";
        var report = report();
        report.update(migrating());
        seconds = 10;
        report.update(migrating());
        assertEquals("", failure);
        seconds = 17;
        updateUntil(report, migrating(), () -> failure.contains("failed to connect"));
        assertTrue(failure.contains("failed to connect"), failure);

        virshError = "";
        updateUntil(report, migrating(), () -> failure.isEmpty());
        assertEquals("", failure);
    }

    @Test
    void theProgressIsPublishedEveryFiveSecondsWithRoundAndThrottle() {
        var report = report();
        updateUntil(report, migrating(), () -> !attributes.isEmpty());
        jobInfo = FIRST_PASS + "memory_iteration: 10\nauto_converge_throttle: 50\n";
        seconds = 5;
        report.update(migrating());
        assertEquals("web 0.25 500 6 - -", attributes.get("systole-migrations"));
        seconds = 6;
        updateUntil(report, migrating(), () -> attributes.containsValue("web 0.25 500 6 10 50"));
        assertEquals(
                new MigrationProgress(
                        0.25,
                        OptionalLong.of(500),
                        OptionalLong.of(6),
                        OptionalLong.of(10),
                        OptionalLong.of(50)),
                seen(migrating()).get("web"));
    }

    @Test
    void aBacklogThatStaysRaisesThePause() {
        var report = report();
        for (int pass = 0; pass < 30 && requests.isEmpty(); pass++) {
            jobInfo =
                    "memory_total: 4000\nmemory_remaining: 3000\nmemory_iteration: 2\nmemory_processed: %d\n"
                            .formatted(3000 * pass);
            report.update(migrating());
        }
        assertEquals(List.of("pause web 600"), requests);
    }

    @Test
    void theErrorOfTheLastAttemptIsReported() throws IOException {
        String report =
                KEY + " failed Cannot access storage file '/a b.img': No such file or directory";
        assertEquals(
                report + "|web>xen2>" + report,
                reportAfter(
                        """
                        info: web_migrate_to_0[7] error output [ error: an earlier one ]
                        info: executing - rsc:web action:migrate_to call_id:25
                        info: old-web_migrate_to_0[8] error output [ error: another VM ]
                        info: web_migrate_to_0[9] error output [ warning: harmless ]
                        info: web_migrate_to_0[9] error output [ error: Cannot access storage file '/a|b.img': No such file or directory ]
                        info: web_migrate_to_0[9] error output [ ocf-exit-reason:www: live migration to xen2 failed: 1 ]
                        """));
    }

    @Test
    void theErrorOfAnEarlierAttemptIsNotReported() throws IOException {
        assertEquals(
                "",
                reportAfter(
                        """
                        info: web_migrate_to_0[7] error output [ error: an earlier one ]
                        info: executing - rsc:web action:migrate_to call_id:25
                        """));
    }

    /// Pacemaker 3.0 lets a waiting host join as soon as the migration has ended.
    @Test
    void aResultThatIsRewrittenAtOnceStillEndsTheSupervisionAndIsExplained() throws IOException {
        Files.writeString(
                directory.resolve("pacemaker.log"),
                "info: web_migrate_to_0[9] error output [ error: no disk ]\n");
        var report = report();
        updateUntil(report, migrating(), () -> !attributes.isEmpty());
        Snapshot failed = cluster("1", 0, 1);

        report.update(failed.with(rewritten(failed.document())));

        assertEquals("", attributes.get("systole-migrations"));
        assertTrue(
                attributes
                        .getOrDefault(MigrationReport.ATTRIBUTE, "")
                        .startsWith(KEY + " failed no disk"),
                attributes::toString);
    }

    @Test
    void aMigrationIsStillAbortedIfTheHistoryWasSeenInTheMiddleOfARewrite() {
        var report = report();
        updateUntil(report, migrating(), () -> !attributes.isEmpty());
        jobInfo = "memory_total: 4000\nmemory_remaining: 3000\nmemory_bps: 1\n";

        seconds = 55; // The timeout is 60 s.
        Snapshot now = migrating();
        report.update(withoutHistory(now));
        assertEquals(List.of(), requests, "nothing is known about the VM");

        Snapshot hidden =
                now.with(rewritten(without(it -> it.id().equals("web_last_0"), now.document())));
        updateUntil(report, hidden, () -> !requests.isEmpty());
        assertEquals(List.of("abort web"), requests);
    }

    @Test
    void aMigrationThatBeginsRightAfterAnElectionIsAborted() {
        var report = report();
        Snapshot idle = withoutHistory(migrating());
        report.update(idle.with(idle.document().with("dc-uuid", "2")));
        jobInfo = "memory_total: 4000\nmemory_remaining: 3000\nmemory_bps: 1\n";

        seconds = 55; // The timeout is 60 s.
        updateUntil(report, migrating(), () -> !requests.isEmpty());

        assertEquals(List.of("abort web"), requests);
    }

    @Test
    void anEarlierReportOutlastsARewriteOfTheHistory() throws IOException {
        Files.writeString(
                directory.resolve("pacemaker.log"),
                "info: web_migrate_to_0[9] error output [ error: no disk ]\n");
        var report = report();
        report.update(migrating());
        report.update(cluster("1", 0, 1));
        report.update(withoutHistory(migrating()));

        laterEntry =
                """
                <lrm_rsc_op id='web_last_failure_0' operation='migrate_to' op-status='0' rc-code='1' call-id='3' interval='0'
                  transition-key='1000007:4:0:abc' migrate_source='xen1' migrate_target='xen2'/>
                """;
        Files.writeString(
                directory.resolve("pacemaker.log"),
                "info: web_migrate_to_0[10] error output [ error: no route ]\n");
        report.update(cluster("1", 0, 1));

        String reports = attributes.getOrDefault(MigrationReport.ATTRIBUTE, "");
        assertTrue(reports.contains("1000007:4:0:abc failed no route"), reports);
        assertTrue(reports.contains(KEY + " failed no disk"), reports);
    }

    private static Snapshot withoutHistory(Snapshot cluster) {
        return cluster.with(without(it -> it.is("lrm"), cluster.document()));
    }

    private static Element rewritten(Element element) {
        return element.is("lrm_rsc_op")
                ? element.with("crm-debug-origin", HistoryEntry.REWRITTEN)
                : element.withChildren(
                        element.children().stream().map(MigrationReporterTest::rewritten).toList());
    }

    private static Element without(Predicate<Element> isRemoved, Element element) {
        return element.withChildren(
                element.children().stream()
                        .filter(isRemoved.negate())
                        .map(it -> without(isRemoved, it))
                        .toList());
    }

    private String reportAfter(String log) throws IOException {
        Files.writeString(directory.resolve("pacemaker.log"), log);
        var report = report();
        report.update(migrating());
        report.update(cluster("1", 0, 1));
        return attributes.getOrDefault(MigrationReport.ATTRIBUTE, "");
    }
}
