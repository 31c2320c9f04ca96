package io.systole.host.precheck;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.xml.XmlTreeReader;
import io.systole.control.cluster.report.DaemonReports;
import io.systole.control.cluster.report.HostPrechecks;
import io.systole.control.cluster.report.MissedPrecheck;
import io.systole.control.cluster.report.TaskStatus;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.guest.migration.PastMigrations;
import io.systole.control.guest.migration.PrecheckReport;
import io.systole.control.request.change.ChangePlan;
import io.systole.control.request.change.DrainHosts;
import io.systole.control.request.change.Request;
import io.systole.control.text.preview.ChangePlanText;
import io.systole.control.text.preview.RefusalText;
import io.systole.host.StandIns;
import io.systole.host.facts.FactReporter;
import io.systole.host.protocol.RootHelper;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.pacemaker.live.ReportReader;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.Programs;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// From the answers of the root helpers to the plan for a drain of kvm1, where the VM `web` and the database `db` run.
@EnabledOnOs(OS.LINUX)
class PrecheckRunnerTest {
    private static final DrainHosts DRAIN = Request.drain(new NodeName("kvm1"));
    private static final RootHelper WELL = answering("defines 1 www", "reachable kvm2");
    private static final String DIFFERS =
            "web may not work on kvm2: its definition there differs from that on kvm1.";

    private final Element document = running();
    private final Map<String, Map<String, String>> attributes = new ConcurrentHashMap<>();
    private final List<String> log = new ArrayList<>();
    private final CompletableFuture<String> firstReport = new CompletableFuture<>();
    private Instant now = Instant.parse("2026-01-05T08:00:00Z");

    private static Element running() {
        String text =
                """
                <cib validate-with='pacemaker-3.9' crm_feature_set='3.19.0' have-quorum='1' dc-uuid='1'><configuration>
                <crm_config><cluster_property_set id='o'><nvpair id='f' name='stonith-enabled' value='false'/></cluster_property_set></crm_config>
                <nodes><node id='1' uname='kvm1'/><node id='2' uname='kvm2'/></nodes>
                <resources>
                  <template id='vm' class='ocf' provider='heartbeat' type='VirtualDomain'/>
                  <primitive id='web' template='vm'>
                    <instance_attributes id='w'><nvpair id='wc' name='config' value='/etc/web.xml'/></instance_attributes></primitive>
                  <primitive id='db' class='ocf' provider='heartbeat' type='mysql'>
                    <instance_attributes id='d'><nvpair id='dc' name='config' value='/etc/my.cnf'/></instance_attributes></primitive>
                </resources>
                <constraints><rsc_location id='home' rsc-pattern='.*' node='kvm1' score='50'/></constraints>
                <rsc_defaults><meta_attributes id='m'><nvpair id='a' name='allow-migrate' value='true'/></meta_attributes></rsc_defaults>
                </configuration><status>
                <node_state id='1' uname='kvm1' in_ccm='true' crmd='online' join='member' expected='member'/>
                <node_state id='2' uname='kvm2' in_ccm='true' crmd='online' join='member' expected='member'/>
                </status></cib>
                """;
        var tree =
                (XmlTreeReader.Parsed.Tree) XmlTreeReader.parse(new StringReader(text), "a test");
        return new Snapshot(
                        tree.root(), Instant.parse("2026-01-05T07:00:00Z"), _ -> Policy.CONTINUITY)
                .atRest()
                .document();
    }

    private static RootHelper answering(String file, String connection) {
        return request -> {
            assertFalse(request.contains("my.cnf") || request.contains(" db "), request);
            return (request.startsWith("check") ? "web " + file : connection) + "\nok";
        };
    }

    private PacemakerTools tools(String host) {
        return new PacemakerTools(programs(host));
    }

    private Programs programs(String host) {
        return (_, command) -> {
            String name = command.get(command.indexOf("--name") + 1);
            var values = attributes.computeIfAbsent(name, _ -> new ConcurrentHashMap<>());
            if (command.contains("--update")) {
                values.put(host, command.getLast());
                firstReport.complete(command.getLast());
            }
            return new Programs.Result(
                    0,
                    values.entrySet().stream()
                            .map(it ->
                                    "name=\"%s\" host=\"%s\" value=\"%s\""
                                            .formatted(name, it.getKey(), it.getValue()))
                            .collect(Collectors.joining("\n")),
                    "");
        };
    }

    private Snapshot snapshot() {
        return new Snapshot(document, now, _ -> Policy.CONTINUITY);
    }

