package io.systole.simulated;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.status.HostFact;
import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.CibWriter;
import io.systole.cib.xml.ReadResult;
import io.systole.control.ClusterReply;
import io.systole.control.assessment.risk.ClusterStatus;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.PublishedFacts;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.HostState;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.MaintenanceRun;
import io.systole.control.cluster.workflow.PendingChanges;
import io.systole.control.cluster.workflow.RunOptions;
import io.systole.control.request.change.ChangePlan;
import io.systole.control.request.change.MigrateResource;
import io.systole.control.request.change.Progress;
import io.systole.control.request.change.Request;
import io.systole.control.request.change.RequestRefusal;
import io.systole.control.request.change.UndrainHosts;
import io.systole.control.request.plan.RunPlan;
import io.systole.control.text.output.ProgressText;
import io.systole.control.text.preview.ChangePlanText;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.model.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What the hosts report reaches the scheduler. `db` runs on n1, the DC, and prefers n2 to n3. `web` runs on n3, after it. Both need the
/// cloned `disks`.
@Tag("ci")
class HostFactsTest {
    private static final NodeName N1 = new NodeName("n1");
    private static final NodeName N2 = new NodeName("n2");
    private static final NodeName N3 = new NodeName("n3");
    private static final Request MIGRATE = new MigrateResource("db", N2);
    private static final String DOCUMENT =
            """
            <cib validate-with='pacemaker-3.9' crm_feature_set='3.19.0'><configuration><crm_config/>
            <nodes><node id='1' uname='n1'/><node id='2' uname='n2'/><node id='3' uname='n3'/></nodes>
            <resources>
              <primitive id='fence' class='stonith' type='fence_xvm'/>
              <clone id='storage'><meta_attributes id='sm'><nvpair id='i' name='interleave' value='true'/></meta_attributes>
                <primitive id='disks' class='ocf' provider='heartbeat' type='Filesystem'/></clone>
              <primitive id='db' class='ocf' provider='heartbeat' type='VirtualDomain'>
                <meta_attributes id='m'><nvpair id='a' name='allow-migrate' value='true'/></meta_attributes>
                <operations><op id='mon' name='monitor' interval='10s'/></operations>
              </primitive>
              <primitive id='web' class='ocf' provider='heartbeat' type='VirtualDomain'/>
            </resources>
            <constraints>
              <rsc_location id='l1' rsc='db' node='n1' score='50'/><rsc_location id='l2' rsc='db' node='n2' score='20'/>
              <rsc_location id='l3' rsc='web' node='n3' score='50'/><rsc_order id='db-web' first='db' then='web'/>
              <rsc_order id='after' first='storage' then='db'/><rsc_colocation id='with' rsc='db' with-rsc='storage' score='INFINITY'/>
            </constraints>
            <rsc_defaults><meta_attributes id='d'><nvpair id='s' name='resource-stickiness' value='100'/></meta_attributes></rsc_defaults>
            </configuration><status/></cib>
            """;

    /// The starts, stops and migrations of the VMs since the cluster has come up.
    private final List<String> calls = new ArrayList<>();

    private SimulatedCluster cluster = cluster(DOCUMENT, Policy.CONTINUITY);

    // ---- Backups.

    @Test
    void aDrainWaitsForABackupOfHoursAndThenEnds() {
        beginBackup();
        Request drain = Request.drain(N1);
        ChangePlan plan = ChangePlan.of(reported(), drain);
        assertEquals(ChangePlan.Verdict.LIVE, plan.verdict());
        assertSays(
                new ChangePlanText(plan).notes(drain),
                "db can't migrate from n1 until its backup has ended");
        make(drain, false);
        cluster.runTo(cluster.now().plusSeconds(2 * 3600));
        assertEquals(List.of(), calls);
        assertSays(
                assertInstanceOf(Progress.UnderWay.class, ProgressText.of(drain, view())),
                "n1 is not empty yet: db stays: it migrates when its backup has ended (if that is stuck, run on n1: virsh domjobabort db)");
        cluster.resourceFaults().endBackup("db");
        pass(120);
        assertRunsOn(N2);
        assertInstanceOf(HostState.Empty.class, view().host(N1));
    }

