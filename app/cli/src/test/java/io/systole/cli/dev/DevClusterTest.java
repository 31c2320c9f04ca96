package io.systole.cli.dev;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.xml.XmlTreeReader;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.MigrationRule;
import io.systole.control.cluster.view.HostState;
import io.systole.control.request.execution.OperatedCluster;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.simulated.Fault;
import io.systole.simulated.Fault.Done;
import io.systole.simulated.ResourceCounters;
import java.io.StringReader;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The founding scenario, with all that can go wrong on the way.
@Tag("ci")
class DevClusterTest {
    private static final NodeName XEN1 = new NodeName("xen1");
    private static final NodeName XEN2 = new NodeName("xen2");

    private final DevCluster dev = new DevCluster(Documents.read(Example.FOUNDING).root(), 1);

    DevClusterTest() {
        settle();
    }

    private void settle() {
        Instant latest = dev.now().plus(Duration.ofHours(6));
        do dev.step();
        while (!dev.isIdle() && dev.now().isBefore(latest));
        assertTrue(dev.isIdle(), "the cluster comes to rest");
    }

    private void drain(NodeName host) {
        dev.change(document -> Drain.begin(document, host, dev.now()));
    }

    private Optional<NodeName> host(String machine) {
        return dev.cluster().running().host(machine);
    }

    private ResourceCounters measured(String machine) {
        return dev.cluster().running().counters(machine, dev.now());
    }

    private int stops() {
        return measured("domU1").stops() + measured("domU2").stops();
    }

    private void failMigration(String machine, NodeName target, Done done) {
        dev.faults().add(machine, Task.MIGRATE_TO, Optional.of(target), new Fault.Fails(done));
    }

    private void assertDrained(NodeName host) {
        settle();
        assertInstanceOf(HostState.Empty.class, dev.view().host(host));
        assertEquals(0, stops());
    }

    @Test
    void theMachinesAreStartedWhereTheyBelong() {
        assertEquals(Optional.of(XEN1), host("domU1"));
        assertEquals(Optional.of(XEN2), host("domU2"));
    }

    @Test
    void aHostHasTheConnectivityThatTheDocumentShowsAlsoAfterItsBoot() {
        var parsed =
                XmlTreeReader.parse(
                        new StringReader(
                                """
                                <cib validate-with="pacemaker-3.9"><configuration>
                                  <crm_config><cluster_property_set id="o"><nvpair id="f" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
                                  <nodes><node id="1" uname="xen1"/><node id="2" uname="xen2"/></nodes>
                                  <resources><primitive id="web" class="ocf" provider="heartbeat" type="Xen"/></resources>
                                  <constraints><rsc_location id="l" rsc="web"><rule id="r" score="-INFINITY">
                                    <expression id="e" attribute="pingd" operation="not_defined"/>
                                  </rule></rsc_location></constraints>
                                </configuration><status><node_state id="2" uname="xen2"><transient_attributes id="2">
                                  <instance_attributes id="a"><nvpair id="p" name="pingd" value="1"/></instance_attributes>
                                </transient_attributes></node_state></status></cib>
                                """),
                        "ping");
        var pinged = new DevCluster(((XmlTreeReader.Parsed.Tree) parsed).root(), 1);
        pinged.runTo(pinged.now().plusSeconds(60));
        assertEquals(Optional.of(XEN2), pinged.cluster().running().host("web"));

        pinged.cluster().membership().losePower(XEN2);
        pinged.cluster().membership().boot(XEN2);
        pinged.runTo(pinged.now().plusSeconds(120));

        assertEquals(Optional.of(XEN2), pinged.cluster().running().host("web"));
    }

    @Test
    void aDrainedHostIsLeftLiveAndGetsBackWhatRanThere() {
        drain(XEN2);
        assertDrained(XEN2);
        assertEquals(Optional.of(XEN1), host("domU2"));
        dev.change(document -> Drain.end(document, XEN2, dev.now()));
        settle();
        assertEquals(Optional.of(XEN2), host("domU2"));
        assertEquals(2, measured("domU2").migrations());
        assertEquals(0, stops());
    }

    @Test
    void nothingIsLeftInTheConfigurationAfterADrainAndItsEnd() {
        var before = dev.cluster().document().child("configuration").orElseThrow();
        drain(XEN2);
        settle();
        dev.change(document -> Drain.end(document, XEN2, dev.now()));
        settle();
        var after = dev.cluster().document().child("configuration").orElseThrow();
        assertEquals(
                before.child("constraints").orElseThrow().children().size(),
                after.child("constraints").orElseThrow().children().size());
        assertFalse(
                after.selfAndDescendants()
                        .anyMatch(it -> it.attribute("name", "").startsWith("systole-")));
    }

    @Test
    void aMachineRunsAtItsSourceWhileItMigrates() {
        drain(XEN2);
        dev.runTo(dev.now().plusSeconds(15));
        var call = dev.cluster().host(XEN2).calls().getFirst();
        assertEquals(Task.MIGRATE_TO, call.call().action());
        assertEquals(Optional.of(XEN2), host("domU2"));
        assertInstanceOf(HostState.Draining.class, dev.view().host(XEN2));
    }

    @Test
    void everyFirstMigrationMayFailAndTheHostIsEmptiedAllTheSame() {
        failMigration("domU2", XEN1, Done.NOTHING);
        drain(XEN2);
        assertDrained(XEN2);
    }

