package io.systole.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.Cib;
import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.ReadResult;
import io.systole.model.Policy;
import io.systole.scheduler.Scheduler;
import io.systole.scheduler.facts.constraint.Constraints;
import io.systole.scheduler.facts.inventory.Inventory;
import io.systole.scheduler.facts.status.InterpretedStatus;
import io.systole.scheduler.order.verification.PlanViolation;
import io.systole.scheduler.order.verification.VerifiedGraph;
import io.systole.transition.Step;
import io.systole.transition.TransitionGraph;
import io.systole.transition.TransitionGraph.Synapse;
import io.systole.transition.TransitionRun;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/// Gives the check the graphs of a faulty planner: one that has overlooked a constraint, or lost an order.
class PlanVerifierTest {
    private static final Instant NOW = Instant.parse("2026-07-01T12:00:00Z");

    private static final String DRAIN =
            """
            nodes xen1 xen2
            service disk on xen1 xen2
            clone disks of disk
            vm web on xen1 migratable
            set xen1 standby
            """;

    @Test
    void storageIsNotStoppedWhileAMigrationMayStillFail() {
        for (String rule : List.of("order disks then web", "colocate web with disks")) {
            var checked = overlooking(rule, DRAIN);
            assertEquals(
                    List.of("web_migrate_from_0", "web_migrate_to_0", "web_stop_0"), run(checked));
            assertTrue(
                    words(checked.prevented())
                            .startsWith(
                                    "the stop of disk on xen1 may come while web runs on xen1 and needs it"));
        }
    }

    @Test
    void instancesFromBeforeACloneBecameUniqueMayStop() {
        String cluster =
                """
                nodes xen1
                service lock on xen1
                service disk on xen1
                group base of lock disk
                clone disks of base globally-unique=true
                """;
        var checked = check(cluster, plan(cluster));
        assertTrue(run(checked).contains("lock_stop_0"));
        assertEquals(List.of(), checked.prevented());
    }

    /// Each round finds one more host that has no room for the second member of the group.
    @Test
    void theLimitOfRoundsIsReportedAndItsHarmPrevented() {
        var few = Scheduler.schedule(read(withSmallHosts(3)), NOW, Policy.CONTINUITY);
        assertTrue(few.warning().isEmpty());

        String cluster = withSmallHosts(13);
        var many = Scheduler.schedule(read(cluster), NOW, Policy.CONTINUITY);
        assertTrue(many.warning().orElse("").contains("limit of 12 rounds"));
        assertEquals(List.of(), run(check(cluster, many.graph())));
    }

    private static String withSmallHosts(int count) {
        var hosts = new StringBuilder("big");
        var sizes = new StringBuilder();
        for (int i = 1; i <= count; i++) {
            hosts.append(" small").append(i);
            sizes.append("memory small").append(i).append(" 1\n");
        }
        return """
        option placement-strategy=utilization
        nodes %1$s
        service lock on %1$s
        service disk on big
        group base of lock disk
        clone disks of base
        vm web on big migratable
        colocate web with disks
        memory disk 2
        memory big 4
        set big standby
        """
                        .formatted(hosts)
                + sizes;
    }

    @Test
    void aMemberOfASetOnALostHostIsNotReady() {
        var checked =
                overlooking(
                        "any db then web",
                        """
                        nodes xen1 xen2
                        fencing
                        vm db on xen1
                        vm web
                        lost xen1
                        """);
        assertFalse(run(checked).contains("web_start_0"));
        assertTrue(run(checked).contains("db_start_0"));
    }

    @Test
    void onMoveKeepIsConsent() {
        assertEquals(
                List.of(), overlooking("order disks then web on-move=keep", DRAIN).prevented());
    }

    @Test
    void aVmThatMayNotMigrateOntoASecondaryKeepsItsPrimary() {
        String cluster =
                DRAIN.replace("of disk", "of disk promotable=true promoted-max=2")
                        + "promoted disk on xen1\nset xen2 master-disk=100\n";
        var checked =
                overlooking("order disks then web first-action=promote then-action=start", cluster);
        assertTrue(
                words(checked.prevented())
                        .contains(
                                "the migrate_to of web on xen1 may come before disk is promoted for it on xen2"));
        assertEquals(List.of(), run(checked));
    }

    @Test
    void nothingIsStoppedForAStartThatIsLeftOut() {
        var checked =
                withoutInputsOf(
                        "shop_start_0", "nodes xen1 xen2\nservice shop on xen1\nset xen1 standby");
        assertEquals(
                "the start of shop on xen2 may come while it is active on xen1",
                words(checked.prevented()));
        assertEquals(List.of(), run(checked));
    }

