package io.systole.cli.dev;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.ReadResult;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.report.DaemonReports;
import io.systole.control.cluster.report.LoadReport;
import io.systole.control.cluster.report.ReportAttributes;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.request.balance.BalancePlan;
import io.systole.control.text.output.AnsiColors;
import io.systole.model.NodeName;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Three hosts of 16 cores. `a`, `b` and `c` run on h1, and nothing runs on the others.
@Tag("ci")
class BalanceTest {
    private static String cib(String resources, String constraints) {
        return """
            <cib validate-with="pacemaker-3.9"><configuration>
              <crm_config/>
              <nodes><node id="1" uname="h1"/><node id="2" uname="h2"/><node id="3" uname="h3"/></nodes>
              <resources>
                <primitive id="fence" class="stonith" type="fence_xvm"/>
                <primitive id="a" class="ocf" provider="heartbeat" type="VirtualDomain"/>
                <primitive id="b" class="ocf" provider="heartbeat" type="VirtualDomain"/>
                <primitive id="c" class="ocf" provider="heartbeat" type="VirtualDomain"/>
                %s
              </resources>
              <constraints>%s</constraints>
              <rsc_defaults><meta_attributes id="defaults">
                <nvpair id="migrate" name="allow-migrate" value="true"/>
                <nvpair id="stickiness" name="resource-stickiness" value="100"/>
              </meta_attributes></rsc_defaults>
            </configuration><status/></cib>
        """
                .formatted(resources, constraints);
    }

    private DevCluster dev = started("", "");

    private static DevCluster started(String resources, String constraints) {
        var read = (ReadResult.Read) CibReader.read(cib(resources, constraints), "cib.xml");
        var dev = new DevCluster(read.cib().root(), 1);
        dev.change(document ->
                Drain.begin(
                        Drain.begin(document, new NodeName("h2"), dev.now()),
                        new NodeName("h3"),
                        dev.now()));
        dev.runTo(dev.now().plus(Duration.ofMinutes(5)));
        var interpreter = new Interpreter(dev, AnsiColors.NONE);
        for (String line :
                List.of("undrain h2", "undrain h3", "load a 7", "load b 4", "load c 3")) {
            interpreter.reply(line);
            dev.runTo(dev.now().plus(Duration.ofMinutes(1)));
        }
        return dev;
    }

    private String type(String line) {
        String answer =
                String.join(
                        " ",
                        ((Interpreter.Reply.Output)
                                        new Interpreter(dev, AnsiColors.NONE).reply(line))
                                .lines());
        pass(5);
        return answer.replaceAll("\\s+", " ");
    }

    private void pass(int minutes) {
        dev.runTo(dev.now().plus(Duration.ofMinutes(minutes)));
    }

    private void assertSays(String line, String part) {
        String answer = type(line);
        assertTrue(answer.contains(part), answer);
    }

    /// Also checks that none of them was stopped.
    private String places() {
        var running = dev.cluster().running();
        for (String vm : List.of("a", "b", "c"))
            assertEquals(0, running.counters(vm, dev.now()).stops(), vm);
        return Stream.of("a", "b", "c")
                .map(it -> running.host(it).orElseThrow().value())
                .collect(Collectors.joining(" "));
    }

    private void auto() {
        dev.change(document -> CibValues.withOption(document, "balance", "auto"));
    }

    @Test
    void statusShowsTheLoad() {
        assertSays("status", "h1 online · 3 VMs · CPU 88 % · memory 1 %");
    }

    @Test
    void aPlanShowsEachEffectAndChangesNothing() {
        assertSays(
                "balance --plan",
                "a: h1 CPU 88 → 44 %, h2 0 → 44 % b: h1 CPU 44 → 19 %, h3 0 → 25 %");
        assertEquals("h1 h1 h1", places());
    }

    @Test
    void theMovesAreLiveExplainedAndFinal() {
        type("balance");
        assertEquals("h2 h3 h1", places());
        assertEquals(
                List.of(), CibValues.entries(dev.cluster().document(), "constraints").toList());
        assertSays("why a", "load balancing: h1 CPU 88 to 44 %, h2 0 to 44 %");
        assertSays("balance", "Nothing to move.");
    }

    @Test
    void pinnedAndExcludedVmsStay() {
        type("pin a h1");
        type("meta b balance=false");
        type("meta c allow-migrate=false");
        assertSays(
                "balance",
                "Still full: h1. b has balance=false. a is pinned. c can't migrate live.");
        assertEquals("h1 h1 h1", places());
    }

    @Test
    void aVmIsLeftAloneDuringItsBackup() {
        for (String vm : List.of("a", "b", "c")) dev.cluster().resourceFaults().beginBackup(vm);
        assertSays("balance", "Each of a, b and c has a backup or block job running.");
        assertEquals("h1 h1 h1", places());
    }

    @Test
    void aVmMayReturnToTheHostOnWhichItWasFoundRunning() {
        for (String vm : List.of("a", "b", "c")) {
            type("meta %s on-change=keep".formatted(vm));
            type("cleanup " + vm);
        }
        for (String line : List.of("drain h3", "drain h1", "undrain h1 --stay")) type(line);
        assertEquals("h2 h2 h2", places());
        assertSays("balance", "h1 0 → 44 %");
        assertEquals("h1 h2 h2", places());
    }

