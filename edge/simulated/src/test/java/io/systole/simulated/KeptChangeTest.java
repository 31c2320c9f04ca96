package io.systole.simulated;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.ReadResult;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.model.Task;
import io.systole.scheduler.LiveScheduler;
import io.systole.scheduler.Scheduler;
import io.systole.scheduler.placement.observe.PrimitiveState;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// `db` has `on-change=keep`, and `web` depends on it.
@Tag("ci")
class KeptChangeTest {
    private static final String XML =
"""
<cib validate-with='pacemaker-3.9' crm_feature_set='3.19.0'><configuration><crm_config/>
<nodes><node id='1' uname='n1'/><node id='2' uname='n2'/><node id='3' uname='n3'/></nodes>
<resources>
<primitive id='fence' class='stonith' type='fence_xvm'/>
<primitive id='db' class='ocf' provider='heartbeat' type='VirtualDomain'>
<operations><op id='m' name='monitor' interval='10s'/></operations></primitive>
<primitive id='web' class='ocf' provider='heartbeat' type='VirtualDomain'/>
</resources>
<constraints><rsc_order id='order' first='db' then='web'/></constraints>
<rsc_defaults><meta_attributes id='all'><nvpair id='live' name='allow-migrate' value='true'/>
<nvpair id='sticky' name='resource-stickiness' value='100'/><nvpair id='keep' name='on-change' value='keep'/></meta_attributes></rsc_defaults>
</configuration><status/></cib>
""";

    /// What happens before a change, or at the same time.
    enum Event {
        NOTHING,
        MIGRATION,
        FAILED_MIGRATION,
        FALSE_ALARM,
        RECOVERY,
        HARMLESS_CHANGE,
        OTHER_GUEST,
        CLEAN_UP,
        NEW_CONTROLLER
    }

    private final SimulatedCluster cluster =
            new SimulatedCluster(
                    ((ReadResult.Read) CibReader.read(XML, "cib.xml")).cib().root(),
                    SimulatedCluster.Setup.usual(1).with((call, _) -> fault(call)));
    private boolean migrationFails;
    private int changes;

    @BeforeEach
    void start() {
        cluster.powerOn();
        pass(60);
    }

    private Optional<Fault> fault(AgentCall call) {
        if (!migrationFails || !call.is(Task.MIGRATE_TO) || !call.resource().equals("db"))
            return Optional.empty();
        migrationFails = false;
        return Optional.of(new Fault.Fails(Fault.Done.NOTHING));
    }

    private void pass(int seconds) {
        cluster.runTo(cluster.now().plusSeconds(seconds));
    }

    private void begin(Event event) {
        var document = cluster.document();
        NodeName host = cluster.running().host("db").orElseThrow();
        switch (event) {
            case NOTHING -> {}
            case MIGRATION, FAILED_MIGRATION -> {
                migrationFails = event == Event.FAILED_MIGRATION;
                var changed = document;
                for (SimulatedHost other : cluster.hosts())
                    changed = Drain.endWithoutReturn(changed, other.name());
                cluster.change(document, Drain.begin(changed, host, cluster.now()));
            }
            case FALSE_ALARM -> cluster.resourceFaults().falseAlarm("db");
            case RECOVERY -> cluster.resourceFaults().crash("db");
            case HARMLESS_CHANGE, OTHER_GUEST ->
                    cluster.change(
                            document,
                            ResourceSettings.withParameter(
                                    document,
                                    "db",
                                    event == Event.OTHER_GUEST ? "config" : "migration_speed",
                                    Integer.toString(++changes)));
            case CLEAN_UP -> cluster.cleanUp("db");
            case NEW_CONTROLLER -> cluster.membership().killController(host);
        }
    }

    private ResourceCounters counted(String resource) {
        return cluster.running().counters(resource, cluster.now());
    }

    private void play(Event event) {
        play(Event.NOTHING, 0, event);
    }

    private void play(Event first, int secondsLater, Event event) {
        String what = "%s, after %d s %s".formatted(first, secondsLater, event);
        int starts =
                counted("db").starts()
                        + (event == Event.OTHER_GUEST || event == Event.RECOVERY ? 1 : 0);
        begin(first);
        if (secondsLater > 0) pass(secondsLater);
        begin(event);
        pass(900);
        assertEquals(0, counted("db").twice(), what);
        assertEquals(starts, counted("db").starts(), what);
        assertEquals(starts, counted("web").starts(), what);
        for (Policy policy : Policy.values())
            assertFalse(
                    LiveScheduler.decide(
                                    CibReader.fromTree(cluster.document()),
                                    cluster.now(),
                                    policy,
                                    1,
                                    "3.19.0")
                            .graph()
                            .hasWork(),
                    what + ": " + policy);
    }

    private boolean isReportedAsKept() {
        return Scheduler.observe(
                        CibReader.fromTree(cluster.document()), cluster.now(), Policy.CONTINUITY)
                .primitives()
                .stream()
                .anyMatch(PrimitiveState::keptAfterChange);
    }

