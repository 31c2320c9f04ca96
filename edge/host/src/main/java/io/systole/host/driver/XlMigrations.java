package io.systole.host.driver;

import io.systole.control.cluster.report.MigrationProgress;
import io.systole.control.guest.migration.Hypervisor;
import io.systole.control.guest.migration.Hypervisor.Job;
import io.systole.control.guest.xen.XenDomain.State;
import io.systole.host.driver.HostSystem.RootProcess;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/// Watches and aborts the migrations that `xl` sends from this host. `xl` has a command for neither, so this works on its processes:
/// the *sender* `xl migrate`, and its child, the *transport*, which is an ssh to the target. Thread-safe.
final class XlMigrations {
    private static final Pattern SENDER = Pattern.compile("(^|[ /])xl( -\\S+)* migrate ");
    private static final Pattern TRANSPORT = Pattern.compile(" migrate-receive");

    /// Matches the processes whose written bytes show the progress: the transport, and Xen's helper (`--save-domain`) that
    /// feeds it the guest's memory. The transport's count is finer, but is of no use if ssh shares a connection, so the
    /// higher count is taken.
    private static final Pattern WRITER = Pattern.compile(" migrate-receive| --save-domain ");

    /// More than ssh writes to set up its connection, in bytes.
    private static final long HANDSHAKE = 1 << 18;

    /// A busy guest's pages are sent again, so no number of bytes means that all is sent.
    private static final double MAX_SHARE = 0.99;

    /// The first observation of a migration that has begun to copy, from which its rate is computed.
    ///
    /// @param sender the id of the sending process
    /// @param memory the guest's, in bytes
    /// @param sent the bytes that had been sent by then
    private record Start(String sender, long memory, Instant at, long sent) {}

    private final HostSystem host;
    private final InstantSource clock;

    /// By domain name.
    private final Map<String, Start> starts = new ConcurrentHashMap<>();

    XlMigrations(HostSystem host, InstantSource clock) {
        this.host = host;
        this.clock = clock;
    }

    /// Estimates the progress from the bytes that have been sent, and the guest's memory. Xen copies all memory once, and
    /// then the pages that have changed meanwhile. The time left is that of the first pass, and is unknown after it.
    Job job(String domain) throws IOException {
        List<RootProcess> senders = senders(domain);
        List<RootProcess> writers = children(senders, WRITER);
        // wchar in /proc/PID/io counts the bytes that a process has written.
        long sent =
                writers.stream()
                        .mapToLong(it -> it.number("io", "wchar").orElse(0))
                        .max()
                        .orElse(0);
        if (sent < HANDSHAKE) {
            starts.remove(domain);
            return new Hypervisor.Idle();
        }
        Instant now = clock.instant();
        Start start = starts.get(domain);
        if (start == null || !start.sender.equals(senders.getFirst().id())) {
            // xl lists the memory in MiB.
            long memory = xlListRow(domain).map(it -> it.counter().memory() << 20).orElse(0L);
            if (memory == 0) return new Hypervisor.Idle();
            start = new Start(senders.getFirst().id(), memory, now, sent);
            starts.put(domain, start);
        }
        long millis = Duration.between(start.at, now).toMillis();
        // The rate needs at least a second of observation.
        long speed = millis < 1000 ? 0 : (sent - start.sent) * 1000 / millis;
        OptionalLong rate = speed > 0 ? OptionalLong.of(speed) : OptionalLong.empty();
        long remaining = Math.max(0, start.memory - sent);
        return new Hypervisor.Copying(
                new MigrationProgress(
                        Math.min(MAX_SHARE, (double) sent / start.memory),
                        rate,
                        rate.stream()
                                .filter(_ -> remaining > 0)
                                .map(it -> remaining / it)
                                .findFirst()),
                remaining,
                sent,
                /* pause= */ Duration.ZERO);
    }

    /// The rate of a running migration is then measured anew.
    void clear() {
        starts.clear();
    }

    /// Aborts a migration by killing its transport, after which `xl` resumes the guest.
    ///
    /// That is not safe during the final handshake, because `xl` would not know where the guest is. The handshake comes
    /// after the guest is suspended, and can't begin while the transport is stopped. So the transport is stopped first, and
    /// killed only if the guest still runs.
    void abort(String domain) throws IOException {
        List<RootProcess> senders = senders(domain);
        if (senders.isEmpty()) throw new IOException("xl is not sending " + domain);
        RootProcess transport =
                children(senders, TRANSPORT).stream()
                        .findFirst()
                        .orElseThrow(() -> new IOException("xl has no connection to the target"));
        boolean isRunning = false;
        try {
            host.signal(transport, "STOP");
            isRunning = xlListRow(domain).filter(it -> it.state() == State.RUNNING).isPresent();
        } finally {
            host.signal(transport, isRunning ? "KILL" : "CONT");
        }
        if (!isRunning) throw new IOException("the migration is in its last step");
    }

    private Optional<Xl.Row> xlListRow(String domain) throws IOException {
        return new Xl(host).list().stream().filter(it -> it.name().equals(domain)).findFirst();
    }

    /// Returns the processes that send the domain. There may be several, because a wrapper script of `xl` has the same
    /// arguments. The last two arguments are the domain and the target.
    private List<RootProcess> senders(String domain) throws IOException {
        return host.processes(SENDER).stream()
                .filter(it ->
                        it.arguments().size() > 2
                                && it.arguments().reversed().get(1).equals(domain))
                .toList();
    }

    private List<RootProcess> children(List<RootProcess> parents, Pattern commandLine)
            throws IOException {
        if (parents.isEmpty()) return List.of();
        return host.processes(commandLine).stream()
                .filter(it -> parents.stream().anyMatch(it::isChildOf))
                .toList();
    }
}
