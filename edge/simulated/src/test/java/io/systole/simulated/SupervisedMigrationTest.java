package io.systole.simulated;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.status.OperationHistories;
import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.ReadResult;
import io.systole.control.assessment.risk.ClusterStatus;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.MigrationRule;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.past.history.CibUpdate;
import io.systole.control.past.history.ClusterEventFinder;
import io.systole.control.past.history.HistoryBuilder;
import io.systole.control.past.history.JournalEntry;
import io.systole.control.past.history.PastResourceChange;
import io.systole.control.request.change.CancelMigration;
import io.systole.control.request.change.ChangePlan;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.model.Task;
import io.systole.scheduler.LiveScheduler;
import io.systole.scheduler.placement.observe.PrimitiveState;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `big` migrates from n1, the DC, to n2, which takes ten minutes unless a test says otherwise. `small` runs on n3.
@Tag("ci")
class SupervisedMigrationTest {
    private static final NodeName N1 = new NodeName("n1");
    private static final NodeName N2 = new NodeName("n2");
    private static final NodeName N3 = new NodeName("n3");
    private static final NodeName N4 = new NodeName("n4");
    private static final Fault FAILS = new Fault.Fails(Fault.Done.NOTHING);

    private static final String DOCUMENT =
            """
            <cib validate-with='pacemaker-3.9' crm_feature_set='3.19.0'><configuration><crm_config/>
            <nodes><node id='1' uname='n1'/><node id='2' uname='n2'/><node id='3' uname='n3'/></nodes>
            <resources>
              <primitive id='fence' class='stonith' type='fence_xvm'/>
              <primitive id='big' class='ocf' provider='heartbeat' type='VirtualDomain'>
                <instance_attributes id='p'><nvpair id='o' name='migrate_options' value=''/></instance_attributes>
                <meta_attributes id='m'>
                  <nvpair id='a' name='allow-migrate' value='true'/><nvpair id='b' name='migration-backoff' value='2min'/>
                </meta_attributes>
                <operations><op id='to' name='migrate_to' interval='0' timeout='20min' on-fail='restart'/></operations>
              </primitive>
              <primitive id='small' class='ocf' provider='heartbeat' type='VirtualDomain'>
                <meta_attributes id='sm'><nvpair id='r' name='monitor-retries' value='1'/></meta_attributes>
                <operations><op id='mon' name='monitor' interval='10s' timeout='20s'/></operations>
              </primitive>
            </resources>
            <constraints>
              <rsc_location id='l1' rsc='big' node='n1' score='50'/><rsc_location id='l3' rsc='small' node='n3' score='50'/>
            </constraints></configuration><status/></cib>
            """;

    private final Deque<Fault> firstAttempts = new ArrayDeque<>();
    private final List<AgentCall> attempts = new ArrayList<>();
    private final List<String> events = new ArrayList<>();
    private final HistoryBuilder history = new HistoryBuilder();
    private SimulatedCluster.Setup setup = SimulatedCluster.Setup.usual(1);
    private SimulatedCluster cluster = cluster(DOCUMENT, true);

    // ---- Recovery comes first.

    @Test
    void anUndisturbedMigrationContinues() {
        migrate();
        assertArrivesIn(1);
    }

    @Test
    void aLostHostIsRecoveredAtOnceAndTheMigrationIsRepeatedWithoutBackoff() {
        migrate();
        cluster.membership().losePower(N3);
        pass(30);
        assertTrue(cluster.running().host("small").isPresent(), "small runs again");
        assertEquals(2, attempts.size());
        assertReported(
                "big could not migrate from n1 to n2: it was aborted for the fencing of n3.");
        assertArrivesIn(2);
    }

    @Test
    void aCrashedGuestIsRecoveredAtOnce() {
        assertRecoversFromACrash();
    }

    @Test
    void alsoWithoutARepeatedMonitor() {
        cluster =
                cluster(
                        DOCUMENT.replace("retries' value='1'", "retries' value='0'")
                                .replace("value=''", "value='--p2p'"),
                        true);
        assertRecoversFromACrash();
    }