    @Test
    void aVmThatWouldReturnStays() {
        dev = started("", "<rsc_location id='home' rsc='a' node='h1' score='200'/>");
        type("balance");
        assertEquals("h1 h2 h3", places());
    }

    @Test
    void aVmStaysIfItsMoveWouldInterruptAService() {
        dev =
                started(
                        "<primitive id='ip' class='ocf' provider='heartbeat' type='IPaddr2'><meta_attributes id='m'><nvpair id='n' name='allow-migrate' value='false'/></meta_attributes></primitive>",
                        "<rsc_colocation id='with' rsc='ip' with-rsc='a' score='INFINITY'/>");
        type("balance");
        assertEquals("h1 h2 h3", places());
        assertEquals(0, dev.cluster().running().counters("ip", dev.now()).stops());
    }

    @Test
    void theLoadOfColocatedVmsCountsTogether() {
        dev = started("", "<rsc_colocation id='with' rsc='c' with-rsc='b' score='INFINITY'/>");
        type("pin a h1");
        assertSays("balance", "b (with c): h1 CPU 88 → 44 %, h2 0 → 44 %");
        assertEquals("h1 h2 h2", places());
    }

    @Test
    void nothingMovesToAHostThatCanNotBeFenced() {
        dev.change(document ->
                ResourceSettings.withParameter(document, "fence", "pcmk_host_list", "h1"));
        pass(5);
        type("balance");
        assertEquals("h1 h1 h1", places());
    }

    @Test
    void nothingMovesByItselfByDefault() {
        pass(240);
        assertEquals("h1 h1 h1", places());
    }

    @Test
    void autoRelievesOnlyAFullHost() {
        auto();
        pass(240);
        assertEquals("h2 h1 h1", places());
    }

    @Test
    void autoRestsDuringADrain() {
        type("drain h3");
        auto();
        pass(60);
        assertEquals("h1 h1 h1", places());
        type("undrain h3");
        pass(60);
        assertEquals("h2 h1 h1", places());
    }

    @Test
    void autoLeavesAVmAloneAfterAFailedMigration() {
        type("pin b h1");
        type("pin c h1");
        type("fail-migration a h2");
        auto();
        pass(12 * 60);
        assertEquals("h1 h1 h1", places());
        pass(13 * 60);
        pass(5);
        assertNotEquals("h1 h1 h1", places());
    }

    @Test
    void doctorSaysWhenAllHostsAreFull() {
        type("balance");
        for (String vm : List.of("a", "b", "c")) type("load " + vm + " 15");
        assertSays("doctor", "All hosts are full");
    }

    @Test
    void nothingMovesToAHostWhoseReportIsOldOrMissing() {
        Snapshot now = dev.operated().snapshot();
        List<LoadReport> reports =
                now.hostReports(LoadReport.TYPE).stream()
                        .flatMap(it -> it.current().stream())
                        .toList();
        LoadReport h2 = reports.get(1);
        var old =
                new LoadReport(
                        h2.host(),
                        h2.at().minusSeconds(240),
                        h2.minutes(),
                        h2.capacity(),
                        h2.other(),
                        h2.vms());
        var loads = ReportAttributes.ofLoads(List.of(reports.getFirst(), old));
        var plan =
                BalancePlan.of(
                        ClusterView.of(now.with(DaemonReports.NONE.with(loads))), 10, Set.of());
        assertEquals(List.of(), plan.moves());
        assertTrue(
                plan.notes().getFirst().startsWith("The load of h2 and h3 is unknown"),
                plan.notes()::toString);
    }

    @Test
    void aLargeClusterIsPlannedAtOnceUnlessAMoveFails() {
        String idle =
                IntStream.range(0, 200)
                        .mapToObj(
                                "<primitive id='s%d' class='stonith' type='fence_xvm'/>"::formatted)
                        .collect(Collectors.joining());
        dev = started(idle, "");
        assertSays(
                "balance --plan",
                "a: h1 CPU 88 → 44 %, h2 0 → 44 % b: h1 CPU 44 → 19 %, h3 0 → 25 %");
        dev = started(idle, "<rsc_location id='home' rsc='a' node='h1' score='200'/>");
        assertSays("balance --plan", "0 outages b: h1 CPU 88 → 63 %");
    }

    @Test
    void theEffectIsShownInWhatIsNearerToItsLimit() {
        for (String vm : List.of("a", "b", "c")) type("load " + vm + " 0.05");
        dev.change(document -> CibValues.withOption(document, "balance-cpu", "1"));
        pass(5);
        assertSays("balance --plan", "a: h1 CPU 1 → 1 %");
        dev.change(document ->
                CibValues.withOption(
                        CibValues.withOption(document, "balance-cpu", "80"),
                        "balance-memory",
                        "1"));
        pass(5);
        assertSays("balance --plan", "a: h1 memory 1 → 0 %");
    }
}
