package io.systole.hosts;

import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.ConfigurationPart.domain;
import static io.systole.hosts.cluster.Software.GUESTS;
import static io.systole.hosts.cluster.Software.LIBVIRT;
import static io.systole.hosts.cluster.Software.SYSTEMD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.Operation;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.cluster.SlowMigration;
import io.systole.hosts.machine.Host;
import io.systole.hosts.operator.Systoled;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A host is undrained while its guest is being copied. Pacemaker 3 answers that change with an election, after which the
/// DC decides nothing until the migration has ended.
@RealHosts({GUESTS, LIBVIRT, SYSTEMD})
class InterruptedDrainIT {
    @Test
    void theMigrationIsAbortedAndTheGuestKeepsRunning() throws Exception {
        try (var cluster = ClusterSetup.of("xen1", "xen2").withFencing().start()) {
            cluster.hosts().forEach(Host::enableLibvirt);
            cluster.coordinator()
                    .run("crm_attribute --type op_defaults --name timeout --update 60s");
            cluster.add(domain("big").withTimeout("migrate_to", "20min"));
            try (var first = Systoled.on(cluster.host("xen1"));
                    var second = Systoled.on(cluster.host("xen2"))) {
                until(
                        "the daemons follow the cluster",
                        () -> first.isConnected() && second.isConnected());
                drainAndUndrain(cluster, cluster.host(cluster.where("big")), first);
            }
            assertEquals(1, cluster.boots("big"));
        }
    }

    private static void drainAndUndrain(Cluster cluster, Host source, Systoled operator) {
        var watch = cluster.watch();
        cluster.nextTime("migrate_to", "big", SlowMigration.of("big"));
        operator.systole("drain %s --yes --no-wait".formatted(source));
        until("big is being copied", () -> SlowMigration.leaves(source));

        String answer = operator.systole("undrain %s --yes".formatted(source));
        assertTrue(answer.contains(source + " is ready, and runs big"), answer);
        assertFalse(SlowMigration.leaves(source), answer);
        cluster.untilIdle();
        assertEquals(source.name(), cluster.where("big"));
        assertEquals(
                List.of(1),
                watch.operations("migrate_to", "big").stream().map(Operation::exitCode).toList());
        assertEquals(List.of(), watch.interruptionsOfGuests());
        until("crm_mon shows no failure", () -> cluster.failures().isEmpty());
    }
}
