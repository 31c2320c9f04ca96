package io.systole.simulated;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.status.OperationHistories;
import io.systole.cib.status.RecordedMigration;
import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.ReadResult;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.MigrationRule;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.HostState;
import io.systole.control.cluster.workflow.MaintenanceRun;
import io.systole.control.cluster.workflow.PendingChanges;
import io.systole.control.cluster.workflow.Restart;
import io.systole.control.request.change.CancelMigration;
import io.systole.control.request.change.ChangePlan;
import io.systole.control.request.change.MigrateResource;
import io.systole.control.request.change.Progress;
import io.systole.control.request.change.RequestRefusal;
import io.systole.control.request.change.RestartResource;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.model.Task;
import io.systole.transition.Step;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/// `small` runs on n1 and `big` on n2, both on cloned storage. The migration of `big` to n3 takes ten minutes.
class LongMigrationTest {

    private static final NodeName N1 = new NodeName("n1");
    private static final NodeName N2 = new NodeName("n2");
    private static final NodeName N3 = new NodeName("n3");
    private static final NodeName N4 = new NodeName("n4");

    private static String document(boolean isSmallLive, String constraints) {
        return """
        <cib validate-with='pacemaker-3.9' crm_feature_set='3.19.0'><configuration><crm_config/>
        <nodes><node id='1' uname='n1'/><node id='2' uname='n2'/><node id='3' uname='n3'/><node id='4' uname='n4'/></nodes>
        <resources>
        <primitive id='fence' class='stonith' type='fence_xvm'/>
        <clone id='disks'><meta_attributes id='m'><nvpair id='i' name='interleave' value='true'/></meta_attributes>
        <primitive id='disk' class='ocf' provider='heartbeat' type='Filesystem'/></clone>
        <primitive id='small' class='ocf' provider='heartbeat' type='VirtualDomain'>
        <meta_attributes id='s'><nvpair id='s1' name='allow-migrate' value='%s'/></meta_attributes></primitive>
        <primitive id='big' class='ocf' provider='heartbeat' type='VirtualDomain'>
        <meta_attributes id='b'><nvpair id='b1' name='allow-migrate' value='true'/></meta_attributes>
        <operations><op id='o' name='migrate_to' interval='0' timeout='1h'/><op id='p' name='monitor' interval='10s'/></operations></primitive>
        </resources>
        <constraints><rsc_order id='o1' first='disks' then='small'/><rsc_order id='o2' first='disks' then='big'/>
        <rsc_location id='l1' rsc='small' node='n1' score='9'/><rsc_location id='l2' rsc='small' node='n4' score='5'/>
        <rsc_location id='l3' rsc='big' node='n2' score='9'/><rsc_location id='l4' rsc='fence' node='n4' score='9'/>%s</constraints>
        <rsc_defaults><meta_attributes id='d'><nvpair id='d1' name='resource-stickiness' value='100'/></meta_attributes></rsc_defaults>
        </configuration><status/></cib>\
        """
                .formatted(isSmallLive, constraints);
    }

    private static final String NOWHERE_ELSE =
            """
            <rsc_location id='only' rsc='small'><rule id='r' score='-INFINITY'>
            <expression id='e' attribute='#uname' operation='ne' value='n1'/></rule></rsc_location>\
            """;

    private static final Fault SLOW = new Fault.Slow(Duration.ofMinutes(10));

    private final Map<String, Fault> faults = new HashMap<>();

    private SimulatedCluster cluster(boolean isSmallLive, String constraints) {
        var read = (ReadResult.Read) CibReader.read(document(isSmallLive, constraints), "cib.xml");
        var cluster =
                new SimulatedCluster(
                        read.cib().root(),
                        SimulatedCluster.Setup.usual(1)
                                .with((call, _) ->
                                        Optional.ofNullable(
                                                faults.get(
                                                        call.resource() + " " + call.action()))));
        cluster.powerOn();
        cluster.runTo(cluster.now().plusSeconds(120));
        faults.put("big " + Task.MIGRATE_TO, SLOW);
        return cluster;
    }

