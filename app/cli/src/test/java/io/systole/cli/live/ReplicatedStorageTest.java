package io.systole.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.status.DrbdReport;
import io.systole.cli.command.Failure;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.guest.facts.DrbdFence;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Storage that is behind. The double of DRBD has the scores that `DrbdOnMachinesIT` finds with the real one.
@Tag("ci")
class ReplicatedStorageTest extends TextbookCommands {
    private static final NodeName N1 = new NodeName("n1");
    private static final NodeName N2 = new NodeName("n2");

    private Instant resync() throws IOException {
        startReported("drbd-still-syncing");
        cluster.storage().resync("r0", N1, Duration.ofMinutes(10));
        return cluster.now().plus(Duration.ofMinutes(10));
    }

    @Test
    void aRunWaitsForTheResyncAndThenGoesOn() throws IOException {
        Instant end = resync();
        var early = new AtomicBoolean();
        cluster.watch(it ->
                early.compareAndSet(false, Drain.isOn(it, N2) && cluster.now().isBefore(end)));
        expect(
                "maintenance run n2 --work true --yes",
                0,
                "n2 has the only current data of r0",
                "The maintenance run is complete.");
        assertFalse(early.get());
        assertNothingStopped();
    }

    @Test
    void aStandbyByAnotherToolTakesEffectAfterTheResync() throws IOException {
        resync();
        change(it -> CibValues.withAttribute(it, N2, "standby", "on"));
        type("status");
        assertReported("At risk: n2 has the only current data");
        assertNotReported("may be shut down");
        assertTrue(cluster.running().runs("r0", N2));
        pass(700);
        assertEquals(List.of(N1), cluster.running().hosts("r0"));
        assertNothingStopped();
    }

    @Test
    void theShutdownOfAHostIsNotHeldUp() throws IOException {
        resync();
        cluster.membership().shutDown(N2);
        pass(200);
        assertFalse(cluster.host(N2).isUp());
    }

    @Test
    void noHostIsDrainedBeforeItsCommandSucceeds(@TempDir Path folder) throws IOException {
        String ready =
                " --work true --yes --timeout 5m --ready test${IFS}-e${IFS}" + folder + "/{}";
        Files.createFile(folder.resolve("kvm1"));
        expect(
                "maintenance run kvm1 kvm3" + ready,
                Failure.TIMEOUT,
                "web has arrived",
                "The drain of kvm3 waits until the command of --ready succeeds");
        // Any command that waits takes the steps that are due.
        type("start web");
        assertFalse(Drain.isOn(cluster.document(), KVM3));
        Files.createFile(folder.resolve("kvm3"));
        expect("maintenance resume" + ready, 0, "The maintenance run is complete.");
    }

    @Test
    void aMisspelledCommandChangesNothing() {
        Element before = cluster.document();
        expect(
                "maintenance run kvm1 --work true --yes --ready no-such-program",
                1,
                "can't find or run");
        assertTrue(CibValues.hasSameConfiguration(before, cluster.document()));
    }

    @Test
    void twoPrimariesWithoutALinkRefuseEachMove() throws IOException {
        startReported("gfs2-without-constraints");
        change(it ->
                ResourceSettings.with(
                        ResourceSettings.with(it, "erp", "allow-migrate", "true"),
                        "erp",
                        "resource-stickiness",
                        "100"));
        assertEquals(Optional.of(N1), host("erp"));
        cluster.storage().disconnect("r0", N2, Duration.ofMinutes(10));
        pass(5);
        expect("status", 0, "n1 has the only current data of r0, because n2 is not connected");
        expect("drain n1 --force --yes", 12, "n2 is not connected");
        expect("migrate guests n2 --force", 12, "n2 is not connected");
        pass(600);
        expect("drain n1", 0, "erp has arrived on n2");

        assertNothingStopped();
    }

