package io.systole.operator;

import io.systole.model.NodeName;
import io.systole.operator.peer.Identity;
import io.systole.operator.peer.Peer;
import io.systole.operator.peer.PeerConnection;
import io.systole.operator.peer.Peers;
import io.systole.operator.settings.Settings;
import io.systole.pacemaker.journal.JournalGap;
import io.systole.pacemaker.journal.JournalReader;
import io.systole.pacemaker.tools.ToolException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Period;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Fills the gaps in this host's journal from the journals of the other hosts. Gaps are the times when this `systoled` was off or
/// disconnected, and the time before its first start. It also announces this daemon's address, so that the other hosts can fill
/// their gaps.
final class MissedHistory {
    /// The waits between attempts. A host that has started needs time to join the cluster, and the others may be starting too.
    static final List<Duration> PAUSES =
            Stream.of(2, 5, 10, 10, 15, 15, 30, 30, 60).map(Duration::ofSeconds).toList();

    /// A request to one host about one gap. It is not repeated once it has been answered.
    private record GapRequest(NodeName host, JournalGap gap) {}

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss");

    private final Path directory;
    private final JournalReader journal;
    private final Period kept;
    private final ThisHost thisHost;
    private final Peers peers;
    private final List<Duration> pauses;
    private final Consumer<String> log;
    private final RecurringFailure failures;
    private final Semaphore triggers = new Semaphore(0);
    private final Set<GapRequest> answered = new HashSet<>();

    /// @param directory the directory of this host's journal
    /// @param kept   how long the history is kept
    /// @param pauses the wait before each attempt
    MissedHistory(
            Path directory,
            Period kept,
            ThisHost thisHost,
            Peers peers,
            List<Duration> pauses,
            Consumer<String> log) {
        this.directory = directory;
        this.journal = new JournalReader(directory);
        this.kept = kept;
        this.thisHost = thisHost;
        this.peers = peers;
        this.pauses = pauses;
        this.log = log;
        this.failures = new RecurringFailure(log);
    }

    /// Starts a new series of attempts. Call this when the daemon has just connected, or has missed something.
    void trigger() {
        triggers.release();
    }

    /// Makes a series of attempts after each [#trigger], forever. A trigger during a series restarts the series. Only the
    /// last attempt reports a host that can't be reached.
    ///
    /// @param self empty until this daemon has its certificate and its port
    void run(Supplier<Optional<Identity>> self) throws InterruptedException {
        while (true) {
            triggers.acquire();
            for (int attempt = 0; attempt < pauses.size(); attempt++) {
                long pause = pauses.get(attempt).toMillis();
                // The pause is also the wait for another trigger, which begins the series anew.
                if (triggers.tryAcquire(pause, TimeUnit.MILLISECONDS)) attempt = -1;
                else tryOnce(self.get(), attempt == pauses.size() - 1);
            }
        }
    }

    /// Announces this daemon, and asks each other host for the gaps.
    ///
    /// @param isLast whether this is the last attempt of the series
    void tryOnce(Optional<Identity> self, boolean isLast) {
        try {
            if (self.isPresent()) peers.announce(self.get());
            Optional<NodeName> name = thisHost.name();
            if (name.isEmpty()) return;
            Map<NodeName, Peer> others = peers.others(name.get());
            boolean allAnswered = true;
            if (self.isPresent())
                for (var other : others.entrySet())
                    allAnswered &=
                            fillGapsFrom(self.get(), other.getKey(), other.getValue(), isLast);
            if (!isLast || !allAnswered) return;
            // No request has failed. A gap is still reported if there was no host to ask. The time
            // before this journal began is only requested, and does not count as a gap here.
            List<JournalGap> gaps = others.isEmpty() ? journal.gaps() : List.of();
            if (gaps.isEmpty())
                failures.reportRecovery("The search for missing history works again.");
            else
                failures.report(
                        "%s is unknown here, and no other host can be asked. That needs the setting 'listen' in %s on the other hosts."
                                .formatted(text(gaps.getLast()), Settings.FILE));
        } catch (ToolException early) {
            // Before the last attempt, Pacemaker may just not be ready yet.
            if (isLast)
                failures.report(
                        "The other hosts can't be asked for history that is missing here: "
                                + early.getMessage());
        } catch (GeneralSecurityException unusable) {
            failures.report(
                    "The certificate of this host can't be announced to the others: " + unusable);
        } catch (IOException broken) {
            failures.report("The history in %s can't be read: %s".formatted(directory, broken));
        }
    }

    /// Returns whether the host could be asked.
    private boolean fillGapsFrom(Identity self, NodeName host, Peer peer, boolean isLast) {
        try {
            Instant oldest =
                    LocalDate.now(ZoneOffset.UTC)
                            .minus(kept)
                            .atStartOfDay()
                            .toInstant(ZoneOffset.UTC);
            List<JournalGap> gaps = journal.unknownSince(oldest);
            answered.removeIf(it -> !gaps.contains(it.gap));
            for (JournalGap gap : gaps) {
                var request = new GapRequest(host, gap);
                if (answered.contains(request)) continue;
                String path =
                        "/v1/journal?from=%s&until=%s".formatted(gap.earliest(), gap.latest());
                try (InputStream history = PeerConnection.get(self, peer, path)) {
                    gap.fill(directory, kept, history);
                }
                answered.add(request);
                if (!journal.unknownSince(oldest).contains(gap))
                    log.accept("%s was taken from %s.".formatted(text(gap), host));
            }
            return true;
        } catch (IOException unreachable) {
            if (isLast)
                failures.report(
                        "%s can't be asked for the history that is missing here: %s"
                                .formatted(host, unreachable.getMessage()));
            return false;
        }
    }

    private static String text(JournalGap gap) {
        return "What happened from %s to %s, when this host did not listen,"
                .formatted(text(gap.from()), text(gap.until()));
    }

    private static String text(Instant moment) {
        return TIME.format(moment.atZone(ZoneId.systemDefault()));
    }
}
