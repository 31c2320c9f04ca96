package io.systole.simulated;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.status.HostFact;
import io.systole.cib.status.OperationHistories;
import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.ReadResult;
import io.systole.control.cluster.edit.PublishedFacts;
import io.systole.control.past.history.CibUpdate;
import io.systole.control.past.history.ClusterHistory;
import io.systole.control.past.history.HistoryBuilder;
import io.systole.control.past.history.JournalEntry;
import io.systole.control.past.trace.Downtime;
import io.systole.model.NodeName;
import io.systole.model.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// `db` runs on n2, with monitors every five and every seven minutes. Its hypervisor reports it as absent.
class CrashCheckTest {
    private static final NodeName HOME = new NodeName("n2");
    private static final String DOCUMENT =
            """
            <cib validate-with='pacemaker-3.9' crm_feature_set='3.19.0'><configuration><crm_config/>
              <nodes><node id='1' uname='n1'/><node id='2' uname='n2'/></nodes>
              <resources>
                <primitive id='fence' class='stonith' type='fence_xvm'/>
                <primitive id='db' class='ocf' provider='heartbeat' type='VirtualDomain'><operations>
                  <op id='deep' name='monitor' interval='7min'/><op id='usual' name='monitor' interval='5min'/>
                </operations></primitive>
              </resources>
              <constraints><rsc_location id='home' rsc='db' node='n2' score='9'/></constraints>
            </configuration><status/></cib>
            """;

    private final List<AgentCall> calls = new ArrayList<>();
    private final HistoryBuilder history = new HistoryBuilder();
    private final SimulatedCluster cluster =
            new SimulatedCluster(
                    ((ReadResult.Read) CibReader.read(DOCUMENT, "cib.xml")).cib().root(),
                    SimulatedCluster.Setup.usual(1)
                            .with((call, _) -> {
                                calls.add(call);
                                return Optional.empty();
                            }));

    CrashCheckTest() {
        cluster.powerOn();
        pass(60);
        calls.clear();
        record();
        cluster.watch(_ -> record());
    }

    private void record() {
        history.accept(
                new JournalEntry(
                        cluster.now(), new CibUpdate(cluster.document(), Optional.empty())));
    }

    @Test
    void oneMonitorConfirmsTheCrashWhichCountsOnce() {
        cluster.facts().start(Duration.ofSeconds(1));
        Instant death = cluster.now();
        cluster.resourceFaults().crash("db");
        pass(3600);

        assertEquals(List.of("monitor", "stop", "start", "monitor", "monitor"), actions());
        assertEquals(List.of("1"), failCounts());
        assertEquals("", PublishedFacts.of(cluster.document(), HOME));
        ClusterHistory past = history.history();
        assertEquals(List.of(), past.alarms());
        List<Downtime> downtimes = past.timeline().downtimes();
        assertEquals(
                List.of(Downtime.Cause.CRASHED), downtimes.stream().map(Downtime::cause).toList());
        assertTrue(downtimes.getFirst().from().isBefore(death.plusSeconds(3)), downtimes::toString);
    }

    @Test
    void aHypervisorThatKeepsContradictingTheMonitorStopsNothingAndCausesNoLoop() {
        for (int i = 0; i < 20; i++) reportAbsent();
        assertEquals(List.of("monitor"), actions());
        assertEquals(List.of(), failCounts());
    }

    @Test
    void aLaterFalseAlarmOfTheSameMonitorIsRepeatedAsUsual() {
        reportAbsent();
        cluster.resourceFaults().falseAlarm("db");
        pass(400);
        assertTrue(calls.stream().allMatch(it -> it.is(Task.MONITOR)), calls::toString);
        assertEquals(1, history.history().alarms().size());
    }

    /// The earlier crash keeps the false alarm from being cleared, so its failure stays in the history.
    @Test
    void anEarlierFalseAlarmNeitherPreventsTheCheckNorIsDiscountedAgain() {
        cluster.resourceFaults().crash("db");
        pass(400);
        cluster.resourceFaults().falseAlarm("db");
        pass(3600);
        calls.clear();
        List<String> before = failCounts();

        for (int i = 0; i < 20; i++) reportAbsent();
        assertEquals(List.of("monitor"), actions());
        assertEquals(before, failCounts());
    }

    private void reportAbsent() {
        String mark = OperationHistories.of(cluster.document()).mark("db");
        cluster.report(
                HOME,
                HostFact.ATTRIBUTE,
                HostFact.format(
                        List.of(new HostFact.Domain("db", HostFact.DomainState.ABSENT, mark))));
        pass(5);
    }

    private List<String> actions() {
        return calls.stream().map(it -> it.action().toString()).toList();
    }

    private List<String> failCounts() {
        return cluster.document()
                .selfAndDescendants()
                .filter(it -> it.attribute("name", "").startsWith("fail-count-"))
                .map(it -> it.attribute("value", ""))
                .toList();
    }

    private void pass(int seconds) {
        cluster.runTo(cluster.now().plusSeconds(seconds));
    }
}
