package io.systole.hosts;

import static io.systole.hosts.cluster.Await.pause;
import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.ConfigurationPart.domain;
import static io.systole.hosts.cluster.Software.DPKG;
import static io.systole.hosts.cluster.Software.GUESTS;
import static io.systole.hosts.cluster.Software.LIBVIRT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.Operation;
import io.systole.hosts.cluster.Packages;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.cluster.Recorder;
import io.systole.hosts.cluster.ServiceWatch;
import io.systole.hosts.cluster.Wave;
import io.systole.hosts.machine.Host;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestMethodOrder;

/// A failed migration costs no guest: the installed package, libvirt, and three guests on cloned storage.
@RealHosts({GUESTS, LIBVIRT, DPKG})
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Order(RealHosts.LONG)
@Wave
class FailedMigrationIT {
    private static final List<String> VMS = List.of("vm1", "vm2", "big");

    private static final int NOT_INSTALLED = 5;

    /// The cluster of the last test, if that has passed.
    private static final Deque<Cluster> SPARE = new ArrayDeque<>();

    private final String name;

    FailedMigrationIT(TestInfo test) {
        name = test.getTestMethod().orElseThrow().getName();
    }

    private interface Case {
        /// @param from the host of all guests
        void play(Cluster cluster, Host from, Host to);
    }

    @Test
    @Order(1)
    void aGuestThatArrivesWithoutItsFileIsNotStartedAgainAndKeepsItsStorage() throws IOException {
        play((cluster, from, to) -> {
            var watch = cluster.watch();
            to.run("mv /etc/vm1.xml /etc/vm1.away");
            cluster.move("vm1", to);
            until("the arrival fails", () -> !watch.operations("migrate_from", "vm1").isEmpty());
            assertEquals(List.of(NOT_INSTALLED), results(watch, "migrate_from", "vm1"));
            cluster.untilIdle();
            assertEquals(List.of(), results(watch, "start", "vm1"), "starts");
            String status = from.attempt("systole status").output();
            assertTrue(status.contains("lacks on xen2 (usually the domain XML)"), status);

            cluster.standby(to);
            cluster.untilIdle();
            assertEquals(List.of(), watch.storageTaken());
            to.run("mountpoint /vms");
            cluster.endStandby(to);

            assertEquals(11, from.attempt("systole cleanup vm1").exitCode(), "it asks first");
            to.run("mv /etc/vm1.away /etc/vm1.xml");
            from.run("systole cleanup vm1 --yes");
            assertRunsOn(cluster, watch, "vm1", to);
        });
    }

    /// With `--p2p` libvirt continues when the agent is killed, and the paused copy on the target counts as running.
    @Test
    @Order(2)
    void aMigrationThatOutlivesItsTimeoutLeavesOneGuest() throws IOException {
        play((cluster, from, to) -> {
            var watch = cluster.watch();
            from.run("virsh migrate-setspeed big 1");
            from.run("cibadmin --modify --xml-text '<op id=\"big-migrate_to\" timeout=\"60s\"/>'");
            cluster.move("big", to);
            until(
                    "the migration times out",
                    Duration.ofSeconds(1),
                    () -> !cluster.logged("(?i)Result of migrate_to .* big .*timed out").isEmpty());
            until(
                    "both hosts have found the guest",
                    () ->
                            watch.operations("probe", "big").stream()
                                            .filter(it -> it.done("probe"))
                                            .map(Operation::host)
                                            .distinct()
                                            .count()
                                    == 2);
            pause(Duration.ofSeconds(5));
            assertEquals("paused", to.run("virsh domstate big"));

            from.run("virsh migrate-setspeed big 1000");
            until("the source's copy has ended", () -> !hostsOf(cluster, "big").contains(from));
            assertRunsOn(cluster, watch, "big", to);
        });
    }

    @Test
    @Order(3)
    void aGuestThatDiesBetweenTwoAttemptsIsFoundByItsNextMonitor() throws IOException {
        play((cluster, from, to) -> {
            var watch = cluster.watch();
            // Once only: a second failure would hand its backoff on to the next test.
            cluster.nextTime("migrate_to", "vm2", "exit 1");
            cluster.move("vm2", to);
            until("the migration fails", () -> !watch.operations("migrate_to", "vm2").isEmpty());
            cluster.untilIdle();
            try (Recorder recorder = cluster.record()) {
                until("vm2 ticks", () -> !recorder.where("vm2").isEmpty());
                int boot = lastBoot(recorder, "vm2");
                var since = cluster.watch();
                from.run("kill -KILL $(cat /run/libvirt/qemu/vm2.pid)");
                until("vm2 boots", () -> lastBoot(recorder, "vm2") > boot);
                List<Integer> monitors = results(since, "monitor", "vm2");
                // One monitor may have ended just before the kill, and one may have been under way.
                assertTrue(
                        monitors.stream().limit(3).anyMatch(it -> it != 0),
                        () -> "monitors: " + monitors);
                assertEquals(boot + 1, lastBoot(recorder, "vm2"), "boots of vm2");
            }
            assertEquals(List.of(1), results(watch, "migrate_to", "vm2"), "attempts");
            assertEquals(1, hostsOf(cluster, "vm2").size());
        });
    }

