package io.systole.simulated;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.status.HostFact;
import io.systole.cib.status.HostFact.DomainState;
import io.systole.cib.status.OperationHistories;
import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.ReadResult;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.PublishedFacts;
import io.systole.control.guest.facts.DomainStateFinder;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.model.Task;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// When the hosts report the states of their domains, and for how long a report counts. `db` runs on n1.
class DomainStatesTest {
    private static final NodeName N1 = new NodeName("n1");
    private static final NodeName N2 = new NodeName("n2");
    private static final String DOCUMENT =
            """
            <cib validate-with='pacemaker-3.9' crm_feature_set='3.19.0'><configuration><crm_config/>
            <nodes><node id='1' uname='n1'/><node id='2' uname='n2'/></nodes>
            <resources>
              <primitive id='fence' class='stonith' type='fence_xvm'/>
              <primitive id='db' class='ocf' provider='heartbeat' type='VirtualDomain'>
                <meta_attributes id='m'><nvpair id='a' name='allow-migrate' value='true'/></meta_attributes>
                <operations><op id='mon' name='monitor' interval='10s'/></operations>
              </primitive>
            </resources>
            <constraints><rsc_location id='home' rsc='db' node='n1' score='50'/></constraints>
            </configuration><status/></cib>
            """;

    /// The faults of the next migrations.
    private final Deque<Fault> faults = new ArrayDeque<>();

    private final SimulatedCluster cluster =
            new SimulatedCluster(
                    ((ReadResult.Read) CibReader.read(DOCUMENT, "cib.xml")).cib().root(),
                    SimulatedCluster.Setup.usual(1)
                            .with(this::fault)
                            .with(SchedulerCall.live(Policy.CONTINUITY)));

    /// All states that were ever published, such as `n1 RUNNING`.
    private final Set<String> published = new TreeSet<>();

    private final DomainStateFinder finder = new DomainStateFinder(N1);

    @BeforeEach
    void start() {
        cluster.facts().start(Duration.ZERO);
        cluster.watch(cib -> {
            for (NodeName host : List.of(N1, N2))
                for (HostFact fact : HostFact.parse(PublishedFacts.of(cib, host)))
                    if (fact instanceof HostFact.Domain it) published.add(host + " " + it.state());
        });
        cluster.powerOn();
        pass(60);
    }

    @Test
    void nothingIsReportedAboutAMigrationThatWorksOrLeavesNothing() {
        faults.add(new Fault.Fails(Fault.Done.NOTHING));
        drain();
        pass(600);
        assertEquals(List.of(N2), cluster.running().hosts("db"));
        assertEquals(Set.of(), published);
    }

    @Test
    void aPausedCopyIsReportedUntilItIsGone() {
        faults.add(new Fault.Fails(Fault.Done.COPY_LEFT));
        drain();
        pass(600);
        assertEquals(Set.of("n1 RUNNING", "n2 INCOMPLETE"), published);
        for (NodeName host : List.of(N1, N2))
            assertEquals("", PublishedFacts.of(cluster.document(), host));
        assertEquals(0, cluster.running().counters("db", cluster.now()).outages());
    }

    @Test
    void theReportOfAHungDaemonDoesNotStopTheGuestThatArrivesLater() {
        faults.add(new Fault.Fails(Fault.Done.COPY_LEFT));
        drain();
        for (int i = 0; i < 60 && !published.contains("n2 INCOMPLETE"); i++) pass(1);
        cluster.facts().freeze(N2);
        pass(600);
        cluster.cleanUp("db");
        pass(600);
        assertTrue(PublishedFacts.of(cluster.document(), N2).startsWith("db domain incomplete"));
        assertEquals(List.of(N2), cluster.running().hosts("db"));
        assertEquals(0, cluster.running().counters("db", cluster.now()).outages());
    }

    @Test
    void aGuestThatIsOnlyPausedIsNotReported() {
        look(cluster.document(), Map.of("db", DomainState.PAUSED));
        assertEquals(List.of(), finder.reports());
    }

    @Test
    void anUnknownStateWithdrawsTheReport() {
        look(cluster.document(), Map.of("db", DomainState.ABSENT));
        assertEquals(1, finder.reports().size());
        look(cluster.document(), Map.of());
        assertEquals(List.of(), finder.reports());
    }

    @Test
    void aListingThatAnOperationHasOvertakenIsNotReported() {
        Element before = cluster.document();
        look(before, Map.of("db", DomainState.ABSENT));
        HostFact.Domain report = finder.reports().getFirst();
        assertTrue(report.isCurrent(OperationHistories.of(before)));
        cluster.cleanUp("db", N2);
        pass(60);
        assertFalse(report.isCurrent(OperationHistories.of(cluster.document())));
        finder.forget();
        look(before, Map.of("db", DomainState.ABSENT));
        assertEquals(List.of(), finder.reports());
    }

    private void look(Element before, Map<String, DomainState> states) {
        finder.update(before, cluster.document(), states);
    }

    private Optional<Fault> fault(AgentCall call, NodeName host) {
        return Optional.ofNullable(call.is(Task.MIGRATE_TO) ? faults.poll() : null);
    }

    private void drain() {
        cluster.change(cluster.document(), Drain.begin(cluster.document(), N1, cluster.now()));
    }

    private void pass(int seconds) {
        cluster.runTo(cluster.now().plusSeconds(seconds));
    }
}