    @Test
    void aMachineThatCanMigrateNowhereStaysAndTheDrainIsBlocked() {
        for (int i = 0; i < 1_000; i++) failMigration("domU2", XEN1, Done.NOTHING);
        drain(XEN2);
        settle();
        assertEquals(Optional.of(XEN2), host("domU2"));
        assertInstanceOf(HostState.Blocked.class, dev.view().host(XEN2));
        assertEquals(0, stops());
    }

    @Test
    void aHostIsNotEmptyWhileAFailedMachineThatIsBlockedCountsAsRunningThere() {
        dev.change(document ->
                document.changingChild(
                        "configuration",
                        it ->
                                it.changingChild(
                                        "op_defaults",
                                        defaults ->
                                                defaults.adding(
                                                        Element.of(
                                                                        "meta_attributes",
                                                                        "id",
                                                                        "careful")
                                                                .adding(
                                                                        Element.pair(
                                                                                "block", "on-fail",
                                                                                "block"))))));
        settle();
        dev.cluster().resourceFaults().crash("domU1");
        settle();

        drain(XEN1);
        settle();

        var blocked = assertInstanceOf(HostState.Blocked.class, dev.view().host(XEN1));
        assertEquals(
                "clean up domU1; this also starts domU2: `systole cleanup domU1`",
                blocked.remaining().getFirst().remedy());
        dev.cluster().cleanUp("domU1");
        settle();
        assertInstanceOf(HostState.Empty.class, dev.view().host(XEN1));
    }

    @Test
    void aMigrationThatHangsIsGivenUpAndTriedAgain() {
        dev.faults().add("domU2", Task.MIGRATE_TO, Optional.empty(), new Fault.Hangs());
        drain(XEN2);
        assertDrained(XEN2);
    }

    @Test
    void aHalfDoneMigrationIsTidiedUpAndTriedAgain() {
        failMigration("domU2", XEN1, Done.COPY_LEFT);
        drain(XEN2);
        assertDrained(XEN2);
        assertEquals(0, measured("domU2").twice());
    }

    @Test
    void aMachineThatHasArrivedThoughItsMigrationReportsAFailureIsFound() {
        failMigration("domU2", XEN1, Done.EVERYTHING);
        drain(XEN2);
        assertDrained(XEN2);
        assertEquals(1, measured("domU2").migrations());
    }

    @Test
    void theCoordinatorMayDieInTheMiddleOfAMigration() {
        drain(XEN2);
        dev.runTo(dev.now().plusSeconds(10));
        dev.cluster().membership().killController(dev.cluster().coordinator().orElseThrow());
        assertDrained(XEN2);
    }

    @Test
    void theMachinesOfADeadHostStartElsewhereAfterItsFencing() {
        dev.cluster().membership().breakDown(XEN2);
        settle();
        assertEquals(Optional.of(XEN1), host("domU2"));
        assertEquals(1, measured("domU2").crashes());
        assertEquals(0, stops());
        assertEquals(0, measured("domU2").twice());
        var reported = dev.eventsAfter(0).stream().map(OperatedCluster.Event::sentence).toList();
        int lost = reported.indexOf("xen2 is lost.");
        int fenced = reported.indexOf("xen2 has been fenced.");
        int started = reported.indexOf("domU2 is started on xen1.");
        assertTrue(0 <= lost && lost < fenced && fenced < started, reported.toString());
    }

    @Test
    void aMigrationWhoseTargetDiesLeavesTheMachineWhereItWas() {
        drain(XEN1);
        dev.runTo(dev.now().plusSeconds(10));
        dev.cluster().membership().breakDown(XEN2);
        settle();
        assertEquals(Optional.of(XEN1), host("domU1"));
        assertEquals(Duration.ZERO, measured("domU1").interruption());
    }

    @Test
    void aMonitorNoticesADeadMachineAndItIsStartedAgain() {
        assertTrue(dev.cluster().resourceFaults().crash("domU1").orElseThrow().isNoticed());
        assertFalse(dev.isIdle());
        settle();
        assertEquals(Optional.of(XEN1), host("domU1"));
        assertEquals(0, measured("domU1").stops(), "what is dead can't be stopped");
    }

    @Test
    void aHostThatMustBeFencedForAFailedStopIsLeftByTheOthersFirst() {
        dev.change(document -> MigrationRule.begin(document, "domU2", XEN1, dev.now()));
        settle();
        dev.faults().add("domU2", Task.STOP, Optional.empty(), new Fault.Fails(Done.NOTHING));
        dev.cluster().resourceFaults().misreport("domU2");
        settle();
        assertEquals(0, measured("domU1").crashes());
        assertEquals(0, measured("domU1").stops());
        assertEquals(0, measured("domU2").twice());
        assertTrue(host("domU2").isPresent());
    }

    @Test
    void theSameSeedMakesTheSameStory() {
        assertEquals(story(1), story(1));
        assertFalse(story(1).equals(story(2)), "another seed, another story");
    }

    private static List<OperatedCluster.Event> story(long seed) {
        var dev = new DevCluster(Documents.read(Example.FOUNDING).root(), seed);
        var story = new MaintenanceDemo(dev);
        while (story.ending().isEmpty()) {
            dev.step();
            story.advance();
        }
        return dev.eventsAfter(0);
    }

    @Test
    void aMigrationUnderWayIsNotItsOwnReason() {
        drain(XEN2);
        dev.runTo(dev.now().plusSeconds(5));
        String why = dev.why("domU2");
        assertTrue(why.endsWith("because xen2 is drained\n"), why);
    }
}
