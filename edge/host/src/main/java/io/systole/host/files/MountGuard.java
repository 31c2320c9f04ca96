package io.systole.host.files;

import io.systole.host.files.MountTable.Mount;
import io.systole.pacemaker.tools.HostSlowness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// Accesses files on mounts that may hang, such as NFS, within a time limit. Thread-safe.
///
/// A thread that waits in a hung mount can't be ended, and keeps the mount busy. The cluster could then not unmount it, and would
/// fence the host. So a child process, which can be killed, tries the mount first.
public final class MountGuard {
    private static final Duration LIMIT = Duration.ofSeconds(5);

    /// How long a successful probe counts.
    private static final Duration FRESH = Duration.ofMillis(100);

    /// An access to files.
    @FunctionalInterface
    public interface Access<T> {
        T run() throws IOException;
    }

    /// The failure of an access to a mount that does not answer.
    public static final class HungMountException extends IOException {
        private static final long serialVersionUID = 1L;

        HungMountException(Mount mount) {
            super(
                    HostSlowness.now()
                            .explain("the mount %s does not answer".formatted(mount.directory())));
        }
    }

    private final Path root;
    private final List<String> probeCommand;
    private final Duration limit;
    private final Map<Mount, Health> health = new ConcurrentHashMap<>();
    private final ExecutorService threads =
            Executors.newCachedThreadPool(Thread.ofPlatform().daemon().factory());
    private @Nullable MountTable table;
    private long tableReadAt;

    /// @param root the directory that holds `proc`
    public MountGuard(Path root) {
        // The probe asks about the file system, because a client may answer a plain `stat` from
        // its cache.
        this(root, List.of("stat", "--file-system", "--"), LIMIT);
    }

    /// @param probeCommand gets the mount point as its last argument
    /// @param limit        for a probe. An access gets three times as long
    MountGuard(Path root, List<String> probeCommand, Duration limit) {
        this.root = root;
        this.probeCommand = probeCommand;
        this.limit = limit;
    }

    /// Returns the mounts as they were up to a few seconds ago.
    public synchronized MountTable table() throws IOException {
        return table == null || !isWithin(limit, tableReadAt) ? readTable() : table;
    }

    /// Returns the mounts as they are now.
    public synchronized MountTable readTable() throws IOException {
        var current = new MountTable(root);
        health.keySet().removeIf(it -> !current.contains(it));
        tableReadAt = System.nanoTime();
        table = current;
        return current;
    }

    public boolean mayHang(Path path) throws IOException {
        return table().of(path).filter(Mount::mayHang).isPresent();
    }

    /// Runs an access to this path.
    ///
    /// @throws HungMountException if its mount does not answer. The access may still take place later
    public <T> T access(Path path, Access<T> access) throws IOException {
        Optional<Mount> mount = table().of(path).filter(Mount::mayHang);
        if (mount.isEmpty()) return access.run();
        Health state = health.computeIfAbsent(mount.get(), Health::new);
        try {
            if (!state.answers()) throw new HungMountException(mount.get());
            Future<T> result = threads.submit(access::run);
            try {
                return result.get(limit.multipliedBy(3).toMillis(), TimeUnit.MILLISECONDS);
            } catch (TimeoutException late) {
                state.markHung(result);
                throw new HungMountException(mount.get());
            }
        } catch (ExecutionException failure) {
            if (failure.getCause() instanceof IOException it) throw it;
            if (failure.getCause() instanceof RuntimeException it) throw it;
            throw new IllegalStateException(failure);
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", ended);
        }
    }

    /// Returns the mount points at which an access has hung, and that have not answered since.
    public List<Path> hungMounts() {
        return health.values().stream()
                .filter(it -> it.hangs)
                .map(it -> it.mount.directory())
                .sorted()
                .toList();
    }

    /// Returns whether a process runs or waits for a processor, and so does not wait in a mount.
    private static boolean isRunnable(Process process) {
        try {
            return Files.readString(Path.of("/proc/" + process.pid(), "stat")).contains(") R ");
        } catch (IOException ended) {
            return false;
        }
    }

    private static boolean isWithin(Duration time, long sinceNanos) {
        return System.nanoTime() - sinceNanos < time.toNanos();
    }

    /// Tracks whether one mount answers. While it hangs, it is probed in the background, and accesses fail at once.
    private final class Health {
        private final Mount mount;
        private volatile boolean hangs;
        private long answeredAt = System.nanoTime() - FRESH.toNanos();
        private @Nullable Process probe;

        Health(Mount mount) {
            this.mount = mount;
        }

        /// Probes the mount, unless it hangs or has just answered, and returns whether it may be accessed.
        synchronized boolean answers() throws IOException, InterruptedException {
            if (!hangs && !isWithin(FRESH, answeredAt)) {
                if (probe()) answeredAt = System.nanoTime();
                // No access has begun, so there is none to wait for.
                else markHung(CompletableFuture.completedFuture(mount));
            }
            return !hangs;
        }

        /// Marks the mount as hung, and begins to probe it in the background.
        ///
        /// @param access must end before the mount counts as answering again
        synchronized void markHung(Future<?> access) {
            if (hangs) return;
            hangs = true;
            threads.execute(() -> awaitAnswer(access));
        }

        /// Waits until the mount answers again or is gone. The pauses between the probes leave the mount free to be
        /// unmounted.
        private void awaitAnswer(Future<?> access) {
            try {
                while (table().contains(mount)) {
                    Thread.sleep(limit);
                    if (access.isDone() && probe()) break;
                }
            } catch (IOException | InterruptedException unknown) {
                // The next access probes the mount itself, and reports the failure.
            }
            hangs = false;
        }

        /// Returns whether the probe command ends in time; an error is an answer too. No probe is started while the former
        /// one is alive, because some cluster file systems don't let a waiting process be killed.
        private boolean probe() throws IOException, InterruptedException {
            if (probe != null && probe.isAlive()) return false;
            var command = new ArrayList<>(probeCommand);
            command.add(mount.directory().toString());
            Process started =
                    new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start();
            probe = started;
            try {
                // A probe that only lacks processor time, on an overloaded host, gets further
                // rounds.
                for (int round = 1;
                        !started.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS);
                        round++)
                    if (round == HostSlowness.MAX_FACTOR || !isRunnable(started))
                        return !started.isAlive();
                return true;
            } finally {
                started.destroyForcibly();
            }
        }
    }
}
