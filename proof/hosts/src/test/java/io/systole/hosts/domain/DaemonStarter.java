package io.systole.hosts.domain;

import static io.systole.hosts.cluster.Await.pause;

import io.systole.hosts.machine.Host;
import io.systole.hosts.operator.Systoled;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Starts `systoled` after each boot of a host, as systemd does for an enabled service.
final class DaemonStarter implements AutoCloseable {
    /// @param disk identifies the boot of the host
    private record Started(Path disk, Systoled daemon) {}

    private final Host host;
    private final Thread watching;
    private volatile @Nullable Started started;
    private volatile boolean isEnabled = true;

    DaemonStarter(Host host) {
        this.host = host;
        Path disk = host.disk();
        started = new Started(disk, Systoled.on(host));
        watching = Thread.ofVirtual().name("systoled on " + host).start(() -> watch(disk));
    }

    /// A daemon that runs keeps running until its host goes down.
    void setEnabled(boolean enabled) {
        isEnabled = enabled;
    }

    /// Whether the daemon follows the cluster, or is not meant to run.
    boolean isReady() {
        Started last = started;
        return !isEnabled
                || (last != null && last.disk().equals(host.disk()) && last.daemon().isConnected());
    }

    /// Each start has its own thread, because it waits for minutes if the host goes down meanwhile.
    private void watch(Path first) {
        Path served = first;
        try {
            while (true) {
                pause(Duration.ofMillis(200));
                Path disk = host.disk();
                if (!isEnabled || disk.equals(served)) continue;
                served = disk;
                Thread.ofVirtual().start(() -> start(disk));
            }
        } catch (IllegalStateException _) {
            // The end of the test.
        }
    }

    private void start(Path disk) {
        try {
            started = new Started(disk, Systoled.on(host));
        } catch (IllegalStateException | UncheckedIOException | AssertionError e) {
            if (host.isOn() && host.disk().equals(disk)) throw e;
        }
    }

    /// The daemon ends with its host.
    @Override
    public void close() {
        watching.interrupt();
    }
}