    /// The report names the histories as they are, without the erased one. A host that joins loses its histories, too.
    @Test
    void aReportedCrashAbortsItWhileAnotherHostIsYetToProbeTheVm() {
        cluster = cluster(DOCUMENT.replace("interval='10s'", "interval='1h'"), true);
        cluster.facts().start(Duration.ofSeconds(1));
        migrate();
        cluster.cleanUp("small", N2);
        pass(10);
        assertRecoversSmall();
    }

    private void assertRecoversFromACrash() {
        migrate();
        assertRecoversSmall();
    }

    private void assertRecoversSmall() {
        cluster.resourceFaults().crash("small");
        pass(30);
        assertEquals(Optional.of(N3), cluster.running().host("small"));
        assertArrivesIn(2);
    }

    @Test
    void afterThreeAbortsOnlyAFencingAbortsIt() {
        migrate();
        for (int i = 0; i < 4; i++) {
            cluster.resourceFaults().crash("small");
            pass(60);
        }
        assertEquals(4, attempts.size());
        assertEquals(Optional.empty(), cluster.running().host("small"));
        cluster.membership().losePower(N3);
        pass(30);
        assertTrue(cluster.running().host("small").isPresent(), "small runs again");
        assertArrivesIn(5);
    }

    @Test
    void anAbortNeitherAddsToEarlierFailuresNorErasesThem() {
        firstAttempts.add(FAILS);
        Element avoiding = Drain.begin(cluster.document(), N3, cluster.now());
        cluster.change(cluster.document(), Drain.begin(avoiding, N1, cluster.now()));
        pass(200);
        assertEquals(2, attempts.size());
        firstAttempts.add(FAILS);
        cluster.resourceFaults().crash("small");
        pass(60);
        assertEquals(3, attempts.size());
        assertEquals(
                List.of(2),
                ClusterView.of(now()).parts("big").getFirst().failedMigrations().stream()
                        .map(PrimitiveState.FailedMigration::times)
                        .toList());
    }

    @Test
    void aMigrationThatMakesRoomForARecoveryIsNotAborted() {
        String memory =
                "<utilization id='%1$s-u'><nvpair id='%1$s-m' name='memory' value='%2$d'/></utilization>";
        cluster =
                cluster(
                        DOCUMENT.replace(
                                        "<crm_config/>",
                                        "<crm_config><cluster_property_set id='c'><nvpair id='ps' name='placement-strategy' value='utilization'/></cluster_property_set></crm_config>")
                                .replace("'n1'/>", "'n1'>" + memory.formatted("n1", 4) + "</node>")
                                .replace("'n2'/>", "'n2'>" + memory.formatted("n2", 2) + "</node>")
                                .replace("'n3'/>", "'n3'>" + memory.formatted("n3", 4) + "</node>")
                                .replace(
                                        "<operations><op id='to'",
                                        memory.formatted("big", 2) + "<operations><op id='to'")
                                .replace(
                                        "<operations><op id='mon'",
                                        memory.formatted("small", 4) + "<operations><op id='mon'")
                                .replace(
                                        "<nvpair id='a'",
                                        "<nvpair id='s' name='resource-stickiness' value='100'/><nvpair id='a'"),
                        true);
        cluster.membership().breakDown(N3);
        assertArrivesIn(1);
        assertEquals(Optional.of(N1), cluster.running().host("small"));
    }

    @Test
    void postCopyIsNeverAborted() {
        cluster = cluster(DOCUMENT.replace("value=''", "value='--postcopy'"), true);
        assertDelaysAFencing("It is not aborted: an aborted post-copy migration loses the guest.");
    }

    @Test
    void aMigrationWhoseFailureWouldBlockTheVmIsNeverAborted() {
        cluster = cluster(DOCUMENT.replace("'restart'", "'block'"), true);
        assertDelaysAFencing("It is not aborted: its on-fail would apply.");
    }

