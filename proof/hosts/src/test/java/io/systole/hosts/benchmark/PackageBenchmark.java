package io.systole.hosts.benchmark;

import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.Software.CURL;
import static io.systole.hosts.cluster.Software.GUESTS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.ConfigurationPart;
import io.systole.hosts.cluster.Packages;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.machine.Host;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// How much memory the installed package takes on a busy host.
@RealHosts({GUESTS, CURL})
class PackageBenchmark {
    private static final String DAEMONS =
            "pgrep -f '[s]ystole-schedulerd.jar'; pgrep -f '[s]ystole-operator.jar'";

    /// A change every five seconds, each of which needs a decision. Once a minute a resource migrates, and the API is asked.
    @Test
    @Timeout(24 * 60 * 60)
    void memory() throws IOException, InterruptedException {
        try (Cluster cluster = start(ClusterSetup.of("xen1", "xen2").withFencing(), 3)) {
            var processes = cluster.hosts().stream().map(it -> it.run(DAEMONS)).toList();
            System.out.println("MB of scheduler and systoled; the DC is " + cluster.coordinator());
            printAtRest(cluster);
            for (int minute = 1; minute <= Integer.getInteger("minutes", 60); minute++) {
                changeForAMinute(cluster, cluster.hosts().get(minute % 2));
                print("minute " + minute, cluster);
            }
            printAtRest(cluster);
            assertEquals(
                    processes,
                    cluster.hosts().stream().map(it -> it.run(DAEMONS)).toList(),
                    "no daemon has ended");
        }
    }

    private static void changeForAMinute(Cluster cluster, Host host) throws InterruptedException {
        Instant end = Instant.now().plusSeconds(60);
        cluster.move("vm1", host);
        host.run(
                "curl --silent --fail --unix-socket /run/systole/api.sock http://localhost/v1/state");
        while (Instant.now().isBefore(end)) {
            host.run("attrd_updater --name load --update $RANDOM");
            Thread.sleep(
                    Duration.ofMillis(
                            Math.clamp(
                                    Duration.between(Instant.now(), end).toMillis() + 1, 0, 5000)));
        }
    }

    private static void printAtRest(Cluster cluster) throws InterruptedException {
        Thread.sleep(Duration.ofSeconds(45));
        print("at rest", cluster);
    }

    /// The resident size of each counts the Java runtime that they share; the proportional size (PSS) counts it once.
    private static void print(String when, Cluster cluster) {
        var line = new StringBuilder("%-10s".formatted(when));
        for (Host host : cluster.hosts())
            line.append("   ")
                    .append(host)
                    .append(": ")
                    .append(
                            host.run(
                                    "for pid in $("
                                            + DAEMONS
                                            + "); do cat /proc/$pid/smaps_rollup; done"
                                            + " | awk '/^Rss:/ {printf \"%.0f \", $2 / 1024} /^Pss:/ {all += $2} END {printf \"together %.0f\", all / 1024}'"));
        System.out.println(line);
    }

    private static Cluster start(ClusterSetup setup, int resources) throws IOException {
        Cluster cluster = setup.withPackage(Packages.systole()).start();
        for (Host host : cluster.hosts())
            host.run(
                    "install -d -o hacluster -g haclient -m 0750 /var/lib/systole /run/systole;"
                            + " setsid runuser -u hacluster /usr/lib/systole/systoled </dev/null >/var/log/systoled.log 2>&1 &");
        cluster.add(
                IntStream.rangeClosed(1, resources)
                        .mapToObj(n -> ConfigurationPart.dummy("vm" + n))
                        .toArray(ConfigurationPart[]::new));
        for (Host host : cluster.hosts())
            until(
                    "systoled serves",
                    () -> host.attempt("grep 'are served' /var/log/systoled.log").succeeded());
        return cluster;
    }
}
