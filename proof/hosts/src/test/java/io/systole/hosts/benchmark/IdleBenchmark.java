package io.systole.hosts.benchmark;

import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.Software.CURL;
import static io.systole.hosts.cluster.Software.GUESTS;
import static io.systole.hosts.cluster.Software.LIBVIRT;
import static io.systole.hosts.cluster.Software.SYSTEMD;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.ConfigurationPart;
import io.systole.hosts.cluster.Packages;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.machine.Host;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// What the package costs an idle host with 50 libvirt guests, and how long its commands take there. With `-Dsystole.former.package=FILE` an
/// earlier package is measured at the same time in a second cluster, because the machine's speed changes from minute to minute.
@RealHosts({GUESTS, LIBVIRT, SYSTEMD, CURL})
class IdleBenchmark {
    private static final int GUEST_COUNT = Integer.getInteger("guests", 50);
    private static final int MINUTES = Integer.getInteger("minutes", 2);
    static final String SYSTOLED = "pgrep -f '[j]ava .*-jar .*systole-operator.jar'";
    static final String HELPER = "pgrep -f '[j]ava .*HelperMain serve'";
    private static final String PACEMAKER = "pgrep '^(corosync|pacemaker)'";

    /// First in the daemons' `PATH`, and empty except while programs are counted.
    private static final String COUNTED = "/opt/counted";

    @Test
    @Timeout(24 * 60 * 60)
    void besideAnEarlierPackage() throws Exception {
        Path own = Packages.systole();
        String former = System.getProperty("systole.former.package", "");
        if (former.isEmpty()) {
            play("this package", own, new CountDownLatch(1));
            return;
        }
        var ready = new CountDownLatch(2);
        try (var beside = Executors.newSingleThreadExecutor()) {
            var earlier =
                    beside.submit(() -> {
                        play("the earlier package", Path.of(former), ready);
                        return former;
                    });
            play("this package", own, ready);
            earlier.get();
        }
    }

    /// @param ready counts the clusters whose guests are still starting
    private static void play(String name, Path file, CountDownLatch ready)
            throws IOException, InterruptedException {
        try (Cluster cluster =
                ClusterSetup.of("xen1", "xen2").withFencing().withPackage(file).start()) {
            cluster.hosts().forEach(it -> it.run("start-libvirt"));
            // The guests run on the DC, whose daemon has the most work.
            Host host = cluster.coordinator();
            cluster.hosts().stream().filter(it -> it != host).forEach(cluster::standby);
            for (int first = 0; first < GUEST_COUNT; first += 10)
                cluster.add(
                        IntStream.range(first, Math.min(first + 10, GUEST_COUNT))
                                .mapToObj(IdleBenchmark::guest)
                                .toArray(ConfigurationPart[]::new));
            ready.countDown();
            assertTrue(ready.await(15, TimeUnit.MINUTES), "the other cluster is not ready");
            measure(name, host);
        }
    }

    /// Without a monitor, so that the agents leave the two cores to the measurement.
    static ConfigurationPart guest(int number) {
        var guest = ConfigurationPart.domain("vm" + number);
        return new ConfigurationPart(
                guest.section(),
                guest.xml().replaceAll("<op [^>]*monitor[^>]*/>", ""),
                guest.guests());
    }

    private static void measure(String name, Host host) throws InterruptedException {
        startDaemons(host);
        Thread.sleep(Duration.ofMinutes(2));
        for (int minute = 1; minute <= MINUTES; minute++) {
            List<Double> before = seconds(host);
            Thread.sleep(Duration.ofMinutes(1));
            List<Double> after = seconds(host);
            System.out.printf(
                    "%s, minute %d: systoled %.2f s, helper %.2f s, Pacemaker and Corosync %.2f s; %s MB resident%n",
                    name,
                    minute,
                    after.get(0) - before.get(0),
                    after.get(1) - before.get(1),
                    after.get(2) - before.get(2),
                    host.run(
                                    "ps -o rss= $(%s; %s) | awk '{printf \"%%.0f \", $1 / 1024}'"
                                            .formatted(SYSTOLED, HELPER))
                            .strip());
        }
        System.out.println(name + ", programs in a minute: " + programsInAMinute(host));
        for (String line :
                List.of("crm_mon -1", "systole status", "systole why vm1", "systole __names all"))
            System.out.printf("%s, %-22s %s%n", name, line, median(host, line));
    }

    static void startDaemons(Host host) {
        host.run(
                """
                install -d -o hacluster -g haclient -m 0750 /var/lib/systole /run/systole
                install -d -m 777 %1$s
                rm -f /run/systole-helper.sock
                export PATH=%1$s:$PATH
                setsid systemd-socket-activate --inetd --setenv=PATH --listen=/run/systole-helper.sock /usr/lib/systole/helper serve </dev/null &>/var/log/helper.log &
                until chown hacluster /run/systole-helper.sock 2>/dev/null; do sleep 0.1; done
                setsid setpriv --reuid hacluster --regid haclient --init-groups /usr/lib/systole/systoled </dev/null &>/var/log/systoled.log &
                """
                        .formatted(COUNTED));
        until(
                "systoled serves",
                () -> host.attempt("grep 'are served' /var/log/systoled.log").succeeded());
    }

    /// The processor time of each kind of process, with that of its ended children.
    static List<Double> seconds(Host host) {
        return Stream.of(SYSTOLED, HELPER, PACEMAKER)
                .map(it ->
                        host.run(
                                "for pid in $(%s); do cat /proc/$pid/stat; done | awk '{sum += $14 + $15 + $16 + $17} END {print sum / 100}'"
                                        .formatted(it)))
                .map(it -> Double.valueOf(it.strip()))
                .toList();
    }

    private static String programsInAMinute(Host host) throws InterruptedException {
        host.write(
                "/opt/count",
                "#!/bin/sh\necho \"${0##*/}\" >>/tmp/programs\nPATH=${PATH#*:} exec \"${0##*/}\" \"$@\"\n");
        host.run(
                "chmod 755 /opt/count; install -m 666 /dev/null /tmp/programs; mkdir /opt/links; cd /opt/links;"
                        + " ls /usr/bin /usr/sbin | grep -v : | sort -u | python3 -c 'import os, sys; [os.symlink(\"/opt/count\", it) for it in sys.stdin.read().split()]';"
                        + " mv -T /opt/links "
                        + COUNTED);
        Thread.sleep(Duration.ofMinutes(1));
        return host.run(
                        "rm -r %s; wc -l </tmp/programs; sort /tmp/programs | uniq -c"
                                .formatted(COUNTED))
                .replaceAll("\\s+", " ");
    }

    private static String median(Host host, String line) {
        host.run(line);
        return host.run(
                "TIMEFORMAT='%R s'; for _ in {1..21}; do { time "
                        + line
                        + " &>/dev/null; } 2>&1; done | sort -n | sed -n 11p");
    }
}