    @Test
    void aMaintenanceRunIsPlannedAsIfTheBackupHadEnded() {
        beginBackup();
        RunPlan run = RunPlan.of(reported(), List.of(N2, N1), false);
        assertEquals(Optional.empty(), run.obstacle());
        assertEquals(ChangePlan.Verdict.LIVE, run.verdict());
        assertSays(
                new ChangePlanText(run.turns().getLast().drain()).awaitedJobs().toList(),
                "its backup has ended");
    }

    @Test
    void migrateIsRefusedDuringABackup() {
        beginBackup();
        assertEquals(
                RequestRefusal.of(
                        "db can't migrate from n1 until its backup has ended. Repeat the command then."),
                ChangePlan.of(reported(), MIGRATE).refusal(MIGRATE, false));
    }

    @Test
    void aBackupMakesNoOtherCommandWait() {
        beginBackup();
        assertTrue(view().isSettled());
        assertFalse(view().awaitsRetry());
        assertEquals(List.of(), view().stays());
    }

    @Test
    void aBackupThatBeginsJustBeforeTheMigrationUsesUpNoAttempt() {
        change(it -> ResourceSettings.with(it, "db", "migration-attempts", "1"));
        cluster.superviseMigrations();
        cluster.facts().start(Duration.ofSeconds(3));
        pass(10);
        standby(N1);
        cluster.resourceFaults().beginBackup("db");
        pass(15);
        assertEquals("migrate_to db n1", calls.getFirst());
        assertEquals(List.of(), view().parts("db").getFirst().failedMigrations());
        pass(600);
        assertInstanceOf(Progress.UnderWay.class, Request.drain(N1).progress(view()));
        cluster.resourceFaults().endBackup("db");
        pass(120);
        assertRunsOn(N2);
    }

    @Test
    void theBackupThatAHungDaemonHasReportedExpires() {
        beginBackup();
        cluster.facts().freeze(N1);
        cluster.resourceFaults().endBackup("db");
        standby(N1);
        pass(500);
        assertRunsOn(N1);
        pass(200);
        assertRunsOn(N2);
    }

    @Test
    void aShutdownWaitsForABackupUntilItsDeadline() {
        beginBackup();
        cluster.membership().shutDown(N1);
        pass(590);
        assertEquals(List.of(), calls);
        pass(120);
        assertEquals(List.of(N2), cluster.running().hosts("db"), calls::toString);
        assertEquals(1, calls.stream().filter("migrate_to db n1"::equals).count());
    }

    @Test
    void underPacemakerABackupRefusesADrain() {
        beginBackup();
        Snapshot now = reported();
        Request drain = Request.drain(N1);
        var stock = new Snapshot(now.document(), now.now(), _ -> Policy.PACEMAKER, now.reports());
        assertSays(ChangePlan.of(stock, drain).precheckRefusal(), "until its backup has ended");
    }

    private Snapshot reported() {
        return now().with(cluster.reports());
    }

    private void beginBackup() {
        cluster.superviseMigrations();
        cluster.resourceFaults().beginBackup("db");
        pass(5);
    }

    // ---- Unfit hosts.

    @ParameterizedTest
    @ValueSource(strings = {"standby", "shutdown", "drain --force"})
    void aVmLeavesForAnotherHostThanTheUnfitOne(String cause) {
        lacksDefinition(N2);
        switch (cause) {
            case "standby" -> standby(N1);
            case "shutdown" -> cluster.membership().shutDown(N1);
            default -> make(Request.drain(N1), true);
        }
        pass(120);
        assertEquals(List.of("migrate_to db n1", "stop db n1"), calls);
        assertRunsOn(N3);
    }

