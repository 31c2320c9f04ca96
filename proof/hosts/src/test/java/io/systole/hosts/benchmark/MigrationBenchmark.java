package io.systole.hosts.benchmark;

import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.ConfigurationPart.domain;
import static io.systole.hosts.cluster.Software.GUESTS;
import static io.systole.hosts.cluster.Software.LIBVIRT;
import static io.systole.hosts.cluster.Software.SYSTEMD;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.cluster.Scheduler;
import io.systole.hosts.machine.Host;
import io.systole.hosts.operator.Systoled;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

/// How long a recovery takes in an idle cluster and during a migration of two minutes, and what becomes of a busy guest. The
/// clusters have libvirt and `systoled`.
@RealHosts({GUESTS, LIBVIRT, SYSTEMD})
class MigrationBenchmark {
    private static final String TWO_MINUTES =
            """
            virsh migrate-setspeed big 1
            "$agent" migrate_to & migration=$!
            until virsh domjobinfo big | grep 'Data processed: *[1-9]'; do sleep 0.1; done
            touch /run/crawling
            timeout 120 tail --pid $migration -s 0.1 -f /dev/null
            rm /run/crawling
            virsh migrate-setspeed big 1000
            wait $migration
            """;

    @Test
    void recoveries() throws Exception {
        try (var beside = Executors.newSingleThreadExecutor()) {
            var stock = beside.submit(() -> play(Scheduler.STOCK));
            assertEquals(List.of(), play(Scheduler.SYSTOLE));
            stock.get();
        }
    }

    /// @return the interruptions of the migrating guest
    private static List<String> play(Scheduler scheduler) throws IOException {
        String[] names = {"xen1", "xen2", "xen3"};
        try (Cluster cluster =
                ClusterSetup.of(names).withFencing().scheduler(scheduler, names).start()) {
            for (Host host : cluster.hosts()) host.enableLibvirt();
            Host dc = cluster.coordinator();
            List<Host> others = cluster.hosts().stream().filter(it -> it != dc).toList();
            Host second = others.getFirst();
            Host third = others.getLast();
            cluster.add(
                    domain("big").withParameter("force_stop", "true"),
                    domain("small").withParameter("force_stop", "true"));
            dc.run("cibadmin --modify --xml-text '<op id=\"big-migrate_to\" timeout=\"20min\"/>'");
            place(cluster, "big", dc);
            var watch = cluster.watch();
            try (var _ = Systoled.on(dc);
                    var _ = Systoled.on(second)) {
                for (boolean isMigrating : List.of(false, true))
                    for (boolean isHostLost : List.of(false, true)) {
                        place(cluster, "small", third);
                        if (isMigrating)
                            beginMigration(
                                    cluster, cluster.where("big").equals(dc.name()) ? second : dc);
                        System.out.printf(
                                "%s, %s, %s: %.1f s%n",
                                scheduler,
                                isMigrating ? "during a migration" : "idle",
                                isHostLost ? "lost host" : "crashed guest",
                                recovery(cluster, third, isHostLost));
                        cluster.repair();
                        cluster.untilComplete();
                        cluster.untilIdle();
                    }
            }
            var interruptions =
                    watch.interruptionsOfGuests().stream()
                            .filter(it -> !it.contains("small"))
                            .toList();
            System.out.printf("%s, interruptions of big: %s%n", scheduler, interruptions);
            return interruptions;
        }
    }

    private static void place(Cluster cluster, String vm, Host host) {
        cluster.move(vm, host);
        cluster.untilOn(vm, host);
        cluster.untilIdle();
        cluster.clearConstraints();
        host.run("crm_resource --cleanup");
        cluster.untilIdle();
    }

    private static void beginMigration(Cluster cluster, Host target) {
        Host source = cluster.host(cluster.where("big"));
        cluster.nextTime("migrate_to", "big", TWO_MINUTES);
        cluster.move("big", target);
        until("big is being copied", () -> source.attempt("test -e /run/crawling").succeeded());
    }

    /// In seconds until `small` runs again. For a crash they count from its failed monitor, which may come at any time.
    private static double recovery(Cluster cluster, Host host, boolean isHostLost) {
        var watch = cluster.watch();
        Instant struck = Instant.now();
        if (isHostLost) host.cutPower();
        else host.run("kill -KILL $(cat /run/libvirt/qemu/small.pid)");
        until("small runs again", () -> !watch.operations("start", "small").isEmpty());
        Instant since =
                isHostLost
                        ? struck
                        : watch.operations("monitor", "small").stream()
                                .filter(it -> it.exitCode() != 0)
                                .findFirst()
                                .orElseThrow()
                                .at();
        return Duration.between(since, watch.operations("start", "small").getFirst().at())
                        .toMillis()
                / 1000.0;
    }

    @Test
    void busyGuest() throws Exception {
        try (var beside = Executors.newSingleThreadExecutor()) {
            var stock = beside.submit(() -> drainBusyGuest(Scheduler.STOCK));
            assertEquals(List.of(), drainBusyGuest(Scheduler.SYSTOLE));
            stock.get();
        }
    }

    /// It rewrites 4 MiB all the time, and is copied at 4 MiB/s.
    private static List<String> drainBusyGuest(Scheduler scheduler) throws IOException {
        try (Cluster cluster =
                ClusterSetup.of("xen1", "xen2").scheduler(scheduler, "xen1", "xen2").start()) {
            for (Host host : cluster.hosts()) host.run("start-libvirt");
            cluster.add(
                    domain("busy")
                            .withParameter("force_stop", "true")
                            .withParameter("migration_speed", "4")
                            .withMeta("migration-max-pause", "2s"));
            Host source = cluster.host(cluster.where("busy"));
            try (var daemon = Systoled.on(source)) {
                until("systoled follows the cluster", daemon::isConnected);
                if (scheduler == Scheduler.STOCK)
                    source.run("crm_attribute --name scheduling-policy --update pacemaker");
                var watch = cluster.watch();
                Instant began = Instant.now();
                cluster.standby(source);
                until(
                        "the first attempt has ended",
                        () -> !watch.operations("stop", "busy").isEmpty());
                long seconds = Duration.between(began, Instant.now()).toSeconds();
                cluster.untilIdle();
                System.out.printf(
                        "%s, busy guest: left after %d s; %s%n",
                        scheduler, seconds, watch.interruptionsOfGuests());
                return watch.interruptionsOfGuests();
            }
        }
    }
}
