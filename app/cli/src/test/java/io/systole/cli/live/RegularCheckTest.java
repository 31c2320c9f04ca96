package io.systole.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cli.Output;
import io.systole.cli.dev.Documents;
import io.systole.cli.dev.Example;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.secret.Disclosure;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.workflow.CheckSettings;
import io.systole.control.cluster.workflow.HardStop;
import io.systole.control.cluster.workflow.PendingChanges;
import io.systole.control.cluster.workflow.Restart;
import io.systole.control.past.history.CibUpdate;
import io.systole.control.past.history.ClusterHistory;
import io.systole.control.past.history.ExplainedDecision;
import io.systole.control.past.history.JournalEntry;
import io.systole.control.request.change.CheckService;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// domU1 is a database with a regular check, and domU2 depends on it.
@Tag("ci")
class RegularCheckTest extends SimulatedCommands {
    private static final String DB = "domU1";
    private static final String APP = "domU2";
    private static final Duration LONG = Duration.ofMinutes(10);

    private int boots(String vm) {
        return cluster.running().counters(vm, cluster.now()).starts();
    }

    private void check(String options) {
        expect(0, "check domU1 mysql://db " + options, "every 10 s, from two hosts");
        pass(30);
    }

    private CheckSettings settings() {
        return CheckSettings.of(cluster.document(), DB).orElseThrow();
    }

    @Test
    void aServiceThatDiesIsReportedUntilItAnswersAndNoMigrationIsBlamed() {
        check("");
        Element healthy = cluster.document();
        pass(600);
        assertEquals(healthy, cluster.document());
        cluster.services().panic(DB);
        pass(50);
        expect(0, "status", "At risk: domU1 is unhealthy: its check has failed since");
        expect(0, "why domU1", "mysql://db: no answer in 10 s");
        expect(0, "cleanup domU1", "stays unhealthy until its check passes");
        pass(2);
        expect(0, "status", "At risk: domU1 is unhealthy");
        expect(14, "drain xen1", "domU1 is unhealthy already");
        assertFalse(Output.shows(out, "after its migration"), out);
        pass(600);
        assertNothingStopped();
        cluster.services().repair(DB);
        pass(25);
        expect(0, "status", "In maintenance");
    }

    @Test
    void aPanickedGuestIsRestartedAndItsDowntimeIsThatOfAClient() {
        check("--restart");
        Instant from = cluster.now();
        var entries =
                new ArrayList<>(
                        List.of(
                                new JournalEntry(
                                        from,
                                        new CibUpdate(cluster.document(), Optional.empty()))));
        cluster.watch(it ->
                entries.add(new JournalEntry(cluster.now(), new CibUpdate(it, Optional.empty()))));
        cluster.services().panic(DB);
        int waited = 0;
        for (; !cluster.checks().answers(DB); waited++) {
            assertTrue(waited < 100 || boots(DB) == 2);
            assertEquals(1, boots(APP));
            if (waited == 55)
                expect(0, "status", "It is restarted when its check has failed for 60 s");
            pass(1);
        }
        pass(60);
        assertEquals(2, boots(APP));
        expect(0, "status", "Protected: all VMs run");
        var reasons =
                ClusterHistory.of(entries).decisions().stream()
                        .flatMap(it ->
                                ExplainedDecision.of(it, _ -> Policy.CONTINUITY, Disclosure.MASKED)
                                        .movements()
                                        .stream())
                        .map(it -> it.because().getFirst())
                        .toList();
        assertEquals(
                "it had waited for the service of domU1", reasons.getLast(), reasons::toString);
        var outages = ClusterHistory.of(entries).timeline().serviceOutages();
        assertEquals(1, outages.size(), outages::toString);
        assertEquals(
                waited, (double) outages.getFirst().within(from, cluster.now()).toSeconds(), 11);
    }

    @Test
    void duringTheRestartStatusAdvisesNoOther() {
        check("--restart");
        cluster.services().panic(DB);
        for (int waited = 0; !Restart.isStopping(cluster.document(), DB); waited++) {
            assertTrue(waited < 100);
            pass(1);
        }
        pass(1);
        expect(0, "status", "domU1 is unhealthy", "It is being restarted.");
        assertFalse(Output.shows(out, "systole restart"), out);
    }

    @Test
    void aGuestThatDiesInItsMigrationIsRestartedByItsNewHost() {
        check("--restart");
        cluster.services().killInMigration(DB);
        type("drain xen1");
        pass(120);
        assertEquals(2, boots(DB));
    }

