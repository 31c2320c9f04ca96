package io.systole.hosts;

import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.Software.GUESTS;
import static io.systole.hosts.cluster.Software.LIBVIRT;
import static io.systole.hosts.cluster.Software.SYSTEMD;
import static io.systole.hosts.comparison.RecoveryCluster.APP;
import static io.systole.hosts.comparison.RecoveryCluster.DB;
import static io.systole.hosts.comparison.RecoveryCluster.WEB;
import static io.systole.hosts.comparison.RecoveryCluster.hasStarted;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.Operation;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.cluster.ServiceWatch;
import io.systole.hosts.comparison.RecoveryCluster;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/// A recovery waits neither for a migration nor for the service of another VM, and the dependants follow. Both would take longer than
/// the test waits.
@RealHosts({GUESTS, LIBVIRT, SYSTEMD})
@Order(RealHosts.LONG)
class TimelyRecoveryIT {

    @Test
    void aDatabaseComesBackAtOnceAndItsApplicationRestartsAfterIt() throws IOException {
        try (var hosts = RecoveryCluster.start()) {
            loseTheHostOfTheMigratingDatabase(hosts);
            loseTheDatabaseWhileTheApplicationMigrates(hosts);
            loseAGuestWhileAServiceIsAwaited(hosts);
        }
    }

    private static void loseTheHostOfTheMigratingDatabase(RecoveryCluster hosts) {
        hosts.place(hosts.third(), hosts.dc(), hosts.second());
        var watch = hosts.cluster().watch();
        hosts.migrateSlowly(DB, hosts.second());
        hosts.third().cutPower();
        assertRestartedInOrder(hosts, watch);
    }

    private static void loseTheDatabaseWhileTheApplicationMigrates(RecoveryCluster hosts) {
        hosts.place(hosts.third(), hosts.dc(), hosts.second());
        var watch = hosts.cluster().watch();
        hosts.migrateSlowly(APP, hosts.second());
        hosts.third().cutPower();
        assertRestartedInOrder(hosts, watch);
        assertEquals(
                List.of(1),
                watch.operations("migrate_to", APP).stream().map(Operation::exitCode).toList());
        assertEquals(hosts.second().name(), hosts.cluster().where(APP));
    }

    private static void loseAGuestWhileAServiceIsAwaited(RecoveryCluster hosts) throws IOException {
        var watch = hosts.cluster().watch();
        hosts.restartWithoutService();
        hosts.crash(WEB);
        until("web runs again", () -> hasStarted(watch, WEB));

        assertEquals(List.of(), watch.operations("start", APP));
        String status = hosts.daemon().attempt("status").output().replaceAll("\\s+", " ");
        assertTrue(status.contains("waits for the service of " + DB + ", until"), status);

        hosts.serve();
        until("the application runs again", () -> hasStarted(watch, APP));
        String cib = hosts.dc().run("cibadmin --query");
        assertFalse(cib.contains("systole-unhealthy"), "db is reported as unhealthy");
    }

    private static void assertRestartedInOrder(RecoveryCluster hosts, ServiceWatch watch) {
        until("the application has been restarted", () -> hasStarted(watch, APP));
        hosts.cluster().endFaults();
        hosts.cluster().untilIdle();
        assertEquals(1, watch.operations("start", DB).size());
        assertTrue(ended(watch, "stop", APP).isBefore(ended(watch, "start", DB)));
        assertTrue(ended(watch, "start", DB).isBefore(ended(watch, "start", APP)));
        assertEquals(
                List.of(),
                watch.interruptionsOfGuests().stream().filter(it -> it.contains(WEB)).toList());
    }

    private static Instant ended(ServiceWatch watch, String action, String vm) {
        return watch.operations(action, vm).getFirst().at();
    }
}
