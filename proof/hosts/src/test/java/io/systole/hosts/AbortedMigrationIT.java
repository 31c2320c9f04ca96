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
import io.systole.hosts.cluster.ServiceWatch;
import io.systole.hosts.cluster.SlowMigration;
import io.systole.hosts.machine.Host;
import io.systole.hosts.operator.Systoled;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/// `big` migrates so slowly that it would arrive only after minutes. Meanwhile a host joins, or `small` fails on another host.
@RealHosts({GUESTS, LIBVIRT, SYSTEMD})
@Order(RealHosts.LONG)
class AbortedMigrationIT {
    @Test
    void aMigrationIsAbortedOnRequestForACrashedGuestAndForALostHost() throws Exception {
        try (var cluster = ClusterSetup.textbook("xen1", "xen2", "xen3").start()) {
            cluster.hosts().forEach(Host::enableLibvirt);
            cluster.coordinator()
                    .run("crm_attribute --type op_defaults --name timeout --update 60s");
            cluster.add(
                    domain("big").withParameter("force_stop", "true"),
                    domain("small").withParameter("force_stop", "true").withMonitorEvery("1h"));
            Host one = cluster.coordinator();
            one.run("cibadmin --modify --xml-text '<op id=\"big-migrate_to\" timeout=\"20min\"/>'");
            // A new DC would not wait for the migration.
            List<Host> others = cluster.hosts().stream().filter(it -> it != one).toList();
            Host two = others.getFirst();
            Host third = others.getLast();
            cluster.move("big", one);
            cluster.move("small", two);
            cluster.untilOn("big", one);
            cluster.untilOn("small", two);
            cluster.clearConstraints();
            cluster.untilIdle();

            try (var first = Systoled.on(one);
                    var second = Systoled.on(two)) {
                until(
                        "the daemons follow the cluster",
                        () -> first.isConnected() && second.isConnected());
                cancel(cluster, one, two, second, () -> {});

                leave(cluster, third);
                cancel(cluster, one, two, second, () -> join(third, one));
                leave(cluster, third);
                duringMigration(
                        cluster,
                        one,
                        two,
                        "the recovery of small",
                        () -> {
                            join(third, one);
                            crash(two);
                        });
                assertEquals(List.of("1"), failCounts(one, "small"));

                // The third host has no daemon, so only the monitor notices a crash there.
                one.run(
                        "cibadmin --modify --xml-text '<op id=\"small-monitor\" interval=\"10s\"/>'");
                cluster.move("small", third);
                cluster.untilOn("small", third);
                cluster.clearConstraints();
                cluster.untilIdle();
                duringMigration(
                        cluster,
                        two,
                        one,
                        "the repetition of the failed monitor of small",
                        () -> crash(third));
                assertEquals(third.name(), cluster.where("small"));
                duringMigration(cluster, one, two, "the fencing of " + third, third::cutPower);
                loseTarget(cluster, cluster.host(cluster.where("big")), third);
            }
            assertHelperRefuses(
                    cluster.host(cluster.where("big")), "abort big", "no outgoing migration");
            assertHelperRefuses(one, "abort vip", "not a VM of this cluster");
            assertHelperRefuses(one, "abort --help", "not a VM of this cluster");
            assertHelperRefuses(one, "reboot big", "is not a request");
            assertHelperRefuses(one, "destroy 1 big", "is not the name of a leftover");
            assertHelperRefuses(one, "pause big soon", "not a number");
            assertHelperRefuses(one, "connect big elsewhere", "not a node of this cluster");
            assertEquals("ok", one.run(Systoled.asking("check 0 /etc/passwd")).strip());
        }
    }

    private static void crash(Host ofSmall) {
        ofSmall.run("kill -KILL $(cat /run/libvirt/qemu/small.pid)");
    }

    private static List<String> failCounts(Host host, String vm) {
        return host.run(
                        "cibadmin --query | grep -oP 'name=\"fail-count-%s#[^\"]*\" value=\"\\K[^\"]*'"
                                .formatted(vm))
                .lines()
                .toList();
    }

    private static void leave(Cluster cluster, Host host) {
        host.run("kill $(pidof pacemakerd); while pidof pacemakerd; do sleep 0.2; done");
        cluster.untilIdle();
    }