    @Test
    void aServiceThatFailsAfterEachBootIsRestartedThreeTimesOnAnyHostsAndThenLeftAlone() {
        check("--restart");
        for (int round = 0; round < 4; round++) {
            if (round == 2) type("drain xen1");
            pass(30);
            cluster.services().kill(DB);
            pass(150);
        }
        expect(
                0,
                "status",
                "It is not restarted, because it was restarted 3 times within an hour.");
        type("why domU1");
        assertTrue(
                out.replaceAll("\\s+", " ")
                        .contains("It is not restarted, because it was restarted 3 times"),
                out);
        expect(11, "doctor", "domU1 was restarted 3 times for its check");
        pass(7200);
        assertEquals(4, boots(DB));
    }

    @Test
    void aServiceThatDoesNotComeUpIsRestartedOnce() {
        check("--restart");
        cluster.services().breakDown(DB);
        pass(1800);
        assertEquals(2, boots(DB));
        expect(0, "status", "not known to have passed since its boot");
    }

    @ParameterizedTest
    @CsvSource({
        "suspended, because it is paused",
        "rebooting, passed since its boot",
        "rebooting-and-moved, passed since its boot",
        "unmanaged, unmanaged or in maintenance",
        "paused, whether the service of domU1 answers",
        "witness-cut, domU1 is cut off",
        "macvtap, Protected: all VMs run",
        "macvtap-without-witness, its check could not run"
    })
    void aHealthyGuestIsNotRestarted(String situation, String status) {
        check("--restart");
        switch (situation) {
            case "suspended" -> cluster.checks().suspend(DB, LONG);
            case "rebooting", "rebooting-and-moved" -> cluster.services().boot(DB, XEN1, LONG);
            case "unmanaged", "paused" -> {
                type(
                        situation.equals("paused")
                                ? "check domU1 --pause 2h"
                                : "maintenance on domU1");
                cluster.services().kill(DB);
            }
            case "witness-cut" -> cluster.checks().cut(XEN2, DB, LONG);
            default -> cluster.checks().cut(XEN1, DB, LONG);
        }
        if (situation.endsWith("moved")) type("drain xen1");
        pass(90);
        if (situation.endsWith("without-witness")) cluster.checks().hangDaemon(XEN2, LONG);
        pass(300);
        expect(0, "status", status);
        pass(600);
        assertNothingStopped();
    }

    @Test
    void aWitnessThatStandsStillHidesNoFailure() {
        check("");
        cluster.checks().hangDaemon(XEN2, LONG);
        cluster.services().panic(DB);
        pass(60);
        expect(0, "status", "At risk: domU1 is unhealthy");
    }

    @Test
    void theOldPassOfAWitnessThatHasStoodStillDoesNotCountForANewBoot() {
        check("--restart");
        cluster.checks().hangDaemon(XEN2, Duration.ofSeconds(90));
        pass(40);
        cluster.services().boot(DB, XEN1, LONG);
        pass(900);
        assertNothingStopped();
    }

    @Test
    void anApplicationIsNotRestartedForItsDatabase() {
        check("");
        type("check domU2 http://app/ --restart");
        pass(30);
        cluster.checks().failWith(APP, List.of(DB));
        cluster.services().kill(DB);
        pass(600);
        expect(0, "status", "At risk: domU1 is unhealthy");
        assertReported("domU2 is unhealthy, too");
        // It needs a while to connect again.
        cluster.services().kill(APP);
        cluster.services().repair(DB);
        pass(45);
        cluster.services().repair(APP);
        pass(300);
        assertNothingStopped();
    }

    @Test
    void aVmThatWouldNotStartAgainIsNotRestarted() {
        check("--restart");
        cluster.change(
                cluster.document(),
                ResourceSettings.with(cluster.document(), DB, "on-drain", "stay"));
        for (NodeName host : List.of(XEN1, XEN2))
            cluster.change(
                    cluster.document(), Drain.begin(cluster.document(), host, cluster.now()));
        cluster.services().kill(DB);
        pass(600);
        expect(0, "status", "would not start again");
        assertNothingStopped();
    }

    @Test
    void aFlappingServiceDoesNotKeepTheClusterDeciding() {
        check("");
        int before = cluster.transitions();
        for (int round = 0; round < 50; round++) {
            cluster.services().kill(DB);
            pass(45);
            cluster.services().repair(DB);
            pass(25);
        }
        assertTrue(
                cluster.transitions() - before < 12,
                () -> cluster.transitions() - before + " transitions");
        pass(400);
        expect(0, "status", "Protected");
    }