    /// The last one, because it leaves a host without Pacemaker.
    @Test
    @Order(4)
    void aShutdownRebootsNoGuestThoughAMigrationFails() throws IOException {
        play((cluster, from, to) -> {
            var watch = cluster.watch();
            cluster.nextTime("migrate_to", "vm1", "exit 1");
            from.run("kill $(pidof pacemakerd)");
            until(
                    "Pacemaker has ended",
                    Duration.ofSeconds(1),
                    () -> !from.attempt("pidof pacemakerd").succeeded());
            assertEquals(List.of(), watch.interruptionsOfGuests());
            assertEquals(List.of(1, 0), results(watch, "migrate_to", "vm1"));
            for (String vm : VMS) assertEquals(List.of(to), hostsOf(cluster, vm), vm);
            assertEquals(List.of(), watch.fencings());
        });
    }

    private void play(Case test) throws IOException {
        Cluster cluster = SPARE.isEmpty() ? start() : SPARE.pop();
        try {
            Host from = cluster.host("xen1");
            cluster.endFaults();
            for (String vm : VMS) cluster.move(vm, from);
            for (String vm : VMS) cluster.untilOn(vm, from);
            cluster.clearConstraints();
            cluster.untilIdle();
            test.play(cluster, from, cluster.host("xen2"));
            assertEquals(List.of(), cluster.logged("Action lost"));
            SPARE.push(cluster);
        } finally {
            cluster.save(getClass().getSimpleName() + "." + name);
            if (SPARE.isEmpty()) cluster.close();
        }
    }

    @AfterAll
    static void end() throws IOException {
        if (!SPARE.isEmpty()) SPARE.pop().close();
    }

    private static Cluster start() throws IOException {
        var cluster = ClusterSetup.textbook("xen1", "xen2").withPackage(Packages.systole()).start();
        for (Host host : cluster.hosts()) host.run("start-libvirt; ln -s /shared/vm1.xml /etc");
        cluster.coordinator().run("crm_attribute --type op_defaults --name timeout --update 60s");
        cluster.add(
                domain("vm1")
                        .withParameter("config", "/etc/vm1.xml")
                        .withParameter("force_stop", "true"),
                domain("vm2")
                        .withParameter("force_stop", "true")
                        .withMeta("migration-backoff", "10min"),
                domain("big")
                        .withParameter("migrate_options", "--unsafe --p2p")
                        // A known size would extend the timeout.
                        .withParameter("autoset_utilization_hv_memory", "false")
                        .withParameter("autoset_utilization_host_memory", "false"));
        return cluster;
    }

    /// The same guest as before runs there and only there, is monitored, and is healthy for Pacemaker's tools.
    private static void assertRunsOn(Cluster cluster, ServiceWatch watch, String vm, Host host) {
        cluster.untilIdle();
        assertEquals(List.of(host), hostsOf(cluster, vm), "hosts with a QEMU of " + vm);
        until(
                "crm_mon shows no failure",
                Duration.ofSeconds(1),
                () -> cluster.failures().isEmpty());
        cluster.untilIdle();
        var idle = cluster.watch();
        until(
                vm + " is monitored",
                () ->
                        idle.operations("monitor", vm).stream()
                                .anyMatch(
                                        it -> it.done("monitor") && it.host().equals(host.name())));
        try (Recorder recorder = cluster.record()) {
            until(vm + " ticks", () -> recorder.where(vm).equals(host.name()));
        }
        assertEquals(List.of(), results(watch, "start", vm), "starts");
        assertEquals(List.of(), watch.interruptionsOfGuests());
    }

    /// The hosts that have a QEMU process of this guest.
    private static List<Host> hostsOf(Cluster cluster, String vm) {
        return cluster.hosts().stream()
                .filter(it -> it.attempt("pgrep -f '[g]uest=%s,'".formatted(vm)).succeeded())
                .toList();
    }

    private static List<Integer> results(ServiceWatch watch, String action, String vm) {
        return watch.operations(action, vm).stream().map(Operation::exitCode).toList();
    }

    private static int lastBoot(Recorder recorder, String vm) {
        return recorder.stays().getOrDefault(vm, List.of()).getLast().boot();
    }
}
