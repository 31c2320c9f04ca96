package io.systole.hosts.benchmark;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.ConfigurationPart;
import io.systole.hosts.cluster.Packages;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.cluster.Software;
import io.systole.hosts.machine.Host;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// What regular checks cost `systoled` on an idle host with 50 libvirt guests: none, one for each guest, and then 450 more, for which
/// resources without a guest stand in. One server outside the hosts answers them all.
@RealHosts({Software.GUESTS, Software.LIBVIRT, Software.SYSTEMD})
class CheckBenchmark {
    private static final int MINUTES = Integer.getInteger("minutes", 2);
    private static final String SERVER =
            """
            import socket
            server = socket.create_server(("10.77.0.254", 80), backlog=4096)
            while True:
                with server.accept()[0] as client:
                    client.recv(4096)
                    client.sendall(b"HTTP/1.1 204 No Content\\r\\n\\r\\n")
            """;

    @Test
    void withoutAndWithChecks() throws Exception {
        try (Cluster cluster = ClusterSetup.of("xen1").withPackage(Packages.systole()).start()) {
            Host host = cluster.coordinator();
            host.run("start-libvirt");
            cluster.startOutside("python3", "-c", SERVER);
            for (int first = 0; first < 50; first += 10)
                cluster.add(
                        IntStream.range(first, first + 10)
                                .mapToObj(it -> checked(IdleBenchmark.guest(it)))
                                .toArray(ConfigurationPart[]::new));
            IdleBenchmark.startDaemons(host);
            compare(cluster, 50);
            cluster.add(
                    IntStream.range(50, 500)
                            .mapToObj(it ->
                                    checked(
                                            ConfigurationPart.dummy("vm" + it)
                                                    .withMonitorEvery("24h")))
                            .toArray(ConfigurationPart[]::new));
            compare(cluster, 500);
        }
    }

    private static ConfigurationPart checked(ConfigurationPart vm) {
        return vm.withMeta("service-check", "http://10.77.0.254/")
                .withMeta("service-check-interval", "0s");
    }

    private static void compare(Cluster cluster, int count) throws InterruptedException {
        Host host = cluster.coordinator();
        for (String interval : List.of("0s", "10s")) {
            host.run(
                    "cibadmin --query --scope resources | sed -E 's/(check-interval\" value=\")[^\"]*/\\1%s/' | cibadmin --modify --scope resources --xml-pipe"
                            .formatted(interval));
            Thread.sleep(Duration.ofMinutes(1));
            // The report is all for which the checks would start a program.
            Supplier<String> state =
                    () ->
                            cluster.version()
                                    + " "
                                    + cluster.logged("Setting systole-services").size();
            String before = state.get();
            double began = IdleBenchmark.seconds(host).getFirst();
            Thread.sleep(Duration.ofMinutes(MINUTES));
            System.out.printf(
                    "%d VMs, checked every %s: %.2f s a minute, %s kB resident%n",
                    count,
                    interval,
                    (IdleBenchmark.seconds(host).getFirst() - began) / MINUTES,
                    host.run("ps -o rss= $(%s)".formatted(IdleBenchmark.SYSTOLED)));
            assertEquals(before, state.get());
            assertEquals(
                    interval.equals("0s") ? 0 : count,
                    host.run("attrd_updater -Q -n systole-services").split("pass ", -1).length - 1);
        }
    }
}