    @Test
    void aPreferenceForAnUnfitHostWaitsUntilItIsFit() {
        cluster.resourceFaults().removeDisk("db", N2);
        pass(5);
        change(it -> edited(it, "score=\"20\"", "score=\"1000\""));
        pass(120);
        assertEquals(List.of(), calls);
        cluster.resourceFaults().restoreDisk("db", N2);
        pass(120);
        assertRunsOn(N2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"live", "relocate"})
    void withoutAFitHostItStaysWithTheReasonAndLeavesWhenThereIsOne(String onDrain) {
        change(it -> ResourceSettings.with(it, "db", "on-drain", onDrain));
        lacksDefinition(N2, N3);
        standby(N1);
        pass(600);
        assertEquals(List.of(), calls);
        assertSays(view().host(N1), "its definition /etc/vms/db is missing on n2");
        cluster.resourceFaults().restoreDefinition("db", N3);
        pass(120);
        assertRunsOn(N3);
    }

    @Test
    void manyUnfitHostsTakeNoRoundEach() {
        var nodes = new StringBuilder();
        for (int i = 4; i <= 16; i++) nodes.append("<node id='%d' uname='n%<d'/>".formatted(i));
        cluster = cluster(DOCUMENT.replace("</nodes>", nodes + "</nodes>"), Policy.CONTINUITY);
        lacksDefinition(
                cluster.hosts().stream().skip(1).map(SimulatedHost::name).toArray(NodeName[]::new));
        standby(N1);
        pass(120);
        assertEquals(List.of(), calls);
    }

    @Test
    void aGroupGoesWhereItsVmCanRun() {
        String grouped =
                DOCUMENT.replace(
                                "<primitive id='db'",
                                "<group id='g'><primitive id='ip' class='ocf' provider='heartbeat' type='IPaddr2'/><primitive id='db'")
                        .replace("<primitive id='web'", "</group><primitive id='web'");
        cluster = cluster(grouped, Policy.CONTINUITY);
        lacksDefinition(N2);
        cluster.membership().breakDown(N1);
        pass(120);
        assertEquals(
                List.of("start db n3"), calls.stream().filter(it -> it.contains("db")).toList());
    }

    @Test
    void forAStartAnUnfitHostComesLastButIsTried() {
        lacksDefinition(N2, N3);
        cluster.facts().freeze(N2);
        cluster.facts().freeze(N3);
        cluster.resourceFaults().restoreDefinition("db", N2);
        cluster.membership().breakDown(N1);
        pass(60);
        assertEquals(List.of(N2), cluster.running().hosts("db"));
    }

    @Test
    void aShutdownWaitsForAFitHostOnlyUntilItsDeadline() {
        lacksDefinition(N2, N3);
        cluster.facts().freeze(N2);
        cluster.resourceFaults().restoreDefinition("db", N2);
        cluster.membership().shutDown(N1);
        pass(590);
        assertEquals(List.of(), calls);
        pass(120);
        assertRunsOn(N2);
        assertFalse(cluster.host(N1).isUp());
    }

    @Test
    void aDiskThatItRunsWithoutIsNoDefect() {
        cluster.resourceFaults().removeDisk("db", N1);
        cluster.resourceFaults().removeDisk("db", N2);
        pass(5);
        assertEquals(Optional.empty(), plan(MIGRATE, false).refusal(MIGRATE, false));
    }

    @Test
    void forceCountsOnlyForItsRequest() {
        lacksDefinition(N2);
        assertSays(plan(MIGRATE, false).refusal(MIGRATE, false), "To migrate anyway, add --force.");
        cluster.facts().freeze(N2);
        cluster.resourceFaults().restoreDefinition("db", N2);
        make(MIGRATE, true);
        pass(120);
        assertRunsOn(N2);
        make(new MigrateResource("db", N1), false);
        pass(120);
        standby(N1);
        pass(120);
        assertRunsOn(N3);
    }

    @Test
    void aStuckDrainCanBeForcedLaterAndSoCanAMaintenanceRun() {
        lacksDefinition(N2, N3);
        standby(N1);
        assertEquals(Optional.empty(), Request.drain(N1).objection(cluster.document(), true));
        make(Request.drain(N1), true);
        pass(120);
        assertRunsOn(N2);

        cluster = cluster(DOCUMENT, Policy.CONTINUITY);
        lacksDefinition(N2, N3);
        change(it -> RunOptions.forced(MaintenanceRun.begin(it, List.of(N1))));
        pass(120);
        assertRunsOn(N2);
    }

