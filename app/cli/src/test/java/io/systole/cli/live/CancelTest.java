package io.systole.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.status.OperationHistories;
import io.systole.control.cluster.edit.CibValues;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.simulated.Fault;
import io.systole.simulated.SimulatedCluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A migration is ended while it is copying.
class CancelTest extends SimulatedCommands {
    @BeforeEach
    void useLibvirt() {
        cluster = started("VirtualDomain");
    }

    @Test
    void aCancelledVmNeverLeavesAndNoConstraintRemains() {
        Element before = cluster.document();
        begin("migrate domU1 xen2");
        assertEquals(0, type("cancel domU1"), () -> out + err);
        assertReported("0 resources move live");
        assertReported("domU1 stays on xen1: its migration to xen2 is cancelled.");
        assertReported("domU1 could not migrate from xen1 to xen2: it was cancelled.");
        assertReported("domU1 runs on xen1");
        assertNeverLeft();
        assertTrue(CibValues.hasSameConfiguration(before, cluster.document()));
    }

    @Test
    void withoutSystoledThePlanDoesNotPromiseThatTheVmStays() {
        cluster = started(document -> withoutHomes(withAgent(document, "VirtualDomain")), _ -> {});
        begin("migrate domU1 xen2");
        assertEquals(0, type("cancel domU1"), () -> out + err);
        assertReported("domU1 will probably arrive on xen2");
        assertFalse(out.contains("stays on xen1"), out);
        assertEquals(2, cluster.running().counters("domU1", cluster.now()).migrations());
        assertNothingStopped();
    }

    @Test
    void aVmThatArrivesDuringADrainAllTheSameIsAnError() {
        cluster = started(document -> withoutHomes(withAgent(document, "VirtualDomain")), _ -> {});
        begin("drain xen1");
        assertEquals(12, type("cancel domU1"), () -> out + err);
        assertReported("could not be cancelled: domU1 has left xen1, and runs on xen2.");
    }

    /// libvirt keeps copying after the agent has been killed.
    @Test
    void aVmInDoubtIsReportedAsSuchAndMigratesBack() {
        var isFirst = new AtomicBoolean(true);
        cluster =
                new SimulatedCluster(
                        withoutHomes(
                                withMigrateOptions(
                                        withAgent(cluster.document(), "VirtualDomain"), "--p2p")),
                        SimulatedCluster.Setup.usual(1)
                                .with((call, _) ->
                                        Optional.<Fault>of(new Fault.Slow(Duration.ofMinutes(22)))
                                                .filter(_ ->
                                                        call.is(Task.MIGRATE_TO)
                                                                && isFirst.getAndSet(false))));
        cluster.powerOn();
        cluster.runTo(cluster.now().plusSeconds(300));
        NodeName source = host("domU1").orElseThrow();
        begin("migrate domU1");

        assertEquals(0, type("cancel domU1"), () -> out + err);

        assertReported("is in doubt");
        assertReported("domU1 runs on %s.".formatted(source));
        cluster.runTo(cluster.now().plusSeconds(600));
        assertEquals(Optional.of(source), host("domU1"));
        assertEquals(2, cluster.running().counters("domU1", cluster.now()).migrations());
        assertNothingStopped();
    }

    @Test
    void itDoesNotAskAboutTheOutagesOfTheDrain() {
        Element state =
                Element.of("clone", "id", "states")
                        .adding(
                                Element.of("meta_attributes", "id", "meta")
                                        .adding(
                                                Element.of(
                                                        "nvpair",
                                                        "id",
                                                        "p",
                                                        "name",
                                                        "promotable",
                                                        "value",
                                                        "true")))
                        .adding(
                                Element.of(
                                        "primitive",
                                        "id",
                                        "state",
                                        "class",
                                        "ocf",
                                        "provider",
                                        "pacemaker",
                                        "type",
                                        "Stateful"));
        Element home =
                Element.of(
                        "rsc_location",
                        "id",
                        "promoted",
                        "rsc",
                        "states",
                        "role",
                        "Promoted",
                        "node",
                        "xen1",
                        "score",
                        "1000");
        cluster =
                started(document ->
                        withAgent(document, "VirtualDomain")
                                .changingChild(
                                        "configuration",
                                        it ->
                                                it.changingChild(
                                                                "resources",
                                                                all -> all.adding(state))
                                                        .changingChild(
                                                                "constraints",
                                                                all -> all.adding(home))));
        begin("drain xen1 --yes");

        assertEquals(0, type("cancel domU1"), () -> out + err);

        assertReported("1 outage");
        assertEquals(1, out.split("domU1 stays on xen1", -1).length - 1, out);
        assertEquals(Optional.of(XEN1), host("domU1"));
    }

