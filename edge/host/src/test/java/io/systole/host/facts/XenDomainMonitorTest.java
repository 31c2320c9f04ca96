package io.systole.host.facts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.xml.XmlTreeReader;
import io.systole.control.cluster.report.LeftoverDomain;
import io.systole.host.FakeHost;
import io.systole.host.protocol.RootHelper;
import io.systole.model.NodeName;
import io.systole.pacemaker.live.FailingTasks;
import io.systole.pacemaker.live.ReportReader;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.tools.Programs.Result;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The resource `web`, which Xen calls `www`, has failed to migrate from xen1 to xen2. Nothing pending is recorded.
@Tag("ci")
class XenDomainMonitorTest {
    private static final String DOCUMENT =
            """
            <cib have-quorum='1'><configuration><crm_config/>
            <nodes><node id='1' uname='xen1'/><node id='2' uname='xen2'/></nodes>
            <resources><primitive id='web' class='ocf' provider='heartbeat' type='Xen'><operations/>
            <instance_attributes id='p'><nvpair id='f' name='xmfile' value='/nowhere/web.cfg'/><nvpair id='n' name='name' value='www'/></instance_attributes></primitive></resources>
            <constraints/></configuration><status>
            <node_state id='1' uname='xen1' in_ccm='true' crmd='online' join='member' expected='member'><lrm/></node_state>
            <node_state id='2' uname='xen2' in_ccm='true' crmd='online' join='member' expected='member'/></status></cib>
            """;
    private static final String MIGRATION =
            "<lrm><lrm_resources><lrm_resource id='web' class='ocf' provider='heartbeat' type='Xen'><lrm_rsc_op id='web_last_0' operation='migrate_to' interval='0' %s/></lrm_resource></lrm_resources></lrm>";
    private static final String SENDER = "/usr/lib/xen-4.17/bin/xl migrate www xen2";

    private final Map<String, String> attribute = new TreeMap<>();
    private final List<String> destroyed = new ArrayList<>();
    private final List<String> log = new ArrayList<>();
    private Element document = read(DOCUMENT);
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private final Path roots;
    private final Host xen1;
    private final Host xen2;

    XenDomainMonitorTest(@TempDir Path roots) {
        this.roots = roots;
        xen1 = new Host("xen1", row("www", 3, "-b----"));
        xen2 = new Host("xen2", row("www--incoming", 7, "--p---"));
    }

    private final class Host {
        final String name;
        final FakeHost machine;
        final RootHelper helper;
        final PacemakerTools tools = new PacemakerTools((_, command) -> attrdUpdater(command));
        final XenDomainMonitor watch =
                new XenDomainMonitor(
                        this::ask,
                        tools,
                        () -> document,
                        () -> now,
                        new FailingTasks(log::add).task("xen", "Listed again."),
                        log::add);
        String domains;
        String senders = "";
        String error = "";
        int looks;

        Host(String name, String domains) {
            this.name = name;
            this.domains = domains;
            machine =
                    new FakeHost(
                            roots.resolve(name), name, () -> document, (_, command) -> xl(command));
            helper = machine.startHelper();
        }

        Result attrdUpdater(List<String> command) {
            if (command.contains("--update")) attribute.put(name, command.getLast());
            var answer = new StringBuilder();
            attribute.forEach((host, value) ->
                    answer.append(
                            "name=\"systole-xen\" host=\"%s\" value=\"%s\"\n"
                                    .formatted(host, value)));
            return new Result(0, answer.toString(), "");
        }

        /// The sender's process id is that of the guest's domain, which must not matter.
        String ask(String request) throws IOException {
            machine.process(3, 1, 0, senders);
            return helper.ask(request);
        }

        Result xl(List<String> command) {
            if (!error.isEmpty()) return new Result(1, "", error);
            if (command.contains("destroy")) {
                destroyed.add(name + " destroy " + command.getLast());
                domains = "";
            } else looks++;
            return new Result(0, row("Domain-0", 0, "r-----") + domains, "");
        }
    }

    private static String row(String name, int id, String state) {
        return "%-40s %5d   128     1     %s      12.3\n".formatted(name, id, state);
    }

