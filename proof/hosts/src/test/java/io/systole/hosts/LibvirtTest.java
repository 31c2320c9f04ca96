package io.systole.hosts;

import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.ConfigurationPart.domain;
import static io.systole.hosts.cluster.ConfigurationPart.order;
import static io.systole.hosts.cluster.Software.GUESTS;
import static io.systole.hosts.cluster.Software.LIBVIRT;
import static io.systole.hosts.cluster.Software.SYSTEMD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.Needs;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.machine.Host;
import io.systole.hosts.operator.Operator;
import io.systole.hosts.operator.Systoled;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Guests under a real libvirt, moved by the standard agent VirtualDomain.
@RealHosts({GUESTS, LIBVIRT})
class LibvirtTest {

    @Test
    void eachHostIsDrainedInTurnThoughMigrationsFail() throws Exception {
        try (var cluster = ClusterSetup.textbook("xen1", "xen2").start()) {
            for (Host host : cluster.hosts()) host.run("start-libvirt");
            cluster.add(domain("vm1"), domain("vm2"), order("vm1", "vm2"));

            var watch = cluster.watch();
            for (Host host : cluster.hosts()) {
                cluster.nextTime("migrate_to", "vm1", "exit 1");
                cluster.standby(host);
                cluster.untilEmpty(host);
                cluster.endStandby(host);
                cluster.untilIdle();
            }
            assertEquals(List.of(), watch.interruptions());
            assertEquals("xen1", cluster.where("vm1"));
        }
    }

    @Test
    @Needs(SYSTEMD)
    void eachHostSeesHowFarAMigrationIs() throws Exception {
        try (var cluster = ClusterSetup.textbook("xen1", "xen2").start()) {
            for (Host host : cluster.hosts()) host.run("start-libvirt");
            // The guest ignores a shutdown request, and a busy machine needs time to destroy it.
            cluster.coordinator()
                    .run("crm_attribute --type op_defaults --name timeout --update 60s");
            cluster.add(domain("big").withParameter("force_stop", "true"));
            Host from = cluster.host(cluster.where("big"));
            Host to = cluster.host(from.name().equals("xen1") ? "xen2" : "xen1");
            until(
                    "big has filled its memory",
                    () -> from.attempt("test -s /serial/big").succeeded());
            String refusal =
                    from.attempt("runuser -u hacluster -- virsh -c qemu:///system list").output();
            assertTrue(
                    refusal.contains("polkit"),
                    "libvirt has its default authentication: " + refusal);
            from.run("virsh migrate-setspeed big 1");
            try (var daemon = Systoled.on(from);
                    var observer = Operator.on(to)) {
                until("the daemon follows the cluster", daemon::isConnected);
                cluster.move("big", to);
                until("it is seen", () -> observer.ask("progress").startsWith("{big=0."));
                from.run("virsh migrate-setspeed big 1000");
                cluster.untilOn("big", to);
                until("it is over", () -> observer.ask("progress").equals("{}"));
                String attribute = "attrd_updater --query --all --name systole-migrations";
                until("it is forgotten", () -> to.run(attribute).contains("value=\"\""));
            }
        }
    }
}