    private static ClusterView view(SimulatedCluster cluster) {
        return ClusterView.of(cluster.document(), cluster.now(), Policy.CONTINUITY);
    }

    /// Makes the change together with the request to migrate `big`, and follows up for three minutes.
    private static void besideBig(SimulatedCluster cluster, UnaryOperator<Element> change) {
        cluster.change(
                cluster.document(),
                change.apply(MigrationRule.begin(cluster.document(), "big", N3, cluster.now())));
        follow(cluster, 180, () -> {});
        assertFalse(view(cluster).isSettled(), "big is still migrating");
    }

    private static void follow(SimulatedCluster cluster, int seconds, Runnable afterEachChange) {
        var end = cluster.now().plusSeconds(seconds);
        Element seen = Element.of("cib");
        while (cluster.document() != seen || cluster.nextEvent().isBefore(end)) {
            if (cluster.document() == seen) cluster.step();
            else {
                seen = cluster.document();
                afterEachChange.run();
                PendingChanges.due(view(cluster))
                        .ifPresent(it -> cluster.change(cluster.document(), it));
            }
        }
        cluster.runTo(end);
    }

    private static void runUntil(SimulatedCluster cluster, BooleanSupplier condition) {
        for (int steps = 0; !condition.getAsBoolean(); steps++) {
            assertTrue(steps < 200, "it never happens");
            cluster.step();
        }
    }

    private static UnaryOperator<Element> drain(SimulatedCluster cluster, NodeName host) {
        return document -> Drain.begin(document, host, cluster.now());
    }

    @Test
    void anotherHostIsEmptyAndStaysSo() {
        var cluster = cluster(true, "");

        besideBig(cluster, drain(cluster, N1));

        assertEquals(new HostState.Empty(), view(cluster).host(N1));
        follow(cluster, 600, () -> assertEquals(new HostState.Empty(), view(cluster).host(N1)));
        assertTrue(view(cluster).isSettled());
    }

    @Test
    void anotherHostIsKnownToBeBlocked() {
        var cluster = cluster(true, NOWHERE_ELSE);

        besideBig(cluster, drain(cluster, N1));

        assertEquals(
                "disk, small",
                assertInstanceOf(HostState.Blocked.class, view(cluster).host(N1)).names());
    }

    @Test
    void aHostWhoseVmWaitsForTheMigrationIsNotBlocked() {
        var cluster =
                cluster(
                        true,
                        "<rsc_order id='after' first='big' then='small'/><rsc_colocation id='apart' rsc='small' with-rsc='big' score='-INFINITY'/><rsc_location id='x' rsc='small' node='n4' score='-INFINITY'/>");
        besideBig(cluster, document -> document);

        cluster.change(cluster.document(), drain(cluster, N1).apply(cluster.document()));

        follow(
                cluster,
                900,
                () ->
                        assertFalse(
                                view(cluster).host(N1) instanceof HostState.Blocked,
                                view(cluster).host(N1).toString()));
        assertEquals(new HostState.Empty(), view(cluster).host(N1));
    }

    @Test
    void neitherEndOfTheMigrationIsEmptyWhileAnythingRunsOrIsDueThere() {
        for (NodeName end : List.of(N2, N3)) {
            faults.clear();
            var cluster = cluster(true, "");
            besideBig(cluster, document -> document);
            cluster.change(cluster.document(), drain(cluster, end).apply(cluster.document()));
            var saidEmpty = new boolean[1];

            follow(
                    cluster,
                    1500,
                    () -> {
                        boolean isEmpty = view(cluster).host(end) instanceof HostState.Empty;
                        assertTrue(isEmpty || !saidEmpty[0], "the verdict was taken back");
                        assertFalse(
                                isEmpty
                                        && cluster.running()
                                                .host("big")
                                                .filter(end::equals)
                                                .isPresent());
                        saidEmpty[0] = isEmpty;
                    });

            assertTrue(saidEmpty[0]);
        }
    }