    @Test
    void aStartThatDoesNotWaitForFencingIsFound() {
        var checked =
                withoutInputsOf(
                        "web_start_0", "nodes xen1 xen2\nfencing\nvm web on xen2\nlost xen2");
        assertEquals(
                "the start of web on xen1 may come while it is active on xen2",
                words(checked.accepted()));
    }

    @Test
    void aStepOfHighestPriorityDoesNotWaitForSuccess() {
        String cluster =
                "nodes xen1 xen2\nservice shop on xen1 priority=INFINITY\nset xen1 standby";
        var stock = Scheduler.schedule(read(cluster), NOW, Policy.PACEMAKER);
        assertEquals(1, stock.violations().size());
        assertEquals(List.of(), check(cluster, plan(cluster)).prevented());
    }

    @Test
    void theRecoveryOfWhatHasFailedContinues() {
        var checked =
                overlooking(
                        "order db then web",
                        """
                        nodes xen1
                        service db on xen1 monitor 10s
                        vm web on xen1
                        failed db monitor on xen1 answering 1
                        """);
        assertEquals(1, checked.accepted().size());
        assertEquals(List.of("db_monitor_10000", "db_start_0", "db_stop_0"), run(checked));
    }

    @Test
    void fencingDoesNotWaitForAMigrationThatIsLeftOut() throws IOException {
        var evacuation =
                Scenario.read(
                        ProjectDirectory.path()
                                .resolve(
                                        "proof/scenarios/src/test/resources/scenarios/a-host-that-is-up-is-evacuated-before-it-is-fenced.txt"));
        String cluster =
                String.join("\n", evacuation.statements()) + "\nservice disk target-role=Stopped\n";
        var checked = overlooking("colocate web with disk", cluster);
        assertEquals(1, checked.prevented().size());
        assertTrue(run(checked).stream().anyMatch(it -> it.startsWith("stonith")));
        assertFalse(run(checked).contains("web_migrate_to_0"));
    }

    @Test
    void storageStaysBeneathTheWaitingVmOfARealCluster() throws IOException {
        var file =
                ProjectDirectory.path()
                        .resolve("proof/scenarios/src/test/resources/recorded")
                        .resolve("vm-waits-on-storage-after-failed-migration.xml");
        Cib cib = ((ReadResult.Read) CibReader.read(Files.readString(file), "report")).cib();
        var schedule =
                Scheduler.schedule(cib, cib.executionDate().orElseThrow(), Policy.CONTINUITY);
        assertEquals(
                List.of("db_monitor_30000"),
                schedule.graph().steps().stream()
                        .filter(it -> it.kind() == Step.Kind.RESOURCE)
                        .map(Step::key)
                        .toList());
        assertTrue(
                schedule.impact().stays().stream()
                        .anyMatch(it -> it.resource().equals("storage:1")));
    }

    private static VerifiedGraph overlooking(String rule, String cluster) {
        return check(cluster + rule, plan(cluster));
    }

    private static VerifiedGraph withoutInputsOf(String key, String cluster) {
        var graph = plan(cluster);
        UnaryOperator<Synapse> cut =
                it ->
                        it.step().key().equals(key)
                                ? new Synapse(it.id(), it.priority(), it.step(), List.of())
                                : it;
        return check(
                cluster,
                new TransitionGraph(graph.header(), graph.synapses().stream().map(cut).toList()));
    }

    private static TransitionGraph plan(String cluster) {
        return Scheduler.schedule(read(cluster), NOW, Policy.CONTINUITY).graph();
    }

    private static VerifiedGraph check(String cluster, TransitionGraph graph) {
        var situation =
                InterpretedStatus.read(Inventory.expand(read(cluster), NOW, Policy.CONTINUITY));
        return VerifiedGraph.of(
                situation, Constraints.resolve(situation.inventory(), situation), graph);
    }

    private static Cib read(String cluster) {
        String document = ScenarioCluster.of(cluster.lines().toList()).document();
        return ((ReadResult.Read) CibReader.read(document, "cluster")).cib();
    }

    private static String words(List<PlanViolation> breaches) {
        return String.join("\n", breaches.stream().map(PlanViolation::words).toList());
    }

    /// The keys of the steps that are carried out, sorted.
    private static List<String> run(VerifiedGraph checked) {
        var keys = new ArrayList<String>();
        var run = TransitionRun.of(checked.graph());
        for (var step = run.next(); step.isPresent(); step = run.next()) {
            if (step.get().kind() != Step.Kind.PSEUDO) keys.add(step.get().key());
            run.confirm(step.get().id());
        }
        assertFalse(run.isStuck());
        return keys.stream().sorted().toList();
    }
}