    private static Element read(String text) {
        return ((XmlTreeReader.Parsed.Tree) XmlTreeReader.parse(new StringReader(text), "a test"))
                .root();
    }

    private void documentWith(String instead, String text) {
        document = read(DOCUMENT.replace(instead, text));
    }

    private void pass(int seconds, Host... watching) {
        for (int i = 0; i < seconds; i++) {
            now = now.plusSeconds(1);
            for (Host host : watching) host.watch.update(new NodeName(host.name));
        }
    }

    private List<String> reported() {
        return new ReportReader(xen1.tools, () -> now)
                .leftovers(document).orElse(List.of()).stream()
                        .map(LeftoverDomain::sentence)
                        .toList();
    }

    private void assertKept(String... reasons) {
        pass(5, xen2, xen1);
        assertEquals(List.of(), destroyed);
        List<String> shown = reported();
        assertEquals(reasons.length, shown.size(), shown::toString);
        for (int i = 0; i < reasons.length; i++)
            assertTrue(shown.get(i).contains(reasons[i]), shown::toString);
    }

    private void assertRemoved() {
        pass(70, xen2, xen1);
        assertEquals(List.of("xen2 destroy 7"), destroyed);
        assertEquals(Map.of("xen1", "", "xen2", ""), attribute);
    }

    @Test
    void aLeftoverIsRemovedOnlyAfterTheHostOfTheGuestHasAnswered() {
        pass(70, xen2);
        assertEquals(List.of(), destroyed);
        assertEquals(reported(), log);
        assertTrue(log.getFirst().endsWith("on xen2: xl destroy www--incoming"), log::toString);
        assertRemoved();
    }

    @Test
    void anAnswerHoldsNeitherForTheDomainOfARetryNorAfterAReboot() {
        pass(1, xen2, xen1);
        var rebooted = new Host("xen2", xen2.domains);
        xen2.domains = row("www--incoming", 8, "--p---");
        pass(5, xen2);
        pass(5, rebooted);
        assertEquals(List.of(), destroyed);
    }

    @Test
    void aMigrationThatTheClusterDoesNotRecordIsLeftAlone() {
        xen1.senders = SENDER;
        assertKept();
        xen1.senders = SENDER.replace("www", "3");
        assertKept();
        xen1.senders = SENDER.replace("www", "www2");
        assertRemoved();
    }

    @Test
    void nothingIsRemovedWhileARetryIsPending() {
        pass(1, xen2, xen1);
        documentWith("<lrm/>", MIGRATION.formatted("op-status='-1' rc-code='193' call-id='-1'"));
        assertKept();
    }

    @Test
    void theLeftoverOfAGuestThatStandsStillStaysUntilItRuns() {
        xen1.domains = row("www", 3, "---ss-");
        assertKept("web is suspended on xen1", "Keep it while web is paused");
        xen1.domains = row("www", 3, "--p---");
        assertKept("Keep it while web is paused");
        xen1.domains = row("www", 3, "------");
        assertRemoved();
    }

    @Test
    void whatHasMigratedAwayIsRemovedOnlyIfTheGuestHasArrivedAndItsSenderIsGone() {
        xen1.domains = row("www--migratedaway", 3, "---ss-");
        assertKept("keeps it until", "keeps it until");
        xen2.domains = row("www", 7, "r-----");
        xen1.senders = SENDER;
        assertKept();
        xen1.senders = "";
        pass(5, xen1, xen2);
        assertEquals(List.of("xen1 destroy 3"), destroyed);
    }

    @Test
    void aLeftoverBesideItsGuestStays() {
        xen2.domains += xen1.domains;
        xen1.domains = "";
        assertKept("on the same host");
    }

    @Test
    void whatTheClusterMayNotTouchIsOnlyNamed() {
        documentWith(
                "<crm_config/>",
                "<crm_config><cluster_property_set id='o'><nvpair id='m' name='maintenance-mode' value='true'/></cluster_property_set></crm_config>");
        assertKept("in maintenance");
        documentWith(
                "<operations/>",
                "<meta_attributes id='o'><nvpair id='m' name='is-managed' value='false'/></meta_attributes>");
        assertKept("unmanaged");
        documentWith(
                "uname='xen2'/>",
                "uname='xen2'><instance_attributes id='o'><nvpair id='m' name='maintenance' value='true'/></instance_attributes></node>");
        assertKept("in maintenance");
        documentWith("have-quorum='1'", "have-quorum='0'");
        assertKept("without quorum");
    }