    /// The option names `continuity`, but another scheduler has made the plan.
    @Test
    void aMigrationOfPacemakersSchedulerIsNeverAborted() {
        setup =
                setup.with((cib, at, number) ->
                        LiveScheduler.decide(
                                        cib,
                                        at,
                                        Policy.PACEMAKER,
                                        number,
                                        SchedulerCall.FEATURE_SET)
                                .graph());
        cluster = cluster(DOCUMENT, true);
        assertDelaysAFencing("It is not aborted: without the policy continuity");
        assertEquals("", attempts.getFirst().options());
    }

    @Test
    void withoutTheDaemonStatusSaysHowToEndIt() {
        cluster = cluster(DOCUMENT, false);
        assertDelaysAFencing("To end it: `systole cancel big`, with systoled running on n1.");
    }

    private void assertDelaysAFencing(String remedy) {
        migrate();
        cluster.membership().losePower(N3);
        pass(60);
        assertEquals(List.of(), cluster.reports().fencings());
        String sentence =
                ClusterStatus.of(now(), ClusterView.of(now()), Map.of()).protection().sentence();
        assertTrue(
                sentence.startsWith(
                        "At risk: the fencing of n3 waits for the migration of big. " + remedy),
                sentence);
    }

    @Test
    void aMigrationFromAHostThatShutsDownDoesNotGiveWay() {
        migrate();
        cluster.membership().shutDown(N1);
        cluster.resourceFaults().crash("small");
        assertArrivesIn(1);
    }

    @Test
    void aShutdownEndsAMigrationThatWouldOutlastIt() {
        firstAttempts.add(new Fault.Slow(Duration.ofMinutes(19)));
        migrate();
        assertShutsDownInTime();
    }

    private void assertShutsDownInTime() {
        cluster.membership().shutDown(N1);
        pass(15 * 60 + 15);
        assertFalse(cluster.host(N1).isUp());
        assertTrue(cluster.running().host("big").isPresent(), "big runs again");
    }

    @Test
    void theShutdownOfAnotherHostDoesNotWaitForAMigration() {
        migrate();
        cluster.membership().shutDown(N3);
        pass(30);
        assertFalse(cluster.host(N3).isUp());
        assertReported("it was aborted for the shutdown of n3");
        assertArrivesIn(2);
    }

    @Test
    void growingTimeoutsDoNotPostponeTheDeadlineOfAShutdown() {
        cluster = cluster(DOCUMENT.replace("20min", "4min").replace("2min", "10s"), true);
        for (int i = 0; i < 3; i++) firstAttempts.add(new Fault.Hangs());
        cluster.membership().shutDown(N1);
        pass(10 * 60 + 45);
        assertFalse(cluster.host(N1).isUp());
        assertTrue(cluster.running().host("big").isPresent(), "big runs again");
    }

    @Test
    void aMigrationThatIsAboutToEndIsNotAborted() {
        migrate();
        cluster.runTo(cluster.host(N1).calls().getFirst().due().minusMillis(4500));
        cluster.membership().losePower(N3);
        assertArrivesIn(1);
    }

    // ---- The migration of another VM has failed, and its probes wait.

    /// `other` depends on `service`, and fails to migrate from n3.
    private void migrateBesideAFailure() {
        addOther(DOCUMENT);
        failOtherBesideBig();
    }

    private void addOther(String document) {
        cluster =
                cluster(
                        document.replace(
                                        "</resources>",
                                        """
                                        <primitive id='service' class='ocf' provider='heartbeat' type='Dummy'>
                                          <operations><op id='sm10' name='monitor' interval='10s'/></operations></primitive>
                                        <primitive id='other' class='ocf' provider='heartbeat' type='VirtualDomain'>
                                          <meta_attributes id='om'><nvpair id='oa' name='allow-migrate' value='true'/></meta_attributes></primitive>
                                        </resources>
                                        """)
                                .replace(
                                        "</constraints>",
                                        """
                                        <rsc_location id='lo' rsc='other' node='n3' score='50'/>
                                        <rsc_order id='so' first='service' then='other'/></constraints>
                                        """),
                        true);
    }

    private void migrateOther() {
        cluster.change(
                cluster.document(),
                MigrationRule.begin(cluster.document(), "other", N2, cluster.now()));
    }

