package io.systole.simulated;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.status.OperationHistories;
import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.ReadResult;
import io.systole.control.assessment.why.PlacementExplainer;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.HostState;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.PendingChanges;
import io.systole.control.request.change.ChangePlan;
import io.systole.control.request.change.MigrateResource;
import io.systole.control.request.change.Progress;
import io.systole.control.request.change.Request;
import io.systole.control.text.format.WhyText;
import io.systole.control.text.preview.ChangePlanText;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.model.Task;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What follows a migration of `db` from n1, the DC, to n2.
class FailedMigrationTest {
    private static final NodeName N1 = new NodeName("n1");
    private static final NodeName N2 = new NodeName("n2");
    private static final NodeName N3 = new NodeName("n3");
    private static final String POST_COPY = "--postcopy --postcopy-after-precopy";
    private static final Request MIGRATE = new MigrateResource("db", N2);

    private static final String DOCUMENT =
            """
            <cib validate-with='pacemaker-3.9' crm_feature_set='3.19.0'><configuration><crm_config/>
            <nodes><node id='1' uname='n1'/><node id='2' uname='n2'/><node id='3' uname='n3'/></nodes>
            <resources>
              <primitive id='fence' class='stonith' type='fence_xvm'/>
              <primitive id='db' class='ocf' provider='heartbeat' type='VirtualDomain'>
                <instance_attributes id='p'><nvpair id='o' name='migrate_options' value='OPTIONS'/></instance_attributes>
                <meta_attributes id='m'><nvpair id='a' name='allow-migrate' value='true'/></meta_attributes>
                <operations><op id='mon' name='monitor' interval='10s'/></operations>
              </primitive>
              <primitive id='web' class='ocf' provider='heartbeat' type='VirtualDomain'/>
            </resources>
            <constraints>
              <rsc_location id='l1' rsc='db' node='n1' score='50'/><rsc_location id='l2' rsc='db' node='n2' score='20'/>
              <rsc_location id='l3' rsc='web' node='n3' score='50'/><rsc_order id='db-web' first='db' then='web'/>
            </constraints>
            <rsc_defaults><meta_attributes id='d'><nvpair id='s' name='resource-stickiness' value='100'/></meta_attributes></rsc_defaults>
            </configuration><status/></cib>
            """;

    private final Deque<Fault> departures = new ArrayDeque<>();
    private final Deque<Fault> arrivals = new ArrayDeque<>();
    private SimulatedCluster cluster = cluster("");

    // ---- The target lacks the XML.

    @Test
    void theSourceIsNotEmptyWhoeverHasPutItOnStandby() {
        drainToBlindTarget();

        assertInstanceOf(HostState.Blocked.class, view().host(N1));
    }

    @Test
    void theDoubtOutlastsAnElectionAndTheRebootOfTheSource() {
        drainToBlindTarget();

        cluster.reboot(N1);
        pass(300);
        cluster.membership().killController(N3);
        pass(60);

        assertEquals(1, view().uncertainVms("db").size());
        assertUntouchedOn(N2);
        cluster.resourceFaults().restoreDefinition("db", N2);
        cluster.cleanUp("db");
        pass(60);
        assertEquals(List.of(), view().uncertainVms("db"));
        assertUntouchedOn(N2);
    }

    /// The source is off, and keeps the record of its migration.
    @ParameterizedTest
    @ValueSource(strings = {"stop", "crash", "fence"})
    void aVmThatHasArrivedLongAgoIsStartedAgain(String event) {
        cluster.membership().shutDown(N1);
        pass(3600);
        assertUntouchedOn(N2);
        assertStartsAgainAfter(event);
    }

    @ParameterizedTest
    @ValueSource(strings = {"stop", "crash", "fence"})
    void soIsOneThatDiedOnArrival(String event) {
        arrivals.add(new Fault.Fails(Fault.Done.CRASHED));
        cluster.membership().shutDown(N1);
        pass(3600);
        assertTrue(arrivals.isEmpty());
        assertStartsAgainAfter(event);
    }