    private PrecheckRunner start(String host, RootHelper helper) {
        var status =
                new TaskStatus() {
                    @Override
                    public void failed(String problem, String advice) {
                        log.add(problem);
                    }

                    @Override
                    public void succeeded() {}
                };
        var facts =
                new FactReporter(
                        new NodeName(host),
                        new PacemakerTools(programs(host)),
                        helper,
                        this::snapshot,
                        status,
                        log::add);
        var runner =
                new PrecheckRunner(
                        new NodeName(host),
                        tools(host),
                        helper,
                        facts,
                        List::of,
                        new PastMigrations(),
                        this::snapshot,
                        status,
                        log::add);
        runner.update();
        return runner;
    }

    private HostPrechecks checks() {
        return new ReportReader(tools("kvm1"), () -> now).prechecks(document);
    }

    /// None of them may refuse the drain.
    private List<String> warnings() {
        var plan =
                ChangePlan.of(
                        snapshot().with(new DaemonReports(Optional.empty(), List.of(), checks())),
                        DRAIN);
        assertEquals(Optional.empty(), plan.refusal(DRAIN, false));
        var ofQuorum = DRAIN.neededHosts(plan).map(RefusalText::of).toList();
        return new ChangePlanText(plan)
                .notes(DRAIN).stream().filter(it -> !ofQuorum.contains(it)).toList();
    }

    @Test
    void withoutSystoledThePlanHasOneLineAndWithItNone() {
        assertEquals(
                List.of("Migrations were not checked on kvm1 and kvm2: systoled has not reported."),
                warnings());
        start("kvm1", WELL);
        start("kvm2", WELL);
        assertEquals(List.of(), warnings());
    }

    @Test
    void aHelperThatFailsIsNamedAndTriedAgain() {
        start("kvm1", WELL);
        var failures = new ArrayList<>(List.of("no room"));
        var runner =
                start(
                        "kvm2",
                        request -> failures.isEmpty() ? WELL.ask(request) : failures.removeFirst());
        assertEquals(
                List.of(
                        "The files of web were not checked on kvm2: the root helper has failed (no room)."),
                warnings());
        now = now.plusSeconds(31);
        runner.update();
        assertEquals(List.of(), warnings());
    }

    @Test
    void whatTheHelperLeavesOutIsNamedAndLoggedOnce() {
        var runner =
                start("kvm1", answering("defines 1 www", "untested kvm2 no answer within 3 s"));
        start("kvm2", _ -> "ok");
        now = now.plus(PrecheckReport.INTERVAL);
        runner.update();
        assertEquals(
                List.of(
                        "The connection for migrations from kvm1 to kvm2 was not tested: no answer within 3 s.",
                        "The files of web were not checked on kvm2: '/etc/web.xml' can't be read, or has an unusual name."),
                warnings());
        assertEquals(2, log.size(), log::toString);
    }

    @Test
    @Timeout(30)
    void aSlowConnectionDoesNotHoldUpTheFindingsAboutFiles() {
        PrecheckRunner runner =
                start(
                        "kvm1",
                        request ->
                                request.startsWith("check") || !firstReport.join().isEmpty()
                                        ? WELL.ask(request)
                                        : "");
        assertTrue(
                firstReport
                        .join()
                        .endsWith(
                                "|web defines 1 www|web found unmanaged|* unchecked connection-pending kvm2"),
                firstReport::join);
        while (checks().missed().size() > 1) runner.update();
        assertEquals(
                List.of(MissedPrecheck.Reason.NO_REPORT),
                checks().missed().stream().map(MissedPrecheck::reason).toList());
    }

    @Test
    void aRestartKeepsTheFindingsAndTheBootId() throws IOException {
        assertTrue(
                Files.readString(StandIns.SCRIPTS.resolve("systoled.service"))
                        .contains(
                                "--private --name "
                                        + "systole-ended"
                                        + " --update \"$$(date +%%s)\""));
        start("kvm1", WELL);
        RootHelper other = answering("defines 2 www", "");
        start("kvm2", other);
        attributes.put(
                "systole-ended",
                new ConcurrentHashMap<>(Map.of("kvm2", "" + now.getEpochSecond())));
        assertEquals(
                List.of(
                        DIFFERS,
                        "systoled on kvm2 has just ended, so its earlier findings are used."),
                warnings());
        assertTrue(checks().boots().containsKey("kvm2"));
        assertTrue(checks().isRestarting(new NodeName("kvm2")));

        now = now.plusSeconds(61);
        assertEquals(
                List.of(DIFFERS, "systoled on kvm2 has ended, so its earlier findings are used."),
                warnings());
        assertFalse(checks().boots().containsKey("kvm2"));

        // Also if its clock was set back.
        now = now.minusSeconds(100);
        start("kvm2", other);
        assertEquals(List.of(DIFFERS), warnings());
    }
}
