package io.systole.hosts.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/// The power switch of the hosts. It runs outside of them, and records all fencings.
///
/// Hosts reach it at `/shared/power`. The fence agent is `fence_outlet`.
public final class PowerSwitch implements AutoCloseable {

    /// A host was switched off, or off and on, at the request of another one.
    public record Fencing(Instant at, String host, String action) {}

    /// A host that is back before the cluster knows of its fencing is notified of it after joining, and leaves the cluster.
    private static final Duration BOOT_DELAY = Duration.ofSeconds(8);

    private final Hosts hosts;
    private final ServerSocketChannel socket;
    private final List<Fencing> fencings = new CopyOnWriteArrayList<>();
    private final Set<Host> booting = ConcurrentHashMap.newKeySet();

    private PowerSwitch(Hosts hosts, ServerSocketChannel socket) {
        this.hosts = hosts;
        this.socket = socket;
    }

    public static PowerSwitch of(Hosts hosts) {
        try {
            var socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
            socket.bind(UnixDomainSocketAddress.of(hosts.shared().resolve("power")));
            var powerSwitch = new PowerSwitch(hosts, socket);
            Thread.ofVirtual().name("power switch").start(powerSwitch::serve);
            return powerSwitch;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public List<Fencing> fencings() {
        return List.copyOf(fencings);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    private void serve() {
        try {
            while (true) {
                SocketChannel client = socket.accept();
                Thread.ofVirtual().name("power switch").start(() -> answer(client));
            }
        } catch (ClosedChannelException _) {
            // The end of the test.
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void answer(SocketChannel client) {
        try (client) {
            String request = new BufferedReader(Channels.newReader(client, UTF_8)).readLine();
            if (request != null)
                client.write(ByteBuffer.wrap((execute(request) + "\n").getBytes(UTF_8)));
        } catch (IOException _) {
            // The client is gone, most likely because it was switched off itself.
        }
    }

    private String execute(String request) {
        if (request.equals("list")) {
            return hosts.all().stream().map(Host::name).collect(Collectors.joining(" "));
        }
        String[] words = request.split(" ", 2);
        Host host = hosts.named(words[1]);
        switch (words[0]) {
            case "status" -> {
                return host.isOn() || booting.contains(host) ? "on" : "off";
            }
            case "on" -> bootSlowly(host);
            case "off", "reboot" -> {
                fencings.add(new Fencing(Instant.now(), host.name(), words[0]));
                host.cutPower();
                if (words[0].equals("reboot")) bootSlowly(host);
            }
            default -> {
                return "unknown action " + words[0];
            }
        }
        return "done";
    }

    private void bootSlowly(Host host) {
        if (!booting.add(host)) return;
        Thread.ofVirtual()
                .start(() -> {
                    try {
                        Thread.sleep(BOOT_DELAY);
                        host.boot();
                    } catch (InterruptedException | IllegalStateException _) {
                        // The end of the test.
                    } finally {
                        booting.remove(host);
                    }
                });
    }
}
