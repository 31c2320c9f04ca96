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

/// Drains are interrupted by `undrain`, by `cancel` and by the death of the command. Neither they nor a maintenance run cause an
/// election, as a patch of the `nodes` section does from Pacemaker 2.1.7 on.
@RealHosts({GUESTS, LIBVIRT, SYSTEMD})
class InterruptedDrainIT {
    private static final String ELECTION = "State transition .* -> S_ELECTION";

    @Test
    void theGuestKeepsRunningAndNoElectionIsHeld() throws Exception {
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
                Host dc = cluster.coordinator();
                Host source = cluster.host(cluster.where("big"));
                Systoled operator = source.name().equals("xen1") ? first : second;
                prepare(cluster, dc);
                int before = cluster.logged(ELECTION).size();
                assertTrue(before > 0, "the log shows the first election");

                drainAndUndrain(cluster, source, operator);
                assertEquals(before, cluster.logged(ELECTION).size(), "elections by a drain");
                killAndCancel(cluster, source, operator);
                operator.systoleAs(
                                "anna",
                                "maintenance run %s --yes --work true --reason Lüfter"
                                        .formatted(source))
                        .expectSuccess();
                cluster.untilIdle();

                assertEquals(before, cluster.logged(ELECTION).size(), "elections");
                assertEquals(source.name(), cluster.where("big"));
                assertFalse(hasLog(dc));
                String history = operator.systole("config history");
                assertTrue(history.contains("Lüfter") && history.contains("anna on"), history);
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

    private static void prepare(Cluster cluster, Host dc) {
        cluster.hosts().forEach(it -> it.run("useradd --groups haclient anna"));
        // With an older Pacemaker, Systole is made to write as it does with a newer one.
        dc.run(
                """
                cibadmin --create --scope configuration --xml-text '<acls>
                  <acl_role id="all"><acl_permission id="write" kind="write" xpath="/cib"/></acl_role>
                  <acl_target id="anna"><role id="all"/></acl_target></acls>'
                crm_attribute --name enable-acl --update true
                case $(crm_attribute --name dc-version --query --quiet) in
                    2.1.[0-6]-*) crm_attribute --name dc-version --update 2.1.7 ;;
                esac
                """);
        until(
                "the DC's daemon has announced itself",
                () ->
                        dc.attempt(
                                        "attrd_updater --query --name systole-version | grep 'value=\"[^\"]'")
                                .succeeded());
        cluster.untilIdle();
    }

    /// The command dies when it has written the drain's note, but not `standby`.
    private static void killAndCancel(Cluster cluster, Host source, Systoled operator) {
        source.write(
                "/usr/local/sbin/crm_attribute",
                """
                #!/bin/sh
                case "$*" in *--name=standby*) rm "$0"; kill -KILL $PPID; exit 1 ;; esac
                exec /usr/sbin/crm_attribute "$@"
                """);
        source.run("chmod +x /usr/local/sbin/crm_attribute");
        cluster.nextTime("migrate_to", "big", SlowMigration.of("big"));
        assertEquals(
                137, operator.attempt("drain %s --yes --no-wait".formatted(source)).exitCode());
        until(
                "systoled has completed the change",
                () -> cluster.isOnStandby(source) && !hasLog(source));
        until("big is being copied", () -> SlowMigration.leaves(source));

        String answer = operator.systole("cancel big");

        assertTrue(answer.contains("big runs on " + source), answer);
        operator.systole("undrain %s --yes".formatted(source));
    }

    private static boolean hasLog(Host host) {
        return host.run("cibadmin --query --scope crm_config").contains("systole-node-writes");
    }
}