    @Test
    void aHostIsNotEmptyBeforeWhatWasStoppedThereRunsElsewhere() {
        var cluster = cluster(false, "");
        faults.put("small " + Task.START, SLOW);

        cluster.change(
                cluster.document(),
                MigrationRule.begin(cluster.document(), "big", N3, cluster.now()));
        cluster.change(cluster.document(), drain(cluster, N1).apply(cluster.document()));

        follow(
                cluster,
                60,
                () ->
                        assertFalse(
                                view(cluster).host(N1) instanceof HostState.Empty
                                        && cluster.running().host("small").isEmpty()));
    }

    @Test
    void aHostIsNotEmptyBeforeTheHistoryOfAFailedMigrationIsCleanedUp() {
        var cluster = cluster(true, "");
        faults.put("small " + Task.MIGRATE_TO, new Fault.Fails(Fault.Done.EVERYTHING));
        cluster.change(cluster.document(), drain(cluster, N1).apply(cluster.document()));
        runUntil(
                cluster,
                () ->
                        OperationHistories.of(cluster.document()).migrations().stream()
                                .anyMatch(RecordedMigration::hasFailed));
        // The probes come first; what is left to stop on the source begins together with big.
        runUntil(
                cluster,
                () ->
                        view(cluster).snapshot().observe().primitives().stream()
                                .noneMatch(it -> it.migration().isInDoubt()));

        besideBig(cluster, document -> document);

        assertEquals(new HostState.Draining(List.of()), view(cluster).host(N1));
    }

    private SimulatedCluster withNewDcDuringMigration() {
        var cluster = cluster(true, "");
        besideBig(cluster, document -> document);
        cluster.membership().killController(cluster.coordinator().orElseThrow());
        follow(cluster, 30, () -> {});
        return cluster;
    }

    /// The DC would record a probe that takes longer than its timeout as failed.
    @Test
    void aNewDcWaitsAsLongAsTheMigrationMayTake() {
        var cluster = withNewDcDuringMigration();

        List<Step> steps =
                view(cluster).snapshot().schedule().graph().steps().stream()
                        .filter(it -> it.resource().filter(vm -> vm.id().equals("big")).isPresent())
                        .filter(it ->
                                it.target().filter(host -> N2.isSame(host.name())).isPresent())
                        .toList();

        assertEquals(List.of("big_monitor_0"), steps.stream().map(Step::key).toList());
        long timeout = Long.parseLong(steps.getFirst().meta("timeout").orElseThrow());
        assertTrue(timeout > Duration.ofHours(1).toMillis(), () -> timeout + " ms");
        follow(cluster, 600, () -> {});
        assertEquals(Optional.of(N3), cluster.running().host("big"));
    }

    @Test
    void cancelSaysThatANewDcCannotSeeTheMigration() {
        var cluster = withNewDcDuringMigration();
        var cancel = new CancelMigration("big");

        assertEquals(Optional.empty(), cancel.objection(cluster.document()));
        assertEquals(
                RequestRefusal.of(
                        "The new DC can't see whether big is migrating. If it is, end that with `virsh domjobabort DOMAIN` on n2."),
                cancel.refusal(ChangePlan.of(view(cluster).snapshot(), cancel)));
    }

    @Test
    void aJoinErasesAMigrationFromTheDcWhichStillWaitsForIt() {
        var cluster = cluster(true, "");
        cluster.membership().shutDown(N1);
        runUntil(cluster, () -> cluster.coordinator().equals(Optional.of(N2)));
        besideBig(cluster, document -> document);
        int transitions = cluster.transitions();

        cluster.membership().boot(N1);
        follow(cluster, 60, () -> {});

        assertEquals(Optional.of(N2), cluster.coordinator());
        assertTrue(cluster.host(N2).outgoingMigration("big").isPresent());
        assertEquals(List.of(), OperationHistories.of(cluster.document()).migrations("big"));
        assertEquals(transitions, cluster.transitions());
        follow(cluster, 600, () -> {});
        assertEquals(Optional.of(N3), cluster.running().host("big"));
    }

