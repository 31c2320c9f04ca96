package io.systole.hosts;

import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.Software.DPKG;
import static io.systole.hosts.cluster.Software.GUESTS;
import static io.systole.hosts.cluster.Software.LIBVIRT;
import static io.systole.hosts.cluster.Software.SYSTEMD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.Packages;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.domain.DomainCluster;
import io.systole.hosts.domain.SystemdHosts;
import io.systole.hosts.domain.WritingGuest;
import io.systole.hosts.machine.Host;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/// A cluster in the middle of an upgrade: one host has the package of an earlier version, the other that of this build.
@RealHosts({GUESTS, LIBVIRT, SYSTEMD, DPKG})
@Order(RealHosts.LONGEST)
class MixedVersionsIT {
    /// Shows `systoled` a host with little memory and many cores. Then the guests' memory decides the balance, however busy the
    /// machine is.
    private static final String SMALL_HOST =
            """
            printf '%s kB\\n' 'MemTotal: 262144' 'MemAvailable: 262144' >/etc/small-meminfo
            { grep -v '^cpu[0-9]' /proc/stat; seq -f 'cpu%g 0 0 0 0' 0 255; } >/etc/small-stat
            chmod 644 /etc/small-*
            mkdir -p /etc/systemd/system/systoled.service.d
            printf '%s\\n' [Service] 'BindReadOnlyPaths=/etc/small-meminfo:/proc/meminfo /etc/small-stat:/proc/stat' >/etc/systemd/system/systoled.service.d/small.conf
            """;

    private final SystemdHosts systemd = new SystemdHosts();

    @AfterEach
    void removeControlGroups() {
        systemd.close();
    }

    @Test
    void drainsBalancesAndFollowsSnapshotsWithEitherHostAsDc() throws IOException {
        Path former = Packages.former();
        Path present = Packages.systole();
        try (var cluster =
                systemd.start(
                        ClusterSetup.textbook("xen1", "xen2").withPackage(former), SMALL_HOST)) {
            Host old = cluster.host("xen1");
            Host upgraded = cluster.host("xen2");
            var guests =
                    List.of(
                            WritingGuest.define(cluster, "writer-a", old),
                            WritingGuest.define(cluster, "writer-b", old));
            old.run("systole add writer-a writer-b " + DomainCluster.PARAMETERS);
            Packages.install(upgraded, present);
            List<Integer> boots = guests.stream().map(WritingGuest::boot).toList();

            cluster.untilIdle();
            Host firstDc = cluster.coordinator();
            Host nextDc = firstDc == old ? upgraded : old;
            drainAndBalance(cluster, guests, nextDc, firstDc);
            drainAndBalance(cluster, guests, firstDc, nextDc);
            assertEquals(boots, guests.stream().map(WritingGuest::boot).toList());

            // Each guest boots from the definition that the other version has written.
            for (WritingGuest guest : guests) {
                Host target = guest.host() == old ? upgraded : old;
                int boot = guest.boot();
                target.run("systole migrate %s %s".formatted(guest, target));
                target.run("systole restart %s --yes".formatted(guest));
                assertRuns(guest, target);
                assertEquals(boot + 1, guest.boot());
            }
            assertEquals(List.of(), cluster.failures());
            assertEquals(List.of(), cluster.power().fencings());

            failureIsShown(old, upgraded);
            failureIsShown(upgraded, old);
        }
    }

    /// Makes `dc` the DC in place of `other`. Then drains `other` and `dc`, each by a command on the opposite host.
    /// It ends with a guest on each host.
    private static void drainAndBalance(
            Cluster cluster, List<WritingGuest> guests, Host dc, Host other) {
        cluster.untilIdle();
        // This restarts the controller of the present DC. Being the younger one, it then also loses
        // the election that Pacemaker 3 holds at each drain.
        other.run("systole scheduler restart");
        cluster.untilIdle();
        assertEquals(dc, cluster.coordinator());

        untilAnswers(
                other,
                "drain %s --plan".formatted(guests.getFirst().host()),
                it ->
                        it.contains("0 outages")
                                && !it.contains("not checked")
                                && !it.contains("earlier findings"));
        drain(guests, other, dc);
        dc.run("systole undrain %s --yes".formatted(other));
        drain(guests, dc, other);
        // The `balance` of 0.10 moves no VM back to a host whose history shows that it was found
        // there.
        for (WritingGuest guest : guests)
            other.run("crm_resource --refresh --resource %s --node %s".formatted(guest, dc));
        cluster.untilIdle();
        // Unlike `undrain`, this brings no guest back.
        cluster.endStandby(dc);
        cluster.untilIdle();

        // A daemon that has just started reports its load sooner.
        for (Host host : cluster.hosts()) host.run("systemctl restart systoled");
        // Otherwise the plan may rest on an old report of the guests' former host, which its next
        // report replaces.
        until(
                other + " reports the load of both guests",
                Duration.ofSeconds(3),
                () -> {
                    String report =
                            other.attempt("attrd_updater --query --name systole-load").output();
                    return guests.stream().allMatch(it -> report.contains("|" + it.name()));
                });
        for (Host host : cluster.hosts())
            untilAnswers(
                    host,
                    "balance --plan",
                    it ->
                            it.contains("1 resource moves live")
                                    && it.contains(": %s memory".formatted(other)));
        dc.run("systole balance");
        for (WritingGuest guest : guests) {
            guest.untilWrites();
            assertRuns(guest, guest.host());
        }
        assertNotEquals(guests.getFirst().host(), guests.getLast().host());

        for (WritingGuest guest : guests) {
            String overlay = guest.snapshot();
            for (Host host : cluster.hosts())
                until(
                        "%s has the overlay of %s".formatted(host, guest),
                        () -> guest.definedImage(host).equals(overlay));
        }
        assertEquals(dc, cluster.coordinator());
    }

    private static void drain(List<WritingGuest> guests, Host drained, Host other) {
        other.run("systole drain %s --yes".formatted(drained));
        guests.forEach(it -> assertRuns(it, other));
    }

    private static void assertRuns(WritingGuest guest, Host host) {
        assertEquals(List.of(), guest.losses());
        assertEquals(host, guest.host());
        String monitor = host.run("crm_mon --one-shot");
        assertTrue(
                monitor.replace(" (Monitoring)", "")
                        .lines()
                        .anyMatch(
                                it -> it.contains(guest.name()) && it.endsWith("Started " + host)),
                monitor);
    }

    private static void failureIsShown(Host failing, Host reader) {
        failing.run("systemctl stop systole-helper.socket systole-helper.service");
        untilAnswers(reader, "status", it -> it.contains("systoled on %s: ".formatted(failing)));
    }

    private static void untilAnswers(Host host, String arguments, Predicate<String> wanted) {
        var last = new StringBuilder();
        try {
            until(
                    "`%s` on %s has the answer".formatted(arguments, host),
                    Duration.ofSeconds(3),
                    () ->
                            wanted.test(
                                    last.replace(
                                                    0,
                                                    last.length(),
                                                    host.attempt("systole " + arguments).output())
                                            .toString()));
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + ". It says:\n" + last, e);
        }
    }
}
