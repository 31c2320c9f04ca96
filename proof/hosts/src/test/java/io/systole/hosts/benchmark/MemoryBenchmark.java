package io.systole.hosts.benchmark;

import static io.systole.hosts.cluster.Software.CURL;
import static io.systole.hosts.cluster.Software.GUESTS;
import static io.systole.hosts.cluster.Software.LIBVIRT;
import static io.systole.hosts.cluster.Software.SYSTEMD;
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
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The resident memory of the package's three daemons over hours, in a cluster with libvirt guests. Each minute has a decision and
/// requests to the API. Every five minutes a guest migrates, and a resource is replaced by a new one.
@RealHosts({GUESTS, LIBVIRT, SYSTEMD, CURL})
class MemoryBenchmark {
    private static final String DAEMONS =
            "pgrep -f '[j]ava .*systole-schedulerd.jar' -o; %s -o; %s -o"
                    .formatted(IdleBenchmark.SYSTOLED, IdleBenchmark.HELPER);

    /// Adds up a process's `smaps`. Only compiled code is both writable and executable. The heap has the lowest addresses.
    private static final String SIZES =
            """
            awk '/^[0-9a-f]+-/ {kind = $2 ~ /^rwx/ ? "code" : index($1, "-") < 11 ? "heap" : $6 ~ /^\\// ? "files" : "other"}
                /^Rss:/ {mb[kind] += $2 / 1024; all += $2 / 1024}
                END {printf "%5.1f (%4.1f %4.1f %4.1f %4.1f)  ", all, mb["heap"], mb["code"], mb["files"], mb["other"]}'\
            """;

    @Test
    @Timeout(24 * 60 * 60)
    void overHours() throws IOException, InterruptedException {
        try (Cluster cluster =
                ClusterSetup.of("xen1", "xen2")
                        .withFencing()
                        .withPackage(Packages.systole())
                        .start()) {
            cluster.hosts().forEach(it -> it.run("start-libvirt"));
            cluster.add(
                    IntStream.range(0, 4)
                            .mapToObj(IdleBenchmark::guest)
                            .toArray(ConfigurationPart[]::new));
            cluster.hosts().forEach(IdleBenchmark::startDaemons);
            cluster.add(ConfigurationPart.dummy("service0"));
            List<String> processes = processes(cluster);
            System.out.println(
                    "MB (heap, compiled code, files, other) of scheduler, systoled and helper; the DC is "
                            + cluster.coordinator());
            Instant began = Instant.now();
            for (int minute = 1; minute <= Integer.getInteger("minutes", 120); minute++) {
                work(cluster, minute);
                Thread.sleep(Duration.between(Instant.now(), began.plusSeconds(60L * minute)));
                for (Host host : cluster.hosts())
                    System.out.printf(
                            "minute %3d %s: %s%n",
                            minute,
                            host,
                            host.run(
                                    "for pid in $(%s); do %s /proc/$pid/smaps; done"
                                            .formatted(DAEMONS, SIZES)));
            }
            assertEquals(processes, processes(cluster), "no daemon has ended");
            assertEquals(1, cluster.boots("vm1"));
        }
    }

    private static List<String> processes(Cluster cluster) {
        return cluster.hosts().stream().map(it -> it.run(DAEMONS)).toList();
    }

    private static void work(Cluster cluster, int minute) {
        Host next = cluster.hosts().get(minute % 2);
        next.run("attrd_updater --name minute --update " + minute);
        for (Host host : cluster.hosts())
            host.run(
                    "curl --silent --fail --unix-socket /run/systole/api.sock http://localhost/{v1/state,v1/why/vm1,metrics}");
        if (minute % 5 != 1) return;
        cluster.move("vm1", next);
        cluster.add(ConfigurationPart.dummy("service" + (minute / 5 + 1)));
        next.run("crm_resource --delete --resource-type primitive --resource service" + minute / 5);
    }
}
