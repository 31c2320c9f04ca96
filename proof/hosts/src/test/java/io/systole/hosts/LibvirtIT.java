package io.systole.hosts;

import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.ConfigurationPart.domain;
import static io.systole.hosts.cluster.ConfigurationPart.order;
import static io.systole.hosts.cluster.Software.GUESTS;
import static io.systole.hosts.cluster.Software.LIBVIRT;
import static io.systole.hosts.cluster.Software.SYSTEMD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.Needs;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.machine.Host;
import io.systole.hosts.operator.Operator;
import io.systole.hosts.operator.Systoled;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/// Guests under a real libvirt, moved by the standard agent VirtualDomain.
@RealHosts({GUESTS, LIBVIRT})
@Order(RealHosts.LONG)
class LibvirtIT {

    /// Both parts need the same cluster, and the first leaves it without a running guest.
    @Test
    @Needs(SYSTEMD)
    void migrationsAreRetriedAndObserved() throws Exception {
        try (var cluster = ClusterSetup.textbook("xen1", "xen2").start()) {
            for (Host host : cluster.hosts()) host.run("start-libvirt");
            // The guests ignore a shutdown request, and a busy machine needs time to destroy them.
            cluster.coordinator()
                    .run("crm_attribute --type op_defaults --name timeout --update 60s");
            eachHostIsDrainedInTurnThoughMigrationsFail(cluster);
            eachHostSeesHowFarAMigrationIsAndWhichDomainIsItsCopy(cluster);
        }
    }

    private static void eachHostIsDrainedInTurnThoughMigrationsFail(Cluster cluster) {
        cluster.add(
                domain("vm1").withParameter("force_stop", "true"),
                domain("vm2").withParameter("force_stop", "true"),
                order("vm1", "vm2"));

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

        cluster.disable("vm2");
        cluster.disable("vm1");
    }

    /// Each host has its own copy of the definition, and the target lacks it.
    @Test
    @Needs(SYSTEMD)
    void aGuestThatItsAgentCantSeeIsNotStartedAgain() throws Exception {
        try (var cluster = ClusterSetup.of("xen1", "xen2").start()) {
            Host source = cluster.coordinator();
            Host target = cluster.host(source.name().equals("xen1") ? "xen2" : "xen1");
            source.run(
                    "crm_attribute --type op_defaults --name timeout --update 60s; make-guest vm1");
            for (Host host : cluster.hosts()) host.run("start-libvirt");
            source.run("cp /shared/vm1.xml /etc/guest.xml");
            cluster.standby(target);
            cluster.add(
                    domain("vm1")
                            .withParameter("config", "/etc/guest.xml")
                            .withParameter("force_stop", "true"));
            cluster.endStandby(target);
            var watch = cluster.watch();
            try (var first = Systoled.on(source);
                    var second = Systoled.on(target)) {
                until(
                        "the target has reported its defect",
                        () -> facts(source).contains("vm1 definition-missing"));
                until(
                        "the source has named the domain",
                        () ->
                                target.attempt(
                                                "attrd_updater -Q -A -n systole-checks | grep defines")
                                        .succeeded());
                cluster.standby(source);
                cluster.untilIdle();
                assertEquals(List.of(), watch.operations("migrate_to", "vm1"));

                first.systole("drain --force --no-wait " + source);
                until(
                        "the target has reported the guest",
                        () -> facts(source).contains("vm1 hidden"));
                cluster.endStandby(source);
                cluster.untilIdle();
                source.run("crm_resource --refresh --resource vm1");
                cluster.untilIdle();
                String status = second.systole("status");
                assertTrue(
                        status.startsWith("At risk: vm1 runs on " + target + ", where its agent"),
                        status);

                target.run("cp /shared/vm1.xml /etc/guest.xml");
                until("the guest is taken over", () -> facts(source).isEmpty());
                cluster.untilIdle();
                assertEquals(List.of(), watch.interruptionsOfGuests());

                // The agent reports the stop as done, before any monitor has missed the file.
                String domainId = target.run("virsh domid vm1");
                target.run(
                        "crm_resource --resource vm1 --meta --set-parameter allow-migrate -v false");
                target.run("rm /etc/guest.xml; crm_standby --node " + target + " --update on");
                until("the guest is reported again", () -> facts(source).contains("vm1 hidden"));
                cluster.endStandby(target);
                target.run("cp /shared/vm1.xml /etc/guest.xml");
                until("the guest is taken over again", () -> facts(source).isEmpty());
                cluster.untilIdle();
                assertEquals(List.of(), watch.operations("start", "vm1"));
                assertEquals(domainId, target.run("virsh domid vm1"));
                assertEquals(List.of(), cluster.stockActions());
            }
        }
    }

    private static String facts(Host host) {
        return host.run("cibadmin --query | grep '#systole-facts' || true").strip();
    }

    private static void eachHostSeesHowFarAMigrationIsAndWhichDomainIsItsCopy(Cluster cluster)
            throws Exception {
        cluster.add(domain("big").withParameter("force_stop", "true"));
        Host from = cluster.host(cluster.where("big"));
        Host to = cluster.host(from.name().equals("xen1") ? "xen2" : "xen1");
        until("big has filled its memory", () -> from.attempt("test -s /serial/big").succeeded());
        String refusal =
                from.attempt("runuser -u hacluster -- virsh -c qemu:///system list").output();
        assertTrue(
                refusal.contains("polkit"), "libvirt has its default authentication: " + refusal);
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
            try (var _ = Systoled.on(to)) {
                cleanUpBesideAPausedCopy(cluster, to, from);
            }
        }
    }

    /// No history shows a migration that was begun by hand, so after a clean-up the agents find the VM on both hosts.
    private static void cleanUpBesideAPausedCopy(Cluster cluster, Host home, Host other) {
        until(
                "its host is checked",
                () ->
                        home.run("attrd_updater --query --name systole-checks || true")
                                .matches("(?s).*value=\"\\d.*"));
        cluster.untilIdle();
        var watch = cluster.watch();
        home.run("virsh migrate-setspeed big 1");
        home.start(
                "virsh",
                "migrate",
                "--live",
                "--unsafe",
                "big",
                "qemu+tcp://%s/system".formatted(other.name()));
        until(
                "the copy exists",
                () -> other.attempt("virsh domstate --reason big").output().contains("migrating"));
        home.run("crm_resource --refresh --resource big");
        until(
                "both hosts report",
                () ->
                        facts(home).contains("big domain sending")
                                && facts(home).contains("big domain incomplete"));
        cluster.untilIdle();
        assertEquals(List.of(), watch.operations("stop", "big"));

        home.run("virsh domjobabort big");
        until("the other host is cleaned up", () -> !watch.operations("stop", "big").isEmpty());
        until("the reports end", () -> facts(home).isEmpty());
        cluster.untilIdle();
        assertEquals("running", home.run("virsh domstate big"));
        assertEquals(List.of(), watch.operations("start", "big"));
        for (var stop : watch.operations("stop", "big")) assertEquals(other.name(), stop.host());
    }
}