    private void assertStartsAgainAfter(String event) {
        NodeName host = cluster.running().host("db").orElseThrow();
        switch (event) {
            case "stop" -> setRole("Stopped");
            case "crash" -> cluster.resourceFaults().crash("db");
            default -> cluster.membership().fence(host, "reboot", _ -> {});
        }
        pass(120);
        cluster.membership().killController(cluster.coordinator().orElseThrow());
        pass(60);
        setRole("Started");
        pass(120);

        assertEquals(List.of(), view().uncertainVms("db"));
        assertEquals(1, cluster.running().hosts("db").size());
    }

    /// The host that joins has no history, so all hosts are probed. These probes replace the stops that followed the migration.
    @ParameterizedTest
    @ValueSource(strings = {"n1", "n3"})
    void aVmThatHasMigratedIsStartedAsAHostJoins(NodeName target) {
        for (NodeName host : List.of(N2, target)) {
            var request = new MigrateResource("db", host);
            assertInstanceOf(Progress.Done.class, carryOut(request));
        }
        setRole("Stopped");
        pass(60);
        cluster.membership().breakDown(N3);
        pass(120);
        arrivals.add(new Fault.Hangs());

        cluster.membership().repair(N3);
        while (!cluster.host(N3).isUp()) cluster.step();
        setRole("Started");
        for (int i = 0; i < 100 && !isBeingProbed(N2); i++) cluster.step();
        assertTrue(isBeingProbed(N2));
        // Any change aborts the transition, so the start is planned again after the probes.
        cluster.change(
                cluster.document(),
                ResourceSettings.with(cluster.document(), "web", "priority", "1"));
        pass(120);

        assertEquals(1, arrivals.size(), "migrate_from was run");
        assertEquals(1, cluster.running().hosts("db").size());
    }

    private boolean isBeingProbed(NodeName host) {
        return OperationHistories.of(cluster.document()).entries(host.value(), "db").stream()
                .anyMatch(it -> it.isProbe() && it.isPending());
    }

    // ---- Post-copy.

    @Test
    void aRefusedPostCopyMigrationLeavesTheGuestRunning() {
        cluster = cluster(POST_COPY);
        cluster.resourceFaults().removeDisk("db", N2);

        assertSays(migrate(), "db stays where it is");
        pass(120);
        assertUntouchedOn(N1);
    }

    @Test
    void aRestartAfterPostCopyIsAnnouncedAndReported() {
        assertEquals(List.of(), new ChangePlanText(ChangePlan.of(now(), MIGRATE)).notes(MIGRATE));
        cluster = cluster(POST_COPY);
        assertSays(
                new ChangePlanText(ChangePlan.of(now(), MIGRATE)).notes(MIGRATE).toString(),
                "may have to be restarted");
        departures.add(new Fault.Fails(Fault.Done.NOTHING));

        assertSays(migrate(), "db was restarted");
        pass(120);
        assertEquals(1, stops("db"));
    }

    // ---- Why.

    @Test
    void theCauseOutlastsTheBackoffButIsNoLongerTheReasonForStaying() {
        cluster.resourceFaults().removeDisk("db", N2);
        migrate();
        assertSays(why(), "because the migration of db to n2 has failed once");
        assertSays(why(), "Cannot access storage file");

        pass(600);

        assertFalse(why().contains("has failed once"), this::why);
        cluster.resourceFaults().restoreDisk("db", N2);
        pass(120);
        assertSays(
                whyNot(), "failed migration to n2 no longer applies (Cannot access storage file");
    }

    @Test
    void aLaterFailureDoesNotInheritTheCause() {
        cluster.resourceFaults().removeDisk("db", N2);
        migrate();
        pass(600);
        cluster.resourceFaults().restoreDisk("db", N2);
        departures.add(new Fault.Fails(Fault.Done.NOTHING));
        migrate();
        pass(600);

        assertSays(whyNot(), "no longer applies (see `systole history db`)");
    }

