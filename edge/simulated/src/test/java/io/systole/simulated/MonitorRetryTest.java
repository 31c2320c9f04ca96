package io.systole.simulated;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.ReadResult;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.view.ClusterView;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.model.Task;
import io.systole.scheduler.Scheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `db` runs on n2, and `web`, which depends on it, on n3. The DC is n1.
class MonitorRetryTest {

    private static final NodeName HOME = new NodeName("n2");
    private static final String MONITOR =
            "<op id='m' name='monitor' interval='10s' timeout='30s'/>";

    private final List<AgentCall> calls = new ArrayList<>();

    private SimulatedCluster cluster(String meta, String value) {
        return cluster("VirtualDomain", MONITOR, meta, value);
    }

    private SimulatedCluster cluster(String agent, String operations, String meta, String value) {
        String xml =
                """
                <cib validate-with='pacemaker-3.9' crm_feature_set='3.19.0'><configuration><crm_config/>
                  <nodes><node id='1' uname='n1'/><node id='2' uname='n2'/><node id='3' uname='n3'/></nodes>
                  <resources>
                    <primitive id='fence' class='stonith' type='fence_xvm'/>
                    <primitive id='db' class='ocf' provider='heartbeat' type='%s'><operations>%s</operations>
                      <meta_attributes id='meta'><nvpair id='pair' name='%s' value='%s'/></meta_attributes></primitive>
                    <primitive id='web' class='ocf' provider='heartbeat' type='VirtualDomain'/>
                  </resources>
                  <constraints><rsc_order id='order' first='db' then='web'/>
                    <rsc_location id='db-home' rsc='db' node='n2' score='9'/><rsc_location id='web-home' rsc='web' node='n3' score='9'/></constraints>
                  <rsc_defaults><meta_attributes id='all'><nvpair id='live' name='allow-migrate' value='true'/></meta_attributes></rsc_defaults>
                </configuration><status/></cib>\
                """
                        .formatted(agent, operations, meta, value);
        var cluster =
                new SimulatedCluster(
                        ((ReadResult.Read) CibReader.read(xml, "cib.xml")).cib().root(),
                        SimulatedCluster.Setup.usual(1)
                                .with((call, _) -> {
                                    calls.add(call);
                                    return Optional.empty();
                                }));
        cluster.powerOn();
        pass(cluster, 60);
        calls.clear();
        return cluster;
    }

    private static void pass(SimulatedCluster cluster, int seconds) {
        cluster.runTo(cluster.now().plusSeconds(seconds));
    }

    private List<String> started() {
        return calls.stream()
                .filter(it -> it.is(Task.START) && !it.resource().equals("fence"))
                .map(AgentCall::resource)
                .toList();
    }

    private static void falseAlarms(SimulatedCluster cluster, int count, int secondsApart) {
        for (int i = 0; i < count; i++) {
            cluster.resourceFaults().falseAlarm("db");
            pass(cluster, secondsApart);
        }
    }

    @Test
    void aFalseAlarmLeavesNothingForEitherPolicyToDo() {
        var cluster = cluster("migration-threshold", "1");
        falseAlarms(cluster, 1, 60);
        assertTrue(!calls.isEmpty() && calls.stream().allMatch(AgentCall::recurs), calls::toString);
        for (Policy policy : Policy.values())
            assertFalse(
                    Scheduler.schedule(
                                    CibReader.fromTree(cluster.document()), cluster.now(), policy)
                            .graph()
                            .hasWork());
    }

    @Test
    void aDeadVmIsRecoveredSecondsLaterAndCountsOnceAlsoAfterAFalseAlarm() {
        var cluster = cluster("migration-threshold", "2");
        falseAlarms(cluster, 1, 60);
        cluster.resourceFaults().crash("db");
        pass(cluster, 19);
        assertEquals(List.of(HOME), cluster.running().hosts("db"));
    }

    @Test
    void aFalseAlarmNeitherAddsToRealFailuresNorErasesThem() {
        var cluster = cluster("migration-threshold", "2");
        cluster.resourceFaults().crash("db");
        pass(cluster, 60);
        falseAlarms(cluster, 2, 100);
        assertEquals(List.of(HOME), cluster.running().hosts("db"));
        assertFalse(
                Scheduler.schedule(
                                CibReader.fromTree(cluster.document()),
                                cluster.now(),
                                Policy.PACEMAKER)
                        .graph()
                        .hasWork());
        cluster.resourceFaults().crash("db");
        pass(cluster, 60);
        assertNotEquals(HOME, cluster.running().host("db").orElseThrow());
        assertTrue(
                ClusterView.of(cluster.document(), cluster.now(), Policy.CONTINUITY).isSettled());
        assertFalse(ActiveOnHost.on(cluster.document(), HOME).contains("db"));
    }

    @Test
    void theThirdQuestionMayStillSaveTheVm() {
        var cluster = cluster("priority", "0");
        cluster.resourceFaults().hangMonitor("db", 3);
        pass(cluster, 300);
        assertEquals(List.of(), started());
    }

    @Test
    void threeUnansweredQuestionsAreAFailureWhoeverIsTheDc() {
        var cluster = cluster("priority", "0");
        cluster.resourceFaults().hangMonitor("db", 99);
        pass(cluster, 72);
        cluster.membership().killController(new NodeName("n1"));
        while (calls.stream().noneMatch(it -> it.is(Task.STOP)) && calls.size() < 99)
            cluster.step();
        assertEquals(3, calls.stream().filter(AgentCall::recurs).count());
    }

