package io.systole.hosts.database;

import static io.systole.hosts.cluster.Await.until;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.WebClient;
import io.systole.hosts.machine.Host;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/// The guests `web0`, `web1` and so on of a [BridgedCluster], and a client outside the hosts that asks each for the id of its boot.
public final class WebGuests {
    /// A migration alone causes no silence this long.
    private static final Duration CUT_OFF = Duration.ofSeconds(9);

    private final List<String> names;
    private final WebClient client;

    /// Starts at most ten on the host, and adds them to the cluster.
    public WebGuests(Cluster cluster, Host host, int count) throws IOException {
        names = IntStream.range(0, count).mapToObj(it -> "web" + it).toList();
        for (String file : List.of("kernel", "web-initrd"))
            host.receive(DatabaseGuest.FILES.resolve(file), "/shared/disks/" + file);
        host.receive(
                DatabaseGuest.FILES.resolve("qemu-system-x86_64"), "/shared/qemu-system-x86_64");
        for (int i = 0; i < count; i++) {
            host.write(
                    "/root/web.xml",
                    DatabaseGuest.DOMAIN
                            .replaceAll("<(disk|channel) .*", "")
                            .replaceAll("\\bdb\\b", names.get(i))
                            .replace("/vms/initrd", "/vms/web-initrd")
                            .replace("00:11", "00:2" + i)
                            .replace("quiet", "quiet address=10.78.0.2" + i));
            host.run("virsh define /root/web.xml && virsh start " + names.get(i));
        }
        var addresses = names.stream().map(WebGuests::address).toList();
        client =
                new WebClient(
                        cluster.startOutside(WebClient.command(Duration.ofSeconds(2), addresses)));
        takeCutOff();
        host.run("systole add --param force_stop=true " + String.join(" ", names));
    }

    private static String address(String name) {
        return name.replace("web", "10.78.0.2");
    }

    public List<String> names() {
        return names;
    }

    public static String check(String name) {
        return "systole check %s http://%s/".formatted(name, address(name));
    }

    /// Waits until all answer, asserts that none has ever rebooted, and returns those that were silent since the last call.
    public Set<String> takeCutOff() {
        Instant began = Instant.now();
        var silent = new TreeSet<String>();
        for (String name : names) {
            String address = address(name);
            until(name + " answers", () -> client.hasAnsweredSince(address, began));
            assertEquals(1, client.boots(address).size(), "the boots of " + name);
            if (client.takeLongestSilence(address).compareTo(CUT_OFF) > 0) silent.add(name);
        }
        return silent;
    }
}
