package io.systole.hosts.benchmark;

import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.Software.GUESTS;
import static io.systole.hosts.cluster.Software.LIBVIRT;
import static io.systole.hosts.cluster.Software.SYSTEMD;
import static io.systole.hosts.comparison.RecoveryCluster.APP;
import static io.systole.hosts.comparison.RecoveryCluster.WEB;

import io.systole.hosts.cluster.Operation;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.comparison.RecoveryCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.function.DoubleSupplier;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

/// How much longer the recovery of a killed guest takes during a migration, and while the service of another guest is awaited, than in an
/// idle cluster. Each time is from the monitor that misses the guest to the end of its start, and the median of three.
@RealHosts({GUESTS, LIBVIRT, SYSTEMD})
class RecoveryBenchmark {

    @Test
    void besideAnIdleCluster() throws IOException {
        try (var hosts = RecoveryCluster.start()) {
            hosts.place(hosts.dc(), hosts.dc(), hosts.third());
            double idle = median(() -> recover(hosts));
            double migrating = median(() -> recoverDuringMigration(hosts));
            hosts.restartWithoutService();
            double waiting = median(() -> recover(hosts));
            System.out.printf(
                    "recovery in an idle cluster %.1f s, during a migration %+.1f s, during a waiting start %+.1f s%n",
                    idle, migrating - idle, waiting - idle);
        }
    }

    private static double median(DoubleSupplier once) {
        return DoubleStream.generate(once).limit(3).sorted().toArray()[1];
    }

    /// The migration is repeated at full speed, so that the next one begins with no abort on record.
    private static double recoverDuringMigration(RecoveryCluster hosts) {
        var target =
                hosts.cluster().where(APP).equals(hosts.dc().name()) ? hosts.second() : hosts.dc();
        hosts.migrateSlowly(APP, target);
        hosts.cluster().endFaults();
        double seconds = recover(hosts);
        hosts.cluster().untilOn(APP, target);
        hosts.cluster().untilIdle();
        return seconds;
    }

    private static double recover(RecoveryCluster hosts) {
        var watch = hosts.cluster().watch();
        hosts.crash(WEB);
        until("web runs again", () -> RecoveryCluster.hasStarted(watch, WEB));
        Operation missed =
                watch.operations("monitor", WEB).stream()
                        .filter(it -> it.exitCode() != 0)
                        .findFirst()
                        .orElseThrow();
        double seconds =
                Duration.between(missed.at(), watch.operations("start", WEB).getFirst().at())
                                .toMillis()
                        / 1000.0;
        until(
                "web is monitored again",
                () -> watch.operations("monitor", WEB).getLast().exitCode() == 0);
        return seconds;
    }
}