    @ParameterizedTest
    @EnumSource
    void onlyAnotherGuestIsStartedWhateverCameBefore(Event before) {
        for (Event change :
                List.of(
                        Event.HARMLESS_CHANGE,
                        Event.OTHER_GUEST,
                        Event.OTHER_GUEST,
                        Event.HARMLESS_CHANGE,
                        Event.HARMLESS_CHANGE,
                        Event.RECOVERY)) {
            play(before);
            play(change);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"MIGRATION", "FAILED_MIGRATION", "FALSE_ALARM", "HARMLESS_CHANGE"})
    void onlyAnotherGuestIsStartedWhateverContinues(Event meanwhile) {
        for (int seconds = 0; seconds < 45; seconds += seconds < 14 ? 2 : 6) {
            play(meanwhile, seconds, Event.HARMLESS_CHANGE);
            play(meanwhile, seconds, Event.OTHER_GUEST);
        }
    }

    @Test
    void theChangeIsReportedUntilTheNextStart() {
        for (Event event :
                List.of(
                        Event.HARMLESS_CHANGE,
                        Event.MIGRATION,
                        Event.FAILED_MIGRATION,
                        Event.FALSE_ALARM,
                        Event.MIGRATION,
                        Event.HARMLESS_CHANGE)) {
            play(event);
            assertTrue(isReportedAsKept(), event.name());
        }
        for (Event event : List.of(Event.RECOVERY, Event.MIGRATION, Event.CLEAN_UP)) {
            play(event);
            assertFalse(isReportedAsKept(), event.name());
        }
    }

    @Test
    void withoutTheOptionACleanUpLetsTheHostForgetTheFormerGuest() {
        cluster.change(
                cluster.document(),
                ResourceSettings.with(cluster.document(), "db", "on-change", "restart"));
        play(Event.CLEAN_UP);
        begin(Event.OTHER_GUEST);
        pass(60);
        assertEquals(1, counted("db").twice());
    }

    private void set(String parameter, String value) {
        cluster.change(
                cluster.document(),
                ResourceSettings.withParameter(cluster.document(), "db", parameter, value));
    }

    @ParameterizedTest
    @EnumSource(
            names = {"NOTHING", "MIGRATION", "FAILED_MIGRATION", "FALSE_ALARM", "HARMLESS_CHANGE"})
    void aTypoStopsNothingUntilItIsCorrected(Event event) {
        play(event);
        set("migration_downtime", "500ms");
        pass(900);
        if (event == Event.FALSE_ALARM) cluster.resourceFaults().hangMonitor("db", 1);
        else begin(event);
        pass(900);
        set("migration_downtime", "0.5");
        pass(900);
        assertEquals(0, counted("db").stops() + counted("web").stops());
        set("migration_downtime", "500");
        play(Event.NOTHING);
        assertFalse(
                cluster.document()
                        .selfAndDescendants()
                        .anyMatch(it ->
                                it.id().contains("monitor_30001")
                                        || it.attribute("operation_key", "")
                                                .contains("monitor_30001")));
        int migrations = counted("db").migrations();
        play(Event.MIGRATION);
        assertEquals(migrations + 1, counted("db").migrations());
        play(Event.RECOVERY);
    }

    @Test
    void aDrainWaitsForTheCorrectionOfATypo() {
        set("migration_downtime", "500ms");
        begin(Event.MIGRATION);
        pass(900);
        assertEquals(0, counted("db").migrations());
        set("migration_downtime", "500");
        play(Event.NOTHING);
        assertEquals(0, counted("db").stops());
        assertEquals(1, counted("db").migrations());
    }

    @Test
    void aMonitorThatIsAddedWithATypoStopsNothing() {
        cluster.change(
                cluster.document(),
                ResourceSettings.withParameter(
                        read(XML.replace("interval='10s'", "interval='20s'")),
                        "db",
                        "migration_downtime",
                        "500ms"));
        pass(900);
        assertEquals(0, counted("db").stops());
        set("migration_downtime", "500");
        play(Event.NOTHING);
        play(Event.RECOVERY);
    }

    @Test
    void aVmThatDiesDuringATypoStartsAfterTheCorrection() {
        set("migration_downtime", "500ms");
        pass(60);
        begin(Event.RECOVERY);
        pass(900);
        set("migration_downtime", "500");
        pass(900);
        assertEquals(1, cluster.running().hosts("db").size());
        assertEquals(0, counted("db").twice());
    }

    @Test
    void aVmWithATypoCanBeStopped() {
        set("migration_downtime", "500ms");
        pass(60);
        cluster.change(
                cluster.document(),
                ResourceSettings.with(cluster.document(), "db", "target-role", "Stopped"));
        pass(60);
        assertEquals(List.of(), cluster.running().hosts("db"));
    }

    /// The current CIB with the configuration of this one.
    private Element read(String xml) {
        var resources =
                ((ReadResult.Read) CibReader.read(xml, "cib.xml"))
                        .cib()
                        .root()
                        .child("configuration")
                        .orElseThrow();
        return cluster.document()
                .withChildren(
                        cluster.document().children().stream()
                                .map(it -> it.is("configuration") ? resources : it)
                                .toList());
    }
}