    private void failOtherBesideBig() {
        attempts.clear();
        migrateOther();
        migrate();
        cluster.resourceFaults().abortMigration("other", true);
        pass(60);
        assertEquals(Set.of("big"), cluster.migrations().keySet());
        assertEquals(2, attempts.size(), "a VM that keeps running aborts nothing");
    }

    @Test
    void aRecoveryThatWaitsForTheProbesAbortsIt() {
        migrateBesideAFailure();
        cluster.resourceFaults().crash("service");
        pass(40);
        assertTrue(cluster.running().host("service").isPresent(), "the service runs again");
    }

    /// Without fencing, the pending migration stays in the history of the lost host.
    @Test
    void aSourceThatWasLostEarlierAbortsNothing() {
        addOther(
                DOCUMENT.replace("</nodes>", "<node id='4' uname='n4'/></nodes>")
                        .replace(
                                "<crm_config/>",
                                "<crm_config><cluster_property_set id='c'><nvpair id='f' name='stonith-enabled' value='false'/></cluster_property_set></crm_config>")
                        .replace(
                                "<constraints>",
                                "<constraints><rsc_location id='l4' rsc='other' node='n4' score='100'/>"));
        migrateOther();
        pass(18);
        cluster.membership().breakDown(N4);
        cluster.change(cluster.document(), MigrationRule.end(cluster.document(), "other"));
        pass(120);
        assertEquals(Optional.of(N3), cluster.running().host("other"));

        failOtherBesideBig();
    }

    @Test
    void theDeathOfThatVmAbortsIt() {
        migrateBesideAFailure();
        cluster.resourceFaults().crash("other");
        pass(40);
        assertTrue(cluster.running().host("other").isPresent(), "the VM runs again");
    }

    // ---- A host joins, which erases the record of a migration from the DC.

    private void shutDownAFourthHost() {
        cluster =
                cluster(
                        DOCUMENT.replace("</nodes>", "<node id='4' uname='n4'/></nodes>")
                                .replace(
                                        "<op id='to'",
                                        "<op id='bm' name='monitor' interval='10s'/><op id='to'"),
                        true);
        cluster.membership().shutDown(N4);
        pass(60);
    }

    private void migrateAndJoin() {
        shutDownAFourthHost();
        migrate();
        cluster.membership().boot(N4);
        pass(60);
        assertEquals(List.of(), OperationHistories.of(cluster.document()).migrations("big"));
        assertTrue(cluster.migrations().containsKey("big"), "big is still migrating");
    }

    @Test
    void afterAJoinARecoveryStillAbortsIt() {
        migrateAndJoin();
        assertRecoversSmall();
    }

    @Test
    void alsoIfTheJoinComesBeforeTheDaemonsFirstTick() {
        shutDownAFourthHost();
        requestMigration();
        cluster.runTo(cluster.now());
        assertTrue(cluster.migrations().containsKey("big"), "big is migrating");
        cluster.membership().join(N4);
        pass(20);
        assertEquals(List.of(), OperationHistories.of(cluster.document()).migrations("big"));
        assertRecoversSmall();
    }

    @Test
    void afterAJoinItCanStillBeCancelled() {
        migrateAndJoin();
        var cancel = new CancelMigration("big");
        assertEquals(Optional.empty(), cancel.objection(cluster.document()));
        var plan = ChangePlan.of(now(), cancel);
        assertEquals(Optional.empty(), cancel.refusal(plan));
        cluster.change(cluster.document(), plan.changed());
        pass(10);
        assertEquals(Map.of(), cluster.migrations());
        pass(700);
        assertEquals(Optional.of(N1), cluster.running().host("big"));
        assertEquals(1, attempts.size());
    }

    @Test
    void afterAJoinItIsStillAbortedBeforeItsTimeout() {
        firstAttempts.add(new Fault.Slow(Duration.ofHours(1)));
        migrateAndJoin();
        pass(1200);
        assertReported("it would not finish within its timeout of 1200 s");
    }