    @Test
    void undrainCancelsWhatIsLeaving() {
        begin("drain xen1");
        assertEquals(0, type("undrain xen1"), () -> out + err);
        assertNeverLeft();
    }

    @Test
    void duringADrainTheVmStaysUntilTheDrainIsRepeated() {
        begin("drain xen1");
        assertEquals(0, type("cancel domU1"), () -> out + err);
        assertReported("To move it after all: systole drain xen1");
        assertNeverLeft();
        type("why xen1");
        assertReported("domU1 stays: its migration was cancelled. To move it: systole drain xen1");

        assertEquals(0, type("drain xen1"), () -> out + err);
        assertEquals(Optional.of(XEN2), host("domU1"));
        assertNothingStopped();
    }

    @Test
    void aMaintenanceRunDoesNotRepeatACancelledMigration() {
        assertEquals(1, type("maintenance run xen1 --work false"), () -> out + err);
        begin("undrain xen1");
        assertEquals(0, type("cancel domU1"), () -> out + err);
        assertEquals(0, type("maintenance resume --work true"), () -> out + err);
        cluster.runTo(cluster.now().plusSeconds(600));
        assertEquals(Optional.of(XEN2), host("domU1"));
        assertEquals(1, cluster.running().counters("domU1", cluster.now()).migrations());
    }

    @Test
    void aShutdownMigratesAVmThatWasToStay() {
        begin("drain xen1");
        type("cancel domU1");
        cluster.membership().shutDown(XEN1);
        cluster.runTo(cluster.now().plusSeconds(120));
        assertEquals(Optional.of(XEN2), host("domU1"));
        assertNothingStopped();
    }

    @Test
    void aCancelledMigrationCanBeRepeatedAtOnce() {
        begin("migrate domU1 xen2");
        type("cancel domU1");
        assertEquals(List.of(), OperationHistories.of(cluster.document()).migrations());
        begin("migrate domU1 xen2");
    }

    @Test
    void aPinnedVmIsRefused() {
        begin("pin domU1 xen2");
        assertRefused("`systole unpin domU1`");
    }

    @Test
    void xenCanBeCancelledToo() {
        cluster = started("Xen");
        begin("migrate domU1 xen2");
        assertEquals(0, type("cancel domU1"), () -> out + err);
        assertNeverLeft();
    }

    @Test
    void anotherAgentIsRefused() {
        cluster = started("Dummy");
        begin("migrate domU1 xen2");
        assertRefused("only migrations by the agents VirtualDomain (on qemu:///system) and Xen");
    }

    @Test
    void withoutAMigrationNothingChanges() {
        Element before = cluster.document();
        assertEquals(0, type("cancel domU1"), () -> out + err);
        assertReported("domU1 is not being migrated.");
        assertEquals(before, cluster.document());
    }

    private void begin(String command) {
        assertEquals(0, type(command + " --no-wait"), () -> out + err);
        cluster.runTo(cluster.now().plusSeconds(3));
        assertTrue(cluster.migrations().containsKey("domU1"));
    }

    private void assertRefused(String why) {
        Element before = cluster.document();
        assertEquals(12, type("cancel domU1"), () -> out + err);
        assertTrue(err.contains(why), err);
        assertEquals(before, cluster.document());
    }

    private void assertNeverLeft() {
        cluster.runTo(cluster.now().plusSeconds(600));
        assertEquals(Optional.of(XEN1), host("domU1"));
        assertEquals(0, cluster.running().counters("domU1", cluster.now()).migrations());
        assertNothingStopped();
    }

    private static SimulatedCluster started(String agent) {
        var made = started(document -> withAgent(document, agent));
        made.change(made.document(), withoutHomes(made.document()));
        made.runTo(made.now().plusSeconds(60));
        return made;
    }

    private static Element withAgent(Element element, String type) {
        boolean isVm = element.is("primitive") && element.id().startsWith("domU");
        return isVm
                ? element.with("type", type)
                : element.withChildren(
                        element.children().stream().map(it -> withAgent(it, type)).toList());
    }
}