    @Test
    void theAnswerOfALostHostProvesNothing() {
        documentWith("'xen1' in_ccm='true'", "'xen1' in_ccm='false'");
        assertKept("keeps it until");
    }

    @Test
    void onlyGuestsThatAResourceNamesAreOurs(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("web.cfg"), "name = 'other'\n");
        document =
                read(
                        DOCUMENT.replace("/nowhere/web.cfg", file.toString())
                                .replace("value='www'", "value=''"));
        assertKept();
        Files.writeString(file, "# name = 'other'\nname = \"www\"\n");
        assertRemoved();
    }

    @Test
    void whatAnEndedDaemonHasReportedIsForgotten() {
        pass(1, xen2);
        assertEquals(1, reported().size());
        pass(400);
        assertEquals(List.of(), reported());
    }

    @Test
    void xenIsAskedSeldomAtRestOftenAfterAFailureAndNeverWithoutItsResources() {
        documentWith("'Xen'", "'Dummy'");
        pass(120, xen1);
        assertEquals(0, xen1.looks);
        document = read(DOCUMENT);
        pass(120, xen1);
        assertEquals(2, xen1.looks);
        documentWith("<lrm/>", MIGRATION.formatted("op-status='0' rc-code='1' call-id='9'"));
        pass(5, xen1);
        assertEquals(7, xen1.looks);
    }

    @Test
    void aLeftoverIsStillShownWhileTheReportsCannotBeRead() {
        pass(1, xen2);
        var isDown = new AtomicBoolean();
        var tools =
                new PacemakerTools((_, _) ->
                        new Programs.Result(
                                isDown.get() ? 102 : 0,
                                "name=\"a\" host=\"xen2\" value=\"%s\""
                                        .formatted(xen2.tools.attribute("systole-xen").get("xen2")),
                                ""));
        var reported = new ReportReader(tools, () -> now);
        assertEquals(1, reported.leftovers(document).orElse(List.of()).size());
        isDown.set(true);
        assertTrue(new ReportReader(tools, () -> now).leftovers(document).whyUnknown().isPresent());
        now = now.plusSeconds(5);
        assertEquals(1, reported.leftovers(document).orElse(List.of()).size());
    }

    @Test
    void aFailingXlProvesNothingAndIsLoggedOnce() {
        xen1.error = "libxl_list_domain failed.";
        pass(130, xen2, xen1);
        assertEquals(List.of(), destroyed);
        assertEquals(1, log.stream().filter(it -> it.contains("libxl_list_domain")).count());
        documentWith("'Xen'", "'Dummy'");
        pass(1, xen1);
        assertEquals("Listed again.", log.getLast(), "without Xen resources nothing fails");
    }

    private void runsOnXen1(String status) {
        documentWith("<lrm/>", MIGRATION.replace("migrate_to", "start").formatted(status));
    }

    @Test
    void aPausedGuestIsReportedUntilItRuns() {
        runsOnXen1("op-status='0' rc-code='0' call-id='9'");
        xen1.domains = row("www", 3, "--p---");
        xen2.domains = "";
        assertKept("web is paused on xen1");
        assertEquals(reported(), log);
        assertTrue(log.getFirst().endsWith("on xen1: xl unpause www"), log::toString);
        xen1.domains = row("www", 3, "-b----");
        assertKept();
    }

    @Test
    void aGuestThatIsPausedByItsStartOrByAMigrationIsNotToBeResumed() {
        runsOnXen1("op-status='-1' rc-code='193' call-id='-1'");
        xen1.domains = row("www", 3, "--p---");
        String incoming = xen2.domains;
        xen2.domains = "";
        assertKept();
        runsOnXen1("op-status='0' rc-code='0' call-id='9'");
        xen1.senders = SENDER;
        assertKept();
        xen1.senders = "";
        xen2.domains = incoming;
        pass(60, xen2);
        assertKept("Keep it while web is paused");
        xen1.domains = row("www", 3, "-b----");
        xen2.domains = row("www", 7, "--p---");
        assertKept();
    }
}