    @Test
    void cancelSaysTheSameOfTheGroupOfThatVm() {
        var cluster = withNewDcDuringMigration();
        Element grouped =
                cluster.document()
                        .changingChild(
                                "configuration",
                                it ->
                                        it.changingChild(
                                                "resources",
                                                all ->
                                                        all.withChildren(
                                                                all.children().stream()
                                                                        .map(one ->
                                                                                one.id()
                                                                                                .equals(
                                                                                                        "big")
                                                                                        ? Element
                                                                                                .of(
                                                                                                        "group",
                                                                                                        "id",
                                                                                                        "stack")
                                                                                                .adding(
                                                                                                        one)
                                                                                        : one)
                                                                        .toList())));
        var cancel = new CancelMigration("stack");

        assertEquals(
                RequestRefusal.of(
                        "The new DC can't see whether big is migrating. If it is, end that with `virsh domjobabort DOMAIN` on n2."),
                cancel.refusal(ChangePlan.of(view(cluster).snapshot().with(grouped), cancel)));
    }

    @Test
    void anotherMigrationIsFinished() {
        var cluster = cluster(true, "");

        besideBig(cluster, document -> MigrationRule.begin(document, "small", N4, cluster.now()));

        assertInstanceOf(
                Progress.Done.class, new MigrateResource("small", N4).progress(view(cluster)));
        assertTrue(MigrationRule.isUnderWay(cluster.document(), "big"));
        follow(cluster, 600, () -> {});
        assertEquals(Optional.of(N3), cluster.running().host("big"));
    }

    @Test
    void nothingIsChangedWhileAMigrationIsQueued() {
        var cluster = cluster(true, "");
        besideBig(cluster, document -> document);
        Element expired =
                MigrationRule.begin(
                        cluster.document(), "fence", N4, cluster.now().minus(Duration.ofHours(1)));
        Element queued = MigrationRule.begin(expired, "small", N4, cluster.now());
        cluster.change(cluster.document(), queued);

        assertTrue(view(cluster).isSettled("fence"));
        assertEquals(Optional.empty(), PendingChanges.due(view(cluster)));
    }

    @Test
    void underPacemakersPolicyNothingIsChangedMeanwhile() {
        var cluster = cluster(true, "");
        cluster.change(
                cluster.document(),
                MigrationRule.begin(
                        MigrationRule.begin(cluster.document(), "big", N3, cluster.now()),
                        "small",
                        N4,
                        cluster.now()));
        cluster.runTo(cluster.now().plusSeconds(180));

        assertTrue(PendingChanges.due(view(cluster)).isPresent());
        assertEquals(
                Optional.empty(),
                PendingChanges.due(
                        ClusterView.of(cluster.document(), cluster.now(), Policy.PACEMAKER)));
    }

    @Test
    void aRestartIsReportedAsDone() {
        var cluster = cluster(true, "");
        cluster.change(
                cluster.document(), Restart.begin(cluster.document(), "small", cluster.now()));
        cluster.runTo(cluster.now().plusSeconds(120));

        besideBig(cluster, document -> Restart.end(document, "small"));

        assertInstanceOf(Progress.Done.class, new RestartResource("small").progress(view(cluster)));
    }

    @Test
    void aMaintenanceRunBeginsTheWorkOnAnotherHost() {
        var cluster = cluster(true, "");
        cluster.change(cluster.document(), MaintenanceRun.begin(cluster.document(), List.of(N1)));
        cluster.change(cluster.document(), PendingChanges.due(view(cluster)).orElseThrow());

        besideBig(cluster, document -> document);

        assertEquals(MaintenanceRun.State.WORKING, MaintenanceRun.of(cluster.document()).get(N1));
    }
}