    @Test
    void anUndrainLeavesElsewhereWhatCantComeBackAndEnds() {
        make(Request.drain(N1), false);
        pass(120);
        lacksDefinition(N1);
        var undrain = new UndrainHosts(List.of(N1), false);
        assertSays(
                new ChangePlanText(plan(undrain, false)).notes(undrain),
                "db is left on n2. db can't migrate to n1");
        make(undrain, false);
        pass(60);
        assertInstanceOf(Progress.Done.class, undrain.progress(view()));
        assertRunsOn(N2);
    }

    // ---- Stray guests.

    @Test
    void aHiddenGuestOutlastsTheLossOfAllEvidenceAndIsTakenOverByItself() {
        hideOnN2();
        cluster.cleanUp("db");
        pass(30);
        cluster.membership().killController(N1);
        pass(30);
        cluster.membership().killController(N2);
        cluster.membership().breakDown(N1);
        pass(3600);
        assertSays(
                status().protection().sentence(),
                "At risk: db runs on n2, where its agent can't find it.");
        cluster.resourceFaults().restoreDefinition("db", N2);
        pass(30);
        assertUnderControlOn(N2);
    }

    @Test
    void itsHostKeepsItsStorageAndDoesNotShutDown() {
        hideOnN2();
        cluster.cleanUp("db");
        standby(N2);
        pass(60);
        assertInstanceOf(HostState.Blocked.class, view().host(N2));
        cluster.membership().shutDown(N2);
        pass(900);
        assertEquals(
                List.of("db", "disks"),
                cluster.running().on(N2).stream()
                        .filter(it -> !it.equals("fence"))
                        .sorted()
                        .toList());
        cluster.resourceFaults().restoreDefinition("db", N2);
        pass(120);
        assertRunsOn(N1);
        assertFalse(cluster.host(N2).isUp());
    }

    @Test
    void aDefinitionThatVanishesBeneathItsGuestCostsNoRestart() {
        lacksDefinition(N1);
        pass(600);
        assertEquals(List.of(), calls);
        cluster.resourceFaults().restoreDefinition("db", N1);
        pass(120);
        assertEquals(List.of(), now().observe().strays());
        assertRunsOn(cluster.running().host("db").orElseThrow());
    }

    @Test
    void aSecondCopyIsTheFirstLineAndNeitherIsStopped() {
        cluster.resourceFaults().startByHand("db", N2);
        pass(10);
        change(it -> ResourceSettings.withParameter(it, "db", "migration_speed", "5"));
        cluster.membership().breakDown(N3);
        cluster.membership().breakFencing();
        pass(600);
        assertSays(status().protection().sentence(), "At risk: db runs twice, on n1 and n2.");
        assertEquals(List.of(), calls);
    }

    @Test
    void whicheverCopyIsEndedTheOtherIsKept() {
        cluster.resourceFaults().startByHand("db", N2);
        pass(10);
        cluster.resourceFaults().crash("db", N2);
        pass(10);
        assertUnderControlOn(N1);

        cluster.resourceFaults().startByHand("db", N2);
        pass(10);
        cluster.resourceFaults().crash("db", N1);
        pass(120);
        assertEquals(List.of(), now().observe().strays());
        assertRunsOn(N2);
    }

    @Test
    void theLossOfTheRecordedHostStartsNoThirdCopy() {
        cluster.resourceFaults().startByHand("db", N2);
        pass(10);
        cluster.membership().breakDown(N1);
        pass(120);
        assertUnderControlOn(N2);
    }

    @Test
    void aDisabledVmThatIsStartedByHandIsNeitherStoppedNorFollowed() {
        change(it -> ResourceSettings.with(it, "db", "target-role", "Stopped"));
        pass(60);
        calls.clear();
        cluster.resourceFaults().startByHand("db", N2);
        pass(600);
        assertEquals(List.of(), calls);
        assertSays(
                status().protection().sentence(),
                "db runs on n2, where the cluster has not started it");
    }