    @ParameterizedTest
    @ValueSource(strings = {"stop", "restart"})
    void aHardStopDoesNotWaitAndCountsOnce(String command) {
        cluster.services().panic(DB);
        expect(11, command + " domU1 --hard --plan", "loses what it has not written");
        type(command + " domU1 --hard --yes --no-wait");
        pass(6);
        assertEquals(1, cluster.running().counters(DB, cluster.now()).stops());
        // As `systoled` does on the DC.
        for (int step = 0; step < 5; step++) {
            PendingChanges.due(ClusterView.of(cluster.document(), cluster.now(), Policy.CONTINUITY))
                    .ifPresent(it -> cluster.change(cluster.document(), it));
            pass(10);
        }
        type("start domU1");
        assertEquals(List.of(), HardStop.marked(cluster.document()));
        cluster.services().panic(DB);
        type(command + " domU1 --yes --no-wait");
        pass(10);
        assertEquals(Optional.of(XEN1), host(DB));
        type(command + " domU1 --hard --yes --no-wait");
        pass(2);
        assertEquals(
                2,
                cluster.running().counters(DB, cluster.now()).stops(),
                "a stop that is under way is cut short");
    }

    @Test
    void aCheckOfAnEarlierReleaseStaysAsItIs() {
        cluster.change(
                cluster.document(),
                new CheckService(
                                DB,
                                Optional.of(
                                        new CheckSettings(
                                                "http://db/", CheckSettings.DEFAULT_TIMEOUT)))
                        .in(cluster.document(), cluster.now()));
        expect(0, "check domU1 http://db/ --timeout 5m", "passes");
        assertFalse(settings().isRegular());
        expect(0, "doctor", "systole check domU1 --every 10s");
        check("");
        expect(0, "check domU1 tcp://db:3306", "systole check domU1 mysql://db");
        assertFalse(settings().isRegular(), "MySQL would block the host");
    }

    @Test
    void eachSettingStaysUntilItIsChanged() {
        check("--restart-after 2m");
        type("check domU1 --every 30s");
        type("check domU1 --pause 1h");
        type("check domU1 --pause 0");
        assertEquals(
                new CheckSettings(
                        "mysql://db",
                        CheckSettings.DEFAULT_TIMEOUT,
                        Optional.of(Duration.ofSeconds(30)),
                        Optional.of(Duration.ofMinutes(2)),
                        Optional.empty()),
                settings());
        type("check domU1 --no-restart");
        assertEquals(Optional.empty(), settings().restartAfter());
    }

    @ParameterizedTest
    @CsvSource({
        "mysql://me:secret@db, 64, have a password",
        "postgresql://db?password=secret, 64, have a password",
        "mysql://db/shop, 64, is no check",
        "command:../sh, 64, is no check",
        "command:dns, 12, /etc/systole/checks/dns on xen1 and xen2",
        "mysql://db --every 1ms, 64, from 2s to 1h",
        "mysql://db --every 99h, 64, from 2s to 1h",
        "mysql://db --every often, 64, --every needs a time",
        "mysql://db --restart-after 1s, 64, from 20s",
        "mysql://db --restart --no-restart, 64, either",
        "mysql://db --restart --every 0, 12, needs a regular check",
        "tcp://db:3306 --restart, 12, Give mysql://db",
        "--pause 1h, 64, has no check"
    })
    void badInputChangesNothing(String words, int exitCode, String message) {
        Element before = cluster.document();
        expect(exitCode, "check domU1 " + words, message);
        assertFalse(err.contains("secret"), err);
        assertEquals(before, cluster.document());
    }

    @Test
    void aVmThatKeepsCrashingIsARiskForAnHour() {
        for (int i = 0; i < 3; i++) {
            expect(0, "status", "Protected");
            cluster.resourceFaults().crash(APP);
            pass(120);
        }
        expect(0, "status", "At risk: domU2 has failed 3 times on xen2, last at");
        expect(11, "doctor", "systole history domU2");
        pass(3600);
        expect(0, "status", "Protected");
    }

    @Test
    void whileMostServicesFailNoneIsRestarted() {
        cluster = started(_ -> Documents.read(Example.OFFICE).root());
        List<String> desks = List.of("desk-1", "desk-2", "desk-3");
        for (String vm : desks)
            expect(0, "check %s http://%1$s/ --restart".formatted(vm), "passes");
        pass(30);
        desks.forEach(cluster.services()::kill);
        pass(300);
        expect(0, "status", "the network is suspected");
        assertNothingStopped();
        cluster.services().repair("desk-1");
        pass(150);
        assertEquals(List.of(1, 2, 2), desks.stream().map(this::boots).toList());
    }
}
