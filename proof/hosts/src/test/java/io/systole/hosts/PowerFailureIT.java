package io.systole.hosts;

import static io.systole.hosts.cluster.Await.pause;
import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.ConfigurationPart.domain;
import static io.systole.hosts.cluster.ConfigurationPart.order;
import static io.systole.hosts.cluster.Software.DPKG;
import static io.systole.hosts.cluster.Software.GUESTS;
import static io.systole.hosts.cluster.Software.LIBVIRT;
import static io.systole.hosts.cluster.Software.NUT;
import static io.systole.hosts.cluster.Software.SYSTEMD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.ConfigurationPart;
import io.systole.hosts.cluster.Needs;
import io.systole.hosts.cluster.Operation;
import io.systole.hosts.cluster.Packages;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.cluster.ServiceWatch;
import io.systole.hosts.cluster.WriteJudge;
import io.systole.hosts.domain.SystemdHosts;
import io.systole.hosts.machine.Host;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/// `systole shutdown --poweroff` and the return of the power, on hosts with systemd and the Debian package.
@RealHosts({GUESTS, LIBVIRT, SYSTEMD, DPKG})
@Order(RealHosts.LONG)
class PowerFailureIT {
    private static final String DB = "writer-db";
    private static final String APP = "writer-app";
    private static final Map<String, String> HOMES = Map.of(DB, "xen3", APP, "xen2");

    /// Each host has its own copy of a UPS that reads its state from a shared file.
    private static final String UPS =
            """
            cd /etc/nut
            echo MODE=standalone >nut.conf
            printf '%s\\n' [ups] driver=dummy-ups port=/shared/ups.seq >ups.conf
            printf '%s\\n' [monitor] password=secret 'upsmon primary' >upsd.users
            printf '%s\\n' 'MONITOR ups@127.0.0.1 1 monitor secret primary' 'FINALDELAY 0' 'POLLFREQ 1' 'SHUTDOWNCMD false' >upsmon.conf
            echo 'ups.status: OL' >/shared/ups.seq
            install -d -o nut /run/nut
            upsdrvctl start >/dev/null 2>&1 && systemctl start nut-server
            """;

    private static final SystemdHosts SYSTEMD_HOSTS = new SystemdHosts();
    private static final Map<String, WriteJudge> WRITES = new TreeMap<>();

    @SuppressWarnings("NullAway.Init") // the first test starts it
    private static Cluster cluster;

    @BeforeEach
    void startOnce() throws IOException {
        if (cluster != null) return;
        cluster =
                SYSTEMD_HOSTS.start(
                        ClusterSetup.textbook("xen1", "xen2", "xen3")
                                .withPackage(Packages.systole()));
        cluster.add(stopped(DB), stopped(APP), stopped("spare"), order(DB, APP));
        HOMES.forEach((guest, host) -> {
            WRITES.put(guest, new WriteJudge(cluster.shared(), guest));
            cluster.move(guest, cluster.host(host));
            cluster.enable(guest);
        });
        untilAllWrite();
        cluster.clearConstraints();
        cluster.untilIdle();
    }

    @AfterAll
    static void end() throws IOException {
        try (SYSTEMD_HOSTS) {
            if (cluster != null) cluster.close();
        }
    }

    private static ConfigurationPart stopped(String guest) {
        return domain(guest)
                .withParameter("force_stop", "true")
                .withStopTimeout("120s")
                .withMeta("target-role", "Stopped");
    }

    @Test
    @Needs(NUT)
    void theScriptOfTheManualStopsAllAndALateHostGetsItsVmsBack() throws IOException {
        for (Host host : cluster.hosts()) {
            host.run(UPS);
            host.run(ManualPage.block("operate/power-failures.md", "cat >"));
        }
        var watch = cluster.watch();
        Files.writeString(cluster.shared().resolve("ups.seq"), "ups.status: OB LB\n");

        untilAllAreOff();
        assertInTurn(watch, "stop", APP, DB);
        for (String guest : HOMES.keySet())
            assertEquals(List.of(), watch.operations("migrate_to", guest));
        assertEquals(List.of(), watch.storageTaken());
        assertAllReturn(Duration.ofMinutes(1));
    }

    @Test
    void theShutdownOutlastsItsCommandAndTheDc() {
        var watch = cluster.watch();
        Host dc = cluster.coordinator();
        cluster.nextTime("stop", APP, "sleep 10; \"$agent\" stop");
        dc.start("systole", "shutdown", "--poweroff", "--yes");
        until("the application stops", () -> watch.isUnderWay("stop", APP));
        dc.cutPower();

        untilAllAreOff();
        HOMES.forEach((guest, host) ->
                assertEquals(
                        host.equals(dc.name()), watch.operations("stop", guest).isEmpty(), guest));
        if (!HOMES.containsValue(dc.name())) assertInTurn(watch, "stop", APP, DB);
        assertEquals(List.of(), watch.storageTaken());
        assertAllReturn(Duration.ZERO);
    }

    private static void untilAllAreOff() {
        until("all hosts are off", () -> cluster.hosts().stream().noneMatch(Host::isOn));
    }

    /// Boots the hosts in a random order, the last one after a delay.
    private static void assertAllReturn(Duration delay) {
        long seed = Long.getLong("systole.chaos.seed", System.nanoTime());
        var hosts = new ArrayList<>(cluster.hosts());
        Collections.shuffle(hosts, new Random(seed));
        System.out.printf("With -Dseed=%d the hosts boot in the order %s.%n", seed, hosts);
        var watch = cluster.watch();
        for (Host host : hosts) {
            if (host == hosts.getLast()) pause(delay);
            host.boot();
        }

        untilAllWrite();
        until(
                "the shutdown has left nothing behind",
                Duration.ofSeconds(2),
                () ->
                        !hosts.getFirst()
                                .run("cibadmin --query")
                                .matches("(?s).*(systole-shutdown|cli-prefer).*"));
        cluster.untilIdle();
        assertInTurn(watch, "start", DB, APP);
        HOMES.forEach((guest, host) -> {
            assertEquals(host, Objects.requireNonNull(WRITES.get(guest)).host(), guest);
            assertEquals(1, watch.operations("start", guest).size(), guest);
            assertEquals(List.of(), WRITES.get(guest).takeLosses());
        });
        assertEquals(List.of(), watch.operations("start", "spare"));
        assertEquals(List.of(), cluster.power().fencings());
        assertEquals(List.of(), cluster.failures());
    }

    /// Asserts that the operation of `then` has begun only after that of `first` had succeeded.
    private static void assertInTurn(ServiceWatch watch, String action, String first, String then) {
        Operation earlier = watch.operations(action, first).getFirst();
        Operation later =
                cluster.operations().stream()
                        .filter(it -> it.is(action, then) && !it.hasEnded())
                        .toList()
                        .getLast();
        assertTrue(
                earlier.done(action) && earlier.at().isBefore(later.at()),
                earlier + " before " + later);
    }

    private static void untilAllWrite() {
        WRITES.forEach((guest, writes) -> {
            long before = writes.ticks();
            until(guest + " writes", () -> writes.ticks() > before + 2);
        });
    }
}