    @Test
    void aHiddenGuestThatIsDisabledIsStoppedWhenItsAgentFindsIt() {
        hideOnN2();
        change(it -> ResourceSettings.with(it, "db", "target-role", "Stopped"));
        pass(60);
        assertEquals(List.of(N2), cluster.running().hosts("db"));
        cluster.resourceFaults().restoreDefinition("db", N2);
        pass(10);
        assertSays(status().protection().sentence(), "run `systole cleanup db`");
        cluster.cleanUp("db");
        pass(60);
        assertEquals(List.of(), cluster.running().hosts("db"));
    }

    @Test
    void underPacemakersPolicyNoSecondGuestIsStartedEither() {
        cluster = cluster(DOCUMENT, Policy.PACEMAKER);
        cluster.resourceFaults().startByHand("db", N2);
        pass(10);
        var snapshot = new Snapshot(cluster.document(), cluster.now(), _ -> Policy.PACEMAKER);
        assertSays(snapshot.observe().strays().getFirst().finding(), "runs twice, on n1 and n2");
        cluster.resourceFaults().crash("db", N1);
        pass(60);
        assertFalse(calls.contains("start db n1"), calls::toString);
        assertEquals(List.of(N2), cluster.running().hosts("db"));
    }

    // ---- Facts that are wrong, and those of a healthy cluster.

    @Test
    void aStaleReportDelaysTheRecoveryOnlyForItsLifetime() {
        hideOnN2();
        cluster.cleanUp("db");
        pass(30);
        cluster.facts().freeze(N2);
        cluster.resourceFaults().crash("db");
        assertSays(
                status().protection().sentence(), "If it does not run there, stop systoled on n2.");
        pass((int) HostFact.Running.LIFETIME.toSeconds() + 10);
        assertEquals(List.of(N1), cluster.running().hosts("db"));
    }

