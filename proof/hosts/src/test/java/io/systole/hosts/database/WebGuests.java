package io.systole.hosts.database;

import static io.systole.hosts.cluster.Await.until;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.machine.Host;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/// The guests `web0`, `web1` and so on of a [BridgedCluster], and a client outside the hosts that asks each for the id of its boot.
public final class WebGuests {
    /// A migration alone causes no silence this long.
    private static final Duration CUT_OFF = Duration.ofSeconds(9);

    private static final String CLIENT =
            """
            import http.client, os, sys, threading, time
            def ask(number):
                while True:
                    try:
                        server = http.client.HTTPConnection(f"10.78.0.2{number}", timeout=2)
                        server.request("GET", "/")
                        os.write(1, b"web%d %s" % (number, server.getresponse().read()))
                    except (OSError, http.client.HTTPException):
                        pass
                    time.sleep(1)
            for number in range(int(sys.argv[1])): threading.Thread(target=ask, args=[number]).start()
            """;

    private final List<String> names;
    private final Map<String, Instant> answeredAt = new ConcurrentHashMap<>();
    private final Set<String> boots = ConcurrentHashMap.newKeySet();
    private final Set<String> cutOff = ConcurrentHashMap.newKeySet();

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
        Process client = cluster.startOutside("python3", "-c", CLIENT, Integer.toString(count));
        Thread.ofPlatform()
                .daemon()
                .start(() -> client.inputReader().lines().forEach(this::answered));
        takeCutOff();
        host.run("systole add --param force_stop=true " + String.join(" ", names));
    }

    private void answered(String line) {
        String name = line.split(" ", 2)[0];
        boots.add(line);
        Instant before = answeredAt.getOrDefault(name, Instant.now());
        if (before.plus(CUT_OFF).isBefore(Instant.now())) cutOff.add(name);
        answeredAt.put(name, Instant.now());
    }

    public List<String> names() {
        return names;
    }

    public static String check(String name) {
        return "systole check %s http://%s/".formatted(name, name.replace("web", "10.78.0.2"));
    }

    /// Waits until all answer, asserts that none has ever rebooted, and returns those that were silent since the last call.
    public Set<String> takeCutOff() {
        Instant began = Instant.now();
        until(
                "all guests answer",
                () ->
                        names.stream()
                                .allMatch(it -> answeredAt.getOrDefault(it, began).isAfter(began)));
        assertEquals(names.size(), boots.size(), boots::toString);
        var silent = new TreeSet<>(cutOff);
        cutOff.clear();
        return silent;
    }
}
