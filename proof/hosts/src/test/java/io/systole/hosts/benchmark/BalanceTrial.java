package io.systole.hosts.benchmark;

import static io.systole.hosts.cluster.Await.pause;
import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.ConfigurationPart.domain;
import static io.systole.hosts.cluster.Software.GUESTS;
import static io.systole.hosts.cluster.Software.LIBVIRT;
import static io.systole.hosts.cluster.Software.SYSTEMD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.machine.Host;
import io.systole.hosts.operator.Systoled;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Load reports and `balance` with libvirt. It takes a quarter of an hour, and needs a machine that is otherwise idle.
@RealHosts({GUESTS, LIBVIRT, SYSTEMD})
class BalanceTrial {
    private static final Pattern CPU = Pattern.compile("xen1 .* CPU (\\d+) %");

    @Test
    void reportsCauseNoTransitionAndABusyGuestIsMovedLive() throws Exception {
        try (Cluster cluster = ClusterSetup.of("xen1", "xen2").start()) {
            for (Host host : cluster.hosts()) host.run("start-libvirt");
            Host xen1 = cluster.host("xen1");
            Host xen2 = cluster.host("xen2");
            xen1.run(
                    "crm_attribute --type rsc_defaults --name resource-stickiness --update 100; crm_attribute --name balance-memory --update 100; crm_attribute --name cluster-recheck-interval --update 1h");
            cluster.standby(xen2);
            // Each uses a core. Lighter guests would both have to move, to offset the DC's own
            // load.
            cluster.add(
                    domain("spinning1").withParameter("force_stop", "true"),
                    domain("spinning2").withParameter("force_stop", "true"));
            cluster.endStandby(xen2);
            cluster.untilIdle();
            var watch = cluster.watch();
            try (var first = Systoled.on(xen1);
                    var second = Systoled.on(xen2)) {
                until("both follow the cluster", () -> first.isConnected() && second.isConnected());
                pause(Duration.ofSeconds(10));
                String version = cluster.version();
                int transitions = cluster.logged("Transition \\d+ \\(Complete").size();
                assertTrue(transitions > 0);
                pause(Duration.ofMinutes(10));
                assertEquals(version, cluster.version());
                assertEquals(transitions, cluster.logged("Transition \\d+ \\(Complete").size());
                String status = second.systole("status");
                System.out.println(status);
                int cpu =
                        Integer.parseInt(
                                CPU.matcher(status).results().findFirst().orElseThrow().group(1));
                // The hosts share one machine's memory, so the CPU must be what makes xen1 full.
                xen1.run(
                        "crm_attribute --name balance-cpu --update " + Math.clamp(cpu - 1, 1, 100));
                cluster.untilIdle();
                String moves = second.systole("balance");
                System.out.println(moves);
                assertTrue(moves.contains(": xen1 CPU "), moves);
                assertNotEquals(cluster.where("spinning1"), cluster.where("spinning2"), moves);
            }
            assertEquals(List.of(), watch.interruptionsOfGuests());
        }
    }
}