    @Test
    void afterAJoinAMigrationFromAHostThatShutsDownIsStillNeverAborted() {
        migrateAndJoin();
        cluster.membership().shutDown(N1);
        cluster.resourceFaults().crash("small");
        assertArrivesIn(1);
    }

    @Test
    void afterAJoinAShutdownStillKeepsItsDeadline() {
        firstAttempts.add(new Fault.Slow(Duration.ofMinutes(19)));
        migrateAndJoin();
        assertShutsDownInTime();
    }

    // ---- A clean-up erases histories.

    @Test
    void aCleanUpAbortsNothing() {
        cluster =
                cluster(
                        DOCUMENT.replace(
                                "</constraints>",
                                "<rsc_order id='after' first='small' then='big'/></constraints>"),
                        true);
        migrate();
        cluster.cleanUp("small");
        pass(60);
        cluster.cleanUp("big");
        assertArrivesIn(1);
    }

    @Test
    void afterACleanUpOfTheVmARecoveryStillAbortsIt() {
        migrate();
        cluster.cleanUp("big");
        pass(20);
        assertRecoversSmall();
    }

    @Test
    void afterACleanUpOfAllResourcesAFencingStillAbortsIt() {
        migrate();
        List.of("fence", "big", "small").forEach(cluster::cleanUp);
        pass(20);
        cluster.membership().losePower(N3);
        pass(30);
        assertTrue(cluster.running().host("small").isPresent(), "small runs again");
        assertArrivesIn(2);
    }

    // ---- Busy guests.

    @Test
    void onlyTheDepartureIsThrottledAndOnlyIfThatIsAllowed() {
        migrate();
        assertEquals("--auto-converge", attempts.getFirst().options());
        assertArrivesIn(1);

        cluster =
                cluster(
                        DOCUMENT.replace(
                                "migration-backoff' value='2min'",
                                "migration-throttle' value='false'"),
                        true);
        migrate();
        assertEquals("", attempts.getLast().options());
    }

    @Test
    void aBusyGuestArrivesAndTheHistoryHasItsPause() {
        firstAttempts.add(new Fault.Busy(Duration.ofMillis(800)));
        migrate();
        pass(30);
        assertEquals(Optional.of(N2), cluster.running().host("big"));
        assertEquals(
                Optional.of(Duration.ofMillis(800)),
                ((PastResourceChange.Result.Done) results().getFirst()).pause());
    }

    @Test
    void aGuestThatNeedsALongerPauseIsGivenUpEarly() {
        firstAttempts.add(new Fault.Busy(Duration.ofMillis(2150)));
        migrate();
        pass(90);
        String error =
                "the guest is too busy: it needs a pause of 2.2 s, and migration-max-pause allows 1.0 s (set migration-max-pause=3s)";
        assertReported(error);
        assertEquals(error, ((PastResourceChange.Result.Failed) results().getFirst()).reason());
        assertEquals(1, attempts.size(), "it is a failure, with a backoff");
        assertEquals(Optional.of(N1), cluster.running().host("big"));
    }

    @Test
    void anOwnDowntimeIsNotRaisedAndTheAgentIsNotKilled() {
        cluster =
                cluster(
                        DOCUMENT.replace(
                                "migrate_options' value=''", "migration_downtime' value='100'"),
                        true);
        firstAttempts.add(new Fault.Busy(Duration.ofMillis(500)));
        migrate();
        pass(1175);
        assertReported("it would not finish within its timeout of 1200 s");
    }

    @Test
    void aGuestThatVirshWillPauseIsNotGivenUp() {
        cluster = cluster(DOCUMENT.replace("value=''", "value='--timeout 300'"), true);
        firstAttempts.add(new Fault.Busy(Duration.ofSeconds(5)));
        migrate();
        pass(280);
        assertEquals(1, attempts.size());
        assertTrue(cluster.migrations().containsKey("big"), "big is still migrating");
    }

