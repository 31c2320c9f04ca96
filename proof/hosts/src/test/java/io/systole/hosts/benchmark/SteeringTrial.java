package io.systole.hosts.benchmark;

import static io.systole.hosts.cluster.Await.pause;
import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.ConfigurationPart.domain;
import static io.systole.hosts.cluster.Software.GUESTS;
import static io.systole.hosts.cluster.Software.LIBVIRT;
import static io.systole.hosts.cluster.Software.SYSTEMD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.Operation;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.machine.Host;
import io.systole.hosts.operator.Systoled;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Two guests leave a host at 1 MiB/s each, with Systole's defaults. `steady` needs five minutes, and `busy` would never
/// arrive. It is meant for QEMU 9.2 or later, which counts a round every 5 s.
@RealHosts({GUESTS, LIBVIRT, SYSTEMD})
class SteeringTrial {
    @Test
    void aSlowlyConvergingGuestArrivesAndAHopelessOneIsAbortedEarly() throws Exception {
        try (Cluster cluster = ClusterSetup.of("xen1", "xen2").start()) {
            for (Host host : cluster.hosts()) host.run("start-libvirt");
            Host source = cluster.host("xen1");
            Host target = cluster.host("xen2");
            cluster.standby(target);
            source.run("crm_attribute --type rsc_defaults --name resource-stickiness --update 100");
            for (String vm : List.of("steady", "busy")) {
                cluster.add(
                        domain(vm)
                                .withParameter("force_stop", "true")
                                .withParameter("migration_speed", "1"));
                source.run(
                        "cibadmin --modify --xml-text '<op id=\"%s-migrate_to\" timeout=\"20min\"/>'"
                                .formatted(vm));
            }
            cluster.endStandby(target);
            cluster.untilIdle();
            var watch = cluster.watch();
            try (var daemon = Systoled.on(source)) {
                until("systoled follows the cluster", daemon::isConnected);
                Instant began = Instant.now();
                cluster.standby(source);
                while (watch.operations("migrate_to", "steady").isEmpty()) {
                    pause(Duration.ofSeconds(30));
                    System.out.println(
                            source.run("attrd_updater --query --name systole-migrations").strip());
                }
                Operation steady = watch.operations("migrate_to", "steady").getFirst();
                Operation busy = watch.operations("migrate_to", "busy").getFirst();
                String log = source.run("cat /var/log/systoled.log");
                System.out.printf(
                        "%s%ssteady ended after %d s, busy after %d s%n",
                        source.run("qemu-system-x86_64 --version"),
                        log,
                        Duration.between(began, steady.at()).toSeconds(),
                        Duration.between(began, busy.at()).toSeconds());
                assertEquals(0, steady.exitCode());
                assertTrue(log.contains("of busy to xen2, because the guest is too busy"), log);
                until("steady runs on the target", () -> cluster.where("steady").equals("xen2"));
                assertEquals(List.of(), watch.interruptionsOfGuests());
            }
        }
    }
}