    @Test
    void aLiveDaemonWithdrawsItsReportAtOnce() {
        hideOnN2();
        cluster.cleanUp("db");
        pass(30);
        cluster.resourceFaults().crash("db");
        pass(15);
        assertEquals(List.of(N1), cluster.running().hosts("db"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "|||",
                "db",
                "db running",
                "db running 99999999999999999999 db",
                "db hidden 1 db",
                "db running 99999999999 db",
                "db sulks a b",
                "disks running 1767600120 x"
            })
    void aMalformedReportChangesNothing(String value) {
        cluster.facts().freeze(N2);
        cluster.report(N2, HostFact.ATTRIBUTE, value);
        cluster.resourceFaults().crash("db");
        pass(60);
        assertEquals(List.of(N1), cluster.running().hosts("db"));
        assertEquals(List.of(), now().observe().strays());
    }

    @Test
    void aCrashedGuestIsReportedUntilItsMonitorAgrees() {
        var reported = new ArrayList<String>();
        cluster.watch(it -> reported.add(PublishedFacts.of(it, N1)));
        Instant crash = cluster.now();
        cluster.resourceFaults().crash("db");
        pass(30);
        assertSays(reported, "db domain absent ");
        assertEquals("", reported.getLast());
        var without = started(DOCUMENT, Policy.CONTINUITY, false);
        without.resourceFaults().crash("db");
        without.runTo(crash.plusSeconds(30));
        assertEquals(List.of(N1), cluster.running().hosts("db"));
        Duration down = cluster.running().counters("db", cluster.now()).interruption();
        Duration usual = without.running().counters("db", without.now()).interruption();
        assertTrue(down.compareTo(usual) <= 0, down::toString);
    }

    @Test
    void aHealthyClusterHasNoFactsAndRecoversAsFastAsWithout() {
        List<Consumer<SimulatedCluster>> events =
                List.of(
                        it -> it.cleanUp("db"),
                        it -> it.change(it.document(), Drain.begin(it.document(), N1, it.now())),
                        it -> it.membership().killController(N1),
                        it -> it.membership().losePower(N2));
        var with = cluster;
        var without = started(DOCUMENT, Policy.CONTINUITY, false);
        with.watch(it -> assertFalse(CibWriter.write(it).contains(HostFact.ATTRIBUTE)));
        for (var event : events)
            for (var each : List.of(with, without)) {
                event.accept(each);
                each.runTo(each.now().plusSeconds(120));
            }
        Instant end = with.now();
        assertEquals(without.transitions(), with.transitions());
        assertEquals(without.running().counters("db", end), with.running().counters("db", end));
    }

    // ---- Parts.

    private SimulatedCluster cluster(String document, Policy policy) {
        return started(document, policy, true);
    }

    private SimulatedCluster started(String document, Policy policy, boolean hasFacts) {
        var setup =
                SimulatedCluster.Setup.usual(1).with(this::note).with(SchedulerCall.live(policy));
        var made = new SimulatedCluster(read(document), setup);
        if (hasFacts) made.facts().start(Duration.ofSeconds(1));
        made.powerOn();
        made.runTo(made.now().plusSeconds(120));
        calls.clear();
        return made;
    }

    private Optional<Fault> note(AgentCall call, NodeName host) {
        if (List.of("db", "web").contains(call.resource())
                && (call.is(Task.START) || call.is(Task.STOP) || call.is(Task.MIGRATE_TO)))
            calls.add(call.action() + " " + call.resource() + " " + host);
        return Optional.empty();
    }

    private static Element read(String document) {
        return ((ReadResult.Read) CibReader.read(document, "cib.xml")).cib().root();
    }

    private static Element edited(Element document, String text, String replacement) {
        return read(CibWriter.write(document).replace(text, replacement));
    }

    private void lacksDefinition(NodeName... hosts) {
        for (NodeName host : hosts) cluster.resourceFaults().removeDefinition("db", host);
        pass(5);
    }

    private void hideOnN2() {
        lacksDefinition(N2);
        make(MIGRATE, true);
        pass(120);
        assertRunsOn(N2);
    }

    private void standby(NodeName host) {
        change(it -> Drain.begin(it, host, cluster.now()));
    }

    private ChangePlan plan(Request request, boolean isForced) {
        return ChangePlan.of(now(), request, Optional.empty(), isForced);
    }

    private void make(Request request, boolean isForced) {
        ChangePlan plan = plan(request, isForced);
        assertEquals(Optional.empty(), plan.refusal(request, isForced));
        change(_ -> plan.changed());
    }

    private void change(UnaryOperator<Element> edit) {
        assertEquals(
                ClusterReply.accepted(),
                cluster.change(cluster.document(), edit.apply(cluster.document())));
    }

    private void pass(int seconds) {
        for (int passed = 0; passed < seconds; passed += 5) {
            cluster.runTo(cluster.now().plusSeconds(5));
            if (PendingChanges.hasUnfinishedRequests(cluster.document()))
                PendingChanges.due(view()).ifPresent(it -> change(_ -> it));
        }
    }

    /// Nothing has been started, and no running guest has been stopped.
    private void assertRunsOn(NodeName host) {
        assertEquals(List.of(host), cluster.running().hosts("db"), calls::toString);
        assertEquals(List.of(), calls.stream().filter(it -> it.startsWith("start")).toList());
        assertEquals(List.of(N3), cluster.running().hosts("web"));
    }

    private void assertUnderControlOn(NodeName host) {
        assertRunsOn(host);
        assertTrue(cluster.host(host).watches("db"));
        assertEquals(List.of(), view().uncertainVms("db"));
        assertFalse(CibWriter.write(cluster.document()).matches("(?s).*db (running|hidden) .*"));
    }

    private static void assertSays(Object answer, String part) {
        assertTrue(answer.toString().contains(part), answer::toString);
    }

    private ClusterStatus status() {
        return ClusterStatus.of(now(), view(), Map.of());
    }

    private ClusterView view() {
        return ClusterView.withoutAdvice(now());
    }

    private Snapshot now() {
        return new Snapshot(cluster.document(), cluster.now(), _ -> Policy.CONTINUITY);
    }
}
