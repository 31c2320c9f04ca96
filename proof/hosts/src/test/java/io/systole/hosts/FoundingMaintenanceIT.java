package io.systole.hosts;

import static io.systole.hosts.cluster.ConfigurationPart.guest;
import static io.systole.hosts.cluster.ConfigurationPart.order;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.Operation;
import io.systole.hosts.cluster.Packages;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.cluster.Wave;
import io.systole.hosts.machine.Command;
import io.systole.hosts.machine.Host;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/// What Systole was made for, with the installed package: hosts over cloned storage are drained, and one VM depends on another.
@RealHosts
@Order(RealHosts.LONG)
@Wave
class FoundingMaintenanceIT {
    private static final List<String> GUESTS = List.of("vm1", "vm2");

    @Test
    void noGuestNoticesThoughTheFirstMigrationOfEachFails() throws Exception {
        try (var cluster =
                ClusterSetup.textbook("xen1", "xen2")
                        .withGroupThatCannotMigrate()
                        .withPackage(Packages.systole())
                        .withDefaultSettings()
                        .start()) {
            cluster.add(guest("vm1"), guest("vm2"), order("vm1", "vm2"));
            cluster.move("vm1", cluster.host("xen1"));
            cluster.move("vm2", cluster.host("xen2"));
            cluster.untilIdle();
            cluster.clearConstraints();

            var watch = cluster.watch();
            for (Host host : cluster.hosts()) {
                drainThoughMigrationsFail(cluster, host);
                type(host, "undrain %s --yes".formatted(host)).expectSuccess();
                cluster.untilIdle();
            }
            assertEquals(List.of(), watch.interruptionsOfGuests());
            assertEquals(List.of(), watch.fencings());
            cluster.host("xen1").run("xl list vm1");
            cluster.host("xen2").run("xl list vm2");
        }
    }

    private static void drainThoughMigrationsFail(Cluster cluster, Host host) {
        var watch = cluster.watch();
        var leaving =
                GUESTS.stream().filter(guest -> cluster.where(guest).equals(host.name())).toList();
        for (String guest : leaving) cluster.nextTime("migrate_to", guest, "exit 1");

        Command drain = type(host, "drain %s --yes".formatted(host));

        assertEquals(List.of(), watch.interruptionsOfGuests(), drain::output);
        drain.expectSuccess();
        assertEquals("", host.attempt("findmnt /vms").output(), "the storage has stopped at last");
        for (String guest : leaving) {
            var tries = watch.operations("migrate_to", guest).stream().map(Operation::exitCode);
            assertEquals(List.of(1, 0), tries.toList(), guest);
        }
    }

    private static Command type(Host host, String arguments) {
        return host.attempt("systole " + arguments);
    }
}
