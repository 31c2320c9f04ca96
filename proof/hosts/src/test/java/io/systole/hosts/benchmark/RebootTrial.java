package io.systole.hosts.benchmark;

import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.ConfigurationPart.domain;
import static io.systole.hosts.cluster.ConfigurationPart.guest;
import static io.systole.hosts.cluster.Software.GUESTS;
import static io.systole.hosts.cluster.Software.LIBVIRT;
import static io.systole.hosts.cluster.Software.SYSTEMD;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.machine.Host;
import io.systole.hosts.operator.Systoled;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A guest under libvirt and one under `xl` reboot themselves a hundred times. No host reports them as absent, and the cluster
/// restarts neither. At the end both are killed, to show that the hosts were watching.
@RealHosts({GUESTS, LIBVIRT, SYSTEMD})
class RebootTrial {
    private static final int REBOOTS = Integer.getInteger("reboots", 100);
    private static final String BY_LIBVIRT = "rebooting%d-libvirt".formatted(REBOOTS);
    private static final String BY_XL = "rebooting%d-xl".formatted(REBOOTS);
    private static final List<String> VMS = List.of(BY_LIBVIRT, BY_XL);

    @Test
    @Timeout(60 * 60)
    void aGuestThatRebootsItselfIsNoCrash() throws IOException {
        try (Cluster cluster = ClusterSetup.of("xen1", "xen2").start();
                var first = Systoled.on(cluster.host("xen1"));
                var second = Systoled.on(cluster.host("xen2"))) {
            cluster.hosts().forEach(Host::enableLibvirt);
            until(
                    "the daemons follow the cluster",
                    () -> first.isConnected() && second.isConnected());
            var watch = cluster.watch();
            cluster.add(
                    domain(BY_LIBVIRT).withParameter("force_stop", "true").withMonitorEvery("30s"),
                    guest(BY_XL).withMonitorEvery("30s"));
            until(
                    "both have rebooted %d times".formatted(REBOOTS),
                    Duration.ofSeconds(5),
                    Duration.ofMinutes(45),
                    () -> VMS.stream().allMatch(it -> cluster.boots(it) > REBOOTS));
            for (String vm : VMS) {
                assertEquals(List.of(), watch.operations("stop", vm));
                assertEquals(1, watch.operations("start", vm).size());
            }
            assertEquals(List.of(), cluster.logged("domain absent"));
            assertEquals(List.of(), cluster.failures());

            cluster.host(cluster.where(BY_LIBVIRT)).run("virsh destroy " + BY_LIBVIRT);
            cluster.host(cluster.where(BY_XL)).run("xl destroy " + BY_XL);
            for (String vm : VMS) {
                until(vm + " is reported", () -> !cluster.logged(vm + " domain absent").isEmpty());
                until(vm + " runs again", () -> watch.operations("start", vm).size() == 2);
            }
        }
    }
}