    @Test
    void aMigrationIsAbortedWhenItsTargetLosesTheLink() throws IOException {
        startReported("gfs2-without-constraints");
        change(it -> ResourceSettings.with(it, "erp", "allow-migrate", "true"));
        expect("drain n1 --no-wait", 0);
        pass(3);
        assertTrue(cluster.migrations().containsKey("erp"));
        cluster.storage().disconnect("r0", N2, Duration.ofHours(1));
        pass(600);
        assertEquals(Optional.of(N1), host("erp"));
        assertNothingStopped();
    }

    @Test
    void aCrashedVmWaitsForTheCopyThatItHasWritten() throws IOException {
        startReported("gfs2-without-constraints");
        cluster.storage().putDisks("erp", "r0");
        cluster.storage().disconnect("r0", N2, Duration.ofMinutes(10));
        pass(5);
        change(it -> ResourceSettings.with(it, "erp", "migration-threshold", "1"));
        cluster.resourceFaults().crash("erp");
        pass(300);
        assertEquals(Optional.empty(), host("erp"));
        type("why erp");
        assertReported("n1 has the only current data of r0");
        pass(400);
        assertEquals(Optional.of(N2), host("erp"));
    }

    @Test
    void withoutDrbdsFencingTheLossOfTheOnlyCurrentCopyStartsNothingOnOldData() throws IOException {
        startReported("gfs2-without-constraints");
        cluster.storage().putDisks("erp", "r0");
        cluster.storage().disconnect("r0", N2, Duration.ofMinutes(10));
        pass(5);
        updateFence(N2);
        assertFalse(DrbdFence.isSet(cluster.document(), "r0"), "the old copy has set the fence");
        updateFence(N1);
        pass(60);
        assertEquals(Optional.of(N1), host("erp"));
        expect("status", 0, "If n1 is lost", "can't start");
        cluster.membership().losePower(N1);
        pass(20);
        updateFence(N2);
        assertTrue(DrbdFence.isSet(cluster.document(), "r0"));
        assertFalse(cluster.running().runs("erp", N2));
    }

    @Test
    void theFenceEndsWhenTheCopiesAreConnectedAgain() throws IOException {
        startReported("gfs2-without-constraints");
        cluster.storage().putDisks("erp", "r0");
        cluster.storage().disconnect("r0", N2, Duration.ofMinutes(1));
        pass(5);
        updateFence(N1);
        assertTrue(DrbdFence.isSet(cluster.document(), "r0"));
        pass(600);
        // The double reports only lost links.
        change(it ->
                DrbdFence.updated(
                        new Snapshot(it, cluster.now(), _ -> Policy.CONTINUITY)
                                .withTransient(
                                        N1, DrbdReport.ATTRIBUTE, "r0 current connected none 0 -"),
                        N1));
        assertFalse(DrbdFence.isSet(cluster.document(), "r0"));
    }

    /// Does what `systoled` does on that host.
    private void updateFence(NodeName host) {
        change(it ->
                DrbdFence.updated(new Snapshot(it, cluster.now(), _ -> Policy.CONTINUITY), host));
    }

    @ParameterizedTest
    @CsvSource({
        "connected none, DRBD's fencing is not set up for r0",
        "connecting none, would start on old data",
        "connecting unknown, may start on old data",
        "connecting stonith, can't start"
    })
    void whatALossWouldCostDependsOnDrbdsFencing(String state, String expected) throws IOException {
        startReported("gfs2-without-constraints");
        cluster.report(N2, DrbdReport.ATTRIBUTE, "r0 current %s 0 -".formatted(state));
        pass(5);
        type("doctor");
        assertReported(expected);
    }

    @Test
    void aRefillSaysThatItWaitsForTheResync() throws IOException {
        startReported("gfs2-without-constraints");
        change(it -> ResourceSettings.with(it, "erp", "allow-migrate", "true"));
        expect("drain n1", 0);
        expect("undrain n1 --no-wait", 0);
        while (!cluster.running().runs("r0", N1)) pass(1);
        cluster.storage().resync("r0", N1, Duration.ofMinutes(10));
        expect("undrain n1", 0, "The refill has to wait: n2 has the only current data of r0");
        assertEquals(Optional.of(N1), host("erp"));
        assertNothingStopped();
    }
}
