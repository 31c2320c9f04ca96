package io.systole.hosts;

import static io.systole.hosts.cluster.Await.pause;
import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.ConfigurationPart.guest;
import static io.systole.hosts.cluster.ConfigurationPart.order;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.cluster.Wave;
import io.systole.hosts.machine.Host;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/// vm1 is migrating live when the coordinator (DC) dies, or only its controller.
///
/// The next coordinator does not know of the migration. No guest whose host is up may be interrupted.
@RealHosts
@Order(RealHosts.LONG)
@Wave
class CoordinatorLossIT {
    private static final Duration SHORT = Duration.ofSeconds(10);

    /// Long enough for the next coordinator to make its first plan during the migration.
    private static final Duration LONG = Duration.ofSeconds(25);

    private static Cluster cluster;

    @BeforeAll
    static void start() {
        cluster = ClusterSetup.textbook("xen1", "xen2", "xen3").start();
        cluster.add(guest("vm1"), guest("vm2"), order("vm1", "vm2"));
    }

    @AfterAll
    static void end() throws Exception {
        cluster.close();
    }

    @Test
    void theControllerDiesOnAThirdHost() {
        Host coordinator = cluster.coordinator();
        List<Host> others = othersThan(coordinator);
        duringMigration(
                others.getFirst(), others.getLast(), SHORT, () -> killController(coordinator));
    }

    @Test
    void theControllerDiesOnTheSource() {
        Host source = cluster.coordinator();
        duringMigration(source, othersThan(source).getFirst(), SHORT, () -> killController(source));
    }

    @Test
    void theControllerDiesOnTheTarget() {
        Host target = cluster.coordinator();
        duringMigration(othersThan(target).getFirst(), target, SHORT, () -> killController(target));
    }

    @Test
    void aThirdHostDiesDuringAShortMigration() {
        Host coordinator = cluster.coordinator();
        List<Host> others = othersThan(coordinator);
        duringMigration(others.getFirst(), others.getLast(), SHORT, coordinator::cutPower);
    }

    @Test
    void aThirdHostDiesDuringALongMigration() {
        Host coordinator = cluster.coordinator();
        List<Host> others = othersThan(coordinator);
        duringMigration(others.getFirst(), others.getLast(), LONG, coordinator::cutPower);
    }

    @Test
    void theTargetDies() {
        Host target = cluster.coordinator();
        duringMigration(othersThan(target).getFirst(), target, LONG, target::cutPower);
    }

    private static void duringMigration(Host source, Host target, Duration time, Runnable failure) {
        cluster.migrationsTake(Duration.ZERO);
        cluster.move("vm1", source);
        cluster.untilOn("vm1", source);
        cluster.untilIdle();

        var watch = cluster.watch();
        cluster.migrationsTake(time);
        cluster.move("vm1", target);
        until("vm1 is on its way", () -> watch.isUnderWay("migrate_to", "vm1"));
        pause(Duration.ofSeconds(3));
        failure.run();

        cluster.untilComplete();
        cluster.untilIdle();
        assertEquals(List.of(), watch.interruptions());
        // A second migrate_to would fail, and replace the record of the first.
        assertEquals(
                List.of(),
                watch.operations("migrate_to", "vm1").stream()
                        .skip(1)
                        .filter(it -> it.exitCode() != 0)
                        .toList());
    }

    private static void killController(Host host) {
        host.kill("pacemaker-controld");
    }

    private static List<Host> othersThan(Host host) {
        return cluster.hosts().stream().filter(other -> other != host).toList();
    }
}