    @Test
    void theFourthAlarmInARowIsAFailure() {
        var cluster = cluster("priority", "0");
        falseAlarms(cluster, 3, 120);
        assertEquals(List.of(), started());
        falseAlarms(cluster, 1, 120);
        assertEquals(List.of("db", "web"), started());
    }

    @Test
    void rareAlarmsNeverAddUp() {
        falseAlarms(cluster("priority", "0"), 9, 700);
        assertEquals(List.of(), started());
    }

    @Test
    void eachMonitorIsAskedAtItsOwnDepth() {
        String deep =
                "<op id='d' name='monitor' interval='60s'><instance_attributes id='i'><nvpair id='l' name='OCF_CHECK_LEVEL' value='10'/></instance_attributes></op>";
        var cluster = cluster("VirtualDomain", MONITOR + deep, "priority", "0");
        cluster.resourceFaults().makeUnhealthy("db");
        pass(cluster, 100);
        assertEquals(
                List.of(0, 10),
                calls.stream()
                        .takeWhile(AgentCall::recurs)
                        .map(AgentCall::level)
                        .sorted()
                        .toList());
        assertEquals(List.of("db", "web"), started());
    }

    @Test
    void withoutRetriesTheFirstFailureCounts() {
        falseAlarms(cluster("monitor-retries", "0"), 1, 60);
        assertEquals(List.of("db", "web"), started());
    }

    @Test
    void aServiceGetsASecondOpinionOnlyByChoice() {
        falseAlarms(cluster("Dummy", MONITOR, "monitor-retries", "1"), 1, 60);
        assertEquals(List.of(), started());
        falseAlarms(cluster("Dummy", MONITOR, "priority", "0"), 1, 60);
        assertEquals(List.of("db", "web"), started());
    }

    @Test
    void anUnmanagedVmIsAskedForToo() {
        var cluster = cluster("priority", "0");
        cluster.change(
                cluster.document(), ResourceSettings.managed(cluster.document(), "db", false));
        falseAlarms(cluster, 1, 15);
        assertTrue(!calls.isEmpty() && calls.stream().allMatch(AgentCall::recurs), calls::toString);
    }

    @Test
    void onFailFenceIsNotDelayed() {
        var cluster =
                cluster(
                        "VirtualDomain",
                        MONITOR.replace("/>", " on-fail='fence'/>"),
                        "priority",
                        "0");
        falseAlarms(cluster, 1, 17);
        assertEquals(HOME, cluster.reports().fencings().getFirst().host());
    }

    @Test
    void noMigrationComesBetweenTheQuestionAndTheRecovery() {
        var cluster = cluster("priority", "0");
        cluster.resourceFaults().hangMonitor("db", 2);
        pass(cluster, 20);
        cluster.resourceFaults().crash("db");
        cluster.change(
                cluster.document(),
                Drain.begin(cluster.document(), new NodeName("n3"), cluster.now()));
        pass(cluster, 35);
        assertEquals(List.of("db", "web"), started());
    }

    private static String deepMonitor(String timing) {
        return "<op id='deep' name='monitor' interval='1h' %s><instance_attributes id='i'><nvpair id='l' name='OCF_CHECK_LEVEL' value='10'/></instance_attributes></op>"
                .formatted(timing);
    }

    @ParameterizedTest
    @ValueSource(strings = {"start-delay='30s'", "interval-origin='2020-01-01 00:00:40Z'"})
    void aDelayedMonitorIsLeftAloneWhenAnotherRaisesAnAlarm(String timing) {
        var cluster = cluster("VirtualDomain", MONITOR + deepMonitor(timing), "priority", "1");
        pass(cluster, 3700);
        calls.clear();
        falseAlarms(cluster, 1, 900);
        assertEquals(List.of(), started());
        assertEquals(List.of(), calls.stream().filter(it -> it.level() > 0).toList());
    }

    @Test
    void aMonitorThatRaisedAFalseAlarmReturnsToItsOrigin() {
        var cluster =
                cluster(
                        "VirtualDomain",
                        deepMonitor("interval-origin='2020-01-01 00:00:40Z'"),
                        "priority",
                        "1");
        pass(cluster, 3700);
        cluster.resourceFaults().falseAlarm("db");
        calls.clear();
        pass(cluster, 5 * 3600);
        assertEquals(List.of(), started());
        var monitor =
                cluster.document()
                        .selfAndDescendants()
                        .filter(it -> it.id().equals("db_monitor_3600000"))
                        .findFirst()
                        .orElseThrow();
        long second = Long.parseLong(monitor.attribute("last-rc-change", "")) % 3600;
        assertTrue(Math.abs(second - 40) <= 1, "at second " + second);
    }

    @Test
    void aMonitorWhoseFailureWouldResetTheHostIsNotRepeated() {
        var cluster =
                cluster("VirtualDomain", MONITOR + deepMonitor("on-fail='fence'"), "priority", "1");
        cluster.change(
                cluster.document(),
                CibValues.withOption(cluster.document(), "have-watchdog", "true"));
        falseAlarms(cluster, 1, 900);
        assertEquals(List.of(), started());
        assertEquals(List.of(), calls.stream().filter(it -> it.level() > 0).toList());
    }
}