    @Test
    void theAdviceNamesASpeedLimit() {
        cluster =
                cluster(
                        DOCUMENT.replace("migrate_options' value=''", "migration_speed' value='4'"),
                        true);
        firstAttempts.add(new Fault.Busy(Duration.ofMillis(4100)));
        migrate();
        pass(100);
        assertReported("(set migration-max-pause=5s, or raise migration_speed)");
    }

    // ---- Xen by xl.

    @Test
    void xlEndsTheMigrationOfABusyGuestByItself() {
        cluster = cluster(DOCUMENT.replace("VirtualDomain", "Xen"), true);
        firstAttempts.add(new Fault.Busy(Duration.ofSeconds(5)));
        migrate();
        while (requireNonNull(cluster.migrations().get("big")).left().isPresent()) pass(1);
        pass(5);
        var progress = requireNonNull(cluster.migrations().get("big"));
        assertEquals(0.99, progress.share());
        assertTrue(progress.rate().isPresent() && progress.round().isEmpty(), progress::toString);
        assertArrivesIn(1);
    }

    @Test
    void theEndOfTheFirstRoundOfXlIsNotTheEndOfItsMigration() {
        // The first round ends 5 s before the timeout. An xl that is killed may leave the guest
        // suspended.
        cluster = cluster(DOCUMENT.replace("VirtualDomain", "Xen"), true);
        firstAttempts.add(FAILS);
        cluster.change(
                cluster.document(),
                MigrationRule.begin(cluster.document(), "big", N2, cluster.now()));
        pass(5);
        long usual = requireNonNull(cluster.migrations().get("big")).left().orElseThrow() + 5;
        attempts.clear();
        cluster = cluster(DOCUMENT.replace("VirtualDomain", "Xen"), true);
        firstAttempts.add(new Fault.Slow(Duration.ofSeconds(1195 - usual)));
        migrate();
        pass(1176);
        assertReported("big could not migrate from n1 to n2");
    }

    // ---- The cluster.

    private SimulatedCluster cluster(String document, boolean hasDaemons) {
        var read = (ReadResult.Read) CibReader.read(document, "cib.xml");
        var made = new SimulatedCluster(read.cib().root(), setup.with(this::fault));
        if (hasDaemons) made.startDaemons();
        made.powerOn();
        made.runTo(made.now().plusSeconds(120));
        var reported = new ClusterEventFinder(made.document(), made.now());
        made.watch(changed -> {
            reported.after(changed, made.now()).forEach(it -> events.add(it.message()));
            history.accept(new JournalEntry(made.now(), new CibUpdate(changed, Optional.empty())));
        });
        return made;
    }

    private Optional<Fault> fault(AgentCall call, NodeName host) {
        if (!call.is(Task.MIGRATE_TO)) {
            assertFalse(call.options().contains("--auto-converge"), call::toString);
            return Optional.empty();
        }
        attempts.add(call);
        return Optional.of(
                firstAttempts.isEmpty()
                        ? new Fault.Slow(Duration.ofMinutes(10))
                        : firstAttempts.pop());
    }

    private void requestMigration() {
        cluster.change(
                cluster.document(),
                MigrationRule.begin(cluster.document(), "big", N2, cluster.now()));
    }

    private void migrate() {
        requestMigration();
        pass(18);
        assertTrue(cluster.migrations().containsKey("big"), "big is migrating");
    }

    private void pass(int seconds) {
        cluster.runTo(cluster.now().plusSeconds(seconds));
    }

    private void assertArrivesIn(int count) {
        pass(700);
        assertEquals(Optional.of(N2), cluster.running().host("big"));
        assertEquals(count, attempts.size());
        assertEquals(0, cluster.running().counters("big", cluster.now()).stops());
    }

    private void assertReported(String part) {
        assertTrue(events.stream().anyMatch(it -> it.contains(part)), events::toString);
    }

    private List<PastResourceChange.Result> results() {
        return history.history().decisions().stream()
                .flatMap(it -> it.movements().stream())
                .filter(it -> it.resource().equals("big"))
                .map(PastResourceChange::result)
                .toList();
    }

    private Snapshot now() {
        return new Snapshot(cluster.document(), cluster.now(), _ -> Policy.CONTINUITY);
    }
}
