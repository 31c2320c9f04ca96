package io.systole.hosts;

import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.ConfigurationPart.domain;
import static io.systole.hosts.cluster.ConfigurationPart.guest;
import static io.systole.hosts.cluster.ConfigurationPart.order;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.Needs;
import io.systole.hosts.cluster.Operation;
import io.systole.hosts.cluster.Packages;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.cluster.Software;
import io.systole.hosts.domain.SystemdHosts;
import io.systole.hosts.machine.Command;
import io.systole.hosts.machine.Host;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/// What Systole was made for, with the installed package: hosts over cloned storage are drained, and one VM depends on another.
@RealHosts
@Order(RealHosts.LONGEST)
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

    /// The commands and their output come from the README. The guests have no network, so a port of kvm1 stands for the database.
    @Test
    @Needs({Software.GUESTS, Software.LIBVIRT, Software.SYSTEMD, Software.DPKG})
    void theStoryOfTheReadmeRunsAsItIsPrinted() throws Exception {
        var setup =
                ClusterSetup.textbook("kvm1", "kvm2", "kvm3")
                        .withPackage(Packages.systole())
                        .withDefaultSettings();
        try (var systemd = new SystemdHosts();
                var cluster = systemd.start(setup, "echo 10.77.0.1 db.example >>/etc/hosts")) {
            Host operator = cluster.host("kvm1");
            Host drained = cluster.host("kvm2");
            operator.start(
                    "bash", "-c", "python3 -m http.server --directory /var/empty 3306 &>/dev/null");
            cluster.ban("front", drained);
            // `add` takes the way to migrate from this VM.
            cluster.add(domain("model").withMeta("target-role", "Stopped"));
            List<String> vms = List.of("db", "app");
            for (String vm : vms) {
                drained.run(
                        "make-guest %1$s && virsh define /shared/%1$s.xml && virsh start %1$s"
                                .formatted(vm));
                until(vm + " has booted", () -> cluster.boots(vm) == 1);
            }
            var watch = cluster.watch();

            for (String step : readmeStory().split("(?m)^\\$ ")) {
                String output = operator.run(step.lines().findFirst().orElseThrow());
                for (String line : step.lines().skip(1).filter(it -> !it.contains("…")).toList())
                    assertTrue(
                            output.contains(line.replaceFirst(" to kvm[13]$", "")),
                            line + " is not in:\n" + output);
            }

            assertEquals("", drained.run("virsh list --name"));
            operator.run("systole undrain kvm2");
            for (String vm : vms) assertEquals("running", drained.run("virsh domstate " + vm));
            assertEquals(List.of(), watch.interruptionsOfGuests());
            assertEquals(List.of(), watch.fencings());
            assertEquals(List.of(), cluster.failures());
        }
    }

    private static String readmeStory() throws IOException {
        String readme = Files.readString(Path.of(System.getProperty("systole.home"), "README.md"));
        int begin = readme.indexOf("systole add db app");
        return readme.substring(begin, readme.indexOf("```", begin));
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
