package io.systole.hosts;

import static io.systole.hosts.cluster.Software.DPKG;
import static io.systole.hosts.cluster.Software.GUESTS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.ConfigurationPart;
import io.systole.hosts.cluster.Packages;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.cluster.Scheduler;
import io.systole.hosts.machine.Command;
import io.systole.hosts.machine.Host;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/// `systole setup` in the founding cluster, which begins with Pacemaker's own scheduler.
@RealHosts({DPKG, GUESTS})
@Order(RealHosts.LONG)
class SetupIT {
    @Test
    void halfAnInstallationSaysSoAndOneCommandCompletesIt() throws IOException {
        Path systole = Packages.systole();
        try (Cluster cluster =
                ClusterSetup.of("xen1", "xen2")
                        .scheduler(Scheduler.STOCK, "xen1", "xen2")
                        .withFencing()
                        .start()) {
            Host dc = cluster.coordinator();
            Host other = cluster.hosts().stream().filter(it -> it != dc).findFirst().orElseThrow();
            dc.run(
                    "crm_attribute --name scheduling-policy --delete; crm_attribute --type rsc_defaults --name resource-stickiness --delete");
            cluster.add(
                    ConfigurationPart.guest("domU1"),
                    ConfigurationPart.guest("domU2"),
                    ConfigurationPart.order("domU1", "domU2"));
            Packages.install(other, systole);
            expect(other, "accept fence-race --reason test", 0);
            expect(other, "status", 0, "At risk: the policy is pacemaker", "systole setup");
            expect(other, "setup", 69, "Install Systole's package on " + dc);

            Packages.install(dc, systole);
            expect(
                    dc,
                    "setup --plan",
                    10,
                    "%s switches".formatted(other),
                    "%s switches".formatted(dc),
                    "continuity");
            expect(dc, "setup", 0, "The policy is continuity from now on.");
            cluster.untilIdle();
            expect(other, "setup", 0, "set up already");
            assertEquals(
                    "100",
                    dc.run(
                            "crm_attribute --type rsc_defaults --name resource-stickiness --query --quiet"));
            assertEquals(List.of(1, 1), List.of(cluster.boots("domU1"), cluster.boots("domU2")));

            expect(dc, "scheduler policy pacemaker", 0);
            expect(dc, "status", 0, "At risk: the policy is pacemaker", "systole setup");
            cluster.nextTime("migrate_to", "domU2", "exit 1");
            expect(
                    dc,
                    "migrate domU2 " + (cluster.where("domU2").equals("xen1") ? "xen2" : "xen1"),
                    12,
                    "rebooted");
            assertEquals(List.of(), cluster.power().fencings());
        }
    }

    private static void expect(Host host, String arguments, int exitCode, String... texts) {
        Command command = host.attempt("systole " + arguments);
        assertEquals(exitCode, command.exitCode(), command.output());
        for (String text : texts)
            assertTrue(command.output().replaceAll("\\s+", " ").contains(text), command.output());
    }
}