    /// The DC then rewrites its own history. Pacemaker 3.0 instead postpones the join until the migration has ended.
    private static void join(Host host, Host dc) {
        String delays = "grep -c 'Delaying join' /var/log/pacemaker/pacemaker.log || true";
        String before = dc.run(delays);
        host.run("grep -Ev 'start-libvirt|xl receive|ssh-server|^corosync ' /etc/at-boot | bash");
        until(
                "the record of the migration is gone, or the join waits",
                () ->
                        !dc.run("cibadmin --query --scope status").contains("op-status=\"-1\"")
                                || !dc.run(delays).equals(before));
        assertTrue(SlowMigration.leaves(dc));
    }

    private static void cancel(
            Cluster cluster, Host from, Host to, Systoled onTarget, Runnable meanwhile) {
        var watch = cluster.watch();
        cluster.nextTime("migrate_to", "big", SlowMigration.of("big"));
        onTarget.systole("migrate big %s --no-wait".formatted(to));
        until("big is being copied", () -> SlowMigration.leaves(from));
        meanwhile.run();
        String answer = onTarget.systole("cancel big");
        System.out.println(answer);
        assertTrue(answer.contains("big runs on " + from), answer);
        until(
                "crm_mon shows no failure",
                Duration.ofSeconds(1),
                () -> cluster.failures().isEmpty());
        cluster.untilIdle();
        assertEquals(from.name(), cluster.where("big"));
        assertEquals(List.of(1), results(watch, "migrate_to"));
        assertEquals(List.of(), watch.interruptionsOfGuests());
        assertFalse(from.run("cibadmin --query --scope constraints").contains("cli-prefer-big"));
    }

    private static void duringMigration(
            Cluster cluster, Host from, Host to, String waiting, Runnable fault) {
        var watch = cluster.watch();
        cluster.nextTime("migrate_to", "big", SlowMigration.of("big"));
        cluster.move("big", to);
        until("big is being copied", () -> SlowMigration.leaves(from));
        fault.run();
        Instant struck = Instant.now();

        until("small runs again", () -> !watch.operations("start", "small").isEmpty());
        Instant recovered = watch.operations("start", "small").getFirst().at();
        System.out.printf(
                "%s: small ran again after %d ms%n",
                waiting, Duration.between(struck, recovered).toMillis());
        cluster.untilOn("big", to);
        cluster.untilIdle();
        assertEquals(List.of(1, 0), results(watch, "migrate_to"));
        assertEquals(List.of(), results(watch, "start"));
        assertEquals(
                List.of(),
                watch.interruptionsOfGuests().stream().filter(it -> it.contains("big")).toList());
        String log = from.run("cat /var/log/systoled.log");
        assertTrue(
                log.contains(
                        "Aborted the migration of big to %s, because %s waits"
                                .formatted(to, waiting)),
                log);
    }

    /// With a cut link nothing resets the connection, and `virsh` would wait for its keepalive.
    private static void loseTarget(Cluster cluster, Host from, Host to) {
        to.boot();
        cluster.untilComplete();
        cluster.untilIdle();
        var watch = cluster.watch();
        cluster.nextTime("migrate_to", "big", SlowMigration.of("big"));
        cluster.move("big", to);
        until("big is being copied", () -> SlowMigration.leaves(from));
        int cuts = to.powerCuts().size();
        int boots = cluster.boots("big");
        Instant unplugged = Instant.now();
        to.unplug();
        cluster.clearConstraints();
        until("the target is fenced", () -> to.powerCuts().size() > cuts);
        System.out.printf(
                "the target was fenced after %d ms%n",
                Duration.between(unplugged, to.powerCuts().getLast()).toMillis());
        cluster.untilIdle();
        String ended = "grep 'live migration to .* failed: 143' /var/log/pacemaker/pacemaker.log";
        assertTrue(from.attempt(ended).succeeded(), "virsh was ended");
        assertEquals(from.name(), cluster.where("big"));
        assertEquals(boots, cluster.boots("big"));
        // Without quorum the target may stop its incomplete copy before it is fenced.
        assertEquals(
                List.of(),
                watch.interruptionsOfGuests().stream()
                        .filter(it ->
                                it.contains("big")
                                        && !it.startsWith("big was stopped on " + to.name()))
                        .toList());
    }

    private static List<Integer> results(ServiceWatch watch, String action) {
        return watch.operations(action, "big").stream().map(Operation::exitCode).toList();
    }

    private static void assertHelperRefuses(Host host, String request, String reason) {
        String answer = host.run(Systoled.asking(request));
        assertTrue(answer.contains(reason), answer);
    }
}