    @Test
    void eachTargetKeepsItsCause() {
        cluster.facts().freeze(N2);
        cluster.resourceFaults().removeDisk("db", N2);
        for (int i = 0; i < 9; i++) departures.add(new Fault.Fails(Fault.Done.NOTHING));
        cluster.change(cluster.document(), Drain.begin(cluster.document(), N1, cluster.now()));
        for (int i = 0; i < 120 && !why().contains("db to n3 has failed"); i++) pass(1);

        assertSays(why(), "db to n3 has failed");
        assertSays(why(), "Cannot access storage file");
    }

    // ---- The cluster.

    private SimulatedCluster cluster(String options) {
        var read =
                (ReadResult.Read) CibReader.read(DOCUMENT.replace("OPTIONS", options), "cib.xml");
        var made =
                new SimulatedCluster(
                        read.cib().root(), SimulatedCluster.Setup.usual(1).with(this::fault));
        made.startDaemons();
        made.powerOn();
        made.runTo(made.now().plusSeconds(120));
        return made;
    }

    private Optional<Fault> fault(AgentCall call, NodeName host) {
        if (call.is(Task.MIGRATE_FROM)) return Optional.ofNullable(arrivals.poll());
        return call.is(Task.MIGRATE_TO) ? Optional.ofNullable(departures.poll()) : Optional.empty();
    }

    /// As `pcs node standby` does: without a note of what ran there. The target reports no facts, so only the histories count.
    private void drainToBlindTarget() {
        cluster.facts().freeze(N2);
        cluster.resourceFaults().removeDefinition("db", N2);
        var drained = Drain.begin(cluster.document(), N1, cluster.now());
        cluster.change(cluster.document(), withoutNotes(drained));
        pass(120);
    }

    private static Element withoutNotes(Element element) {
        return element.withChildren(
                element.children().stream()
                        .filter(it -> !it.attribute("name", "").startsWith("systole-"))
                        .map(FailedMigrationTest::withoutNotes)
                        .toList());
    }

    /// @return the last line of the command
    private String migrate() {
        return assertInstanceOf(Progress.Blocked.class, carryOut(MIGRATE)).toString();
    }

    private Progress carryOut(Request request) {
        cluster.change(cluster.document(), request.in(now()));
        for (int i = 0; i < 300 && request.progress(view()) instanceof Progress.UnderWay; i++) {
            pass(1);
            PendingChanges.due(view()).ifPresent(it -> cluster.change(cluster.document(), it));
        }
        return request.progress(view());
    }

    private void setRole(String role) {
        cluster.change(
                cluster.document(),
                ResourceSettings.with(cluster.document(), "db", "target-role", role));
    }

    private void assertUntouchedOn(NodeName host) {
        assertEquals(List.of(host), cluster.running().hosts("db"));
        assertEquals(List.of(0, 0), List.of(stops("db"), stops("web")));
    }

    private static void assertSays(String text, String part) {
        assertTrue(text.contains(part), text);
    }

    private int stops(String vm) {
        return cluster.running().counters(vm, cluster.now()).stops();
    }

    private String whyNot() {
        return WhyText.render(PlacementExplainer.whyNot(now(), "db", N2)).replaceAll("\\s+", " ");
    }

    private String why() {
        return WhyText.render(PlacementExplainer.why(now(), "db")).replaceAll("\\s+", " ");
    }

    private void pass(int seconds) {
        cluster.runTo(cluster.now().plusSeconds(seconds));
    }

    private ClusterView view() {
        return ClusterView.of(now());
    }

    private Snapshot now() {
        return new Snapshot(cluster.document(), cluster.now(), _ -> Policy.CONTINUITY);
    }
}
