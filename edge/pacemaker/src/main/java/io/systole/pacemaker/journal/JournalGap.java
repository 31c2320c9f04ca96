package io.systole.pacemaker.journal;

import io.systole.cib.patch.CibVersion;
import io.systole.control.history.JournalEntry;
import io.systole.control.history.PastCibs;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.Period;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A time in which something happened that a journal does not show, usually because its host was off.
///
/// @param before the last version that is known, from the moment `from`
/// @param after  the next version that is known, from the moment `until`
public record JournalGap(Instant from, CibVersion before, Instant until, CibVersion after) {
    /// How much the clocks of two hosts may differ. So near to the ends of a gap only versions show what belongs in it.
    private static final Duration DIFFERENCE = Duration.ofMinutes(1);

    static Optional<JournalGap> between(Frame before, Frame after) {
        return !after.isWhole() || after.version().follows(before.version())
                ? Optional.empty()
                : Optional.of(
                        new JournalGap(before.at(), before.version(), after.at(), after.version()));
    }

    /// From when on another host is to be asked.
    public Instant earliest() {
        return from.minus(DIFFERENCE);
    }

    public Instant latest() {
        return until.plus(DIFFERENCE);
    }

    private boolean contains(JournalEntry entry) {
        CibVersion version = entry.update().version();
        boolean isAfterBegin =
                entry.at().isAfter(from.plus(DIFFERENCE)) || version.compareTo(before) > 0;
        boolean isBeforeEnd =
                entry.at().isBefore(until.minus(DIFFERENCE)) || version.compareTo(after) < 0;
        return isAfterBegin && isBeforeEnd;
    }

    private Instant within(Instant moment) {
        if (!moment.isAfter(from)) return from.plusMillis(1);
        return moment.isBefore(until) ? moment : until.minusMillis(1);
    }

    /// Adds what another host knows of this time to the journal.
    ///
    /// @param other what [JournalReader#copy] has written there for the time from `earliest` to `latest`
    public void fill(Path directory, Period kept, InputStream other) throws IOException {

        try (var journal = new Journal(directory, kept)) {
            for (JournalEntry entry : knownTo(new JournalCopy((_, _) -> other.readAllBytes())))
                journal.write(within(entry.at()), entry.update());
        }
    }

    /// What another host can add. A change may raise the version by more than one, and then only its patch shows that nothing
    /// else is missing: at an end of the gap it comes along, with the document that it applies to.
    public List<JournalEntry> knownTo(PastCibs other) throws IOException {
        var all = new ArrayList<JournalEntry>();
        other.between(earliest(), latest(), all::add);
        var missed = new ArrayList<JournalEntry>();
        for (int at = 0; at < all.size(); at++) {
            JournalEntry entry = all.get(at);
            boolean isLeap =
                    at > 0
                            && entry.update().patch().isPresent()
                            && !entry.update()
                                    .version()
                                    .follows(all.get(at - 1).update().version());
            boolean isEnd =
                    isLeap && entry.update().version().equals(after) && after.compareTo(before) > 0;
            if (!contains(entry) && !isEnd) continue;
            if (missed.isEmpty() && isLeap) missed.add(all.get(at - 1));
            missed.add(entry);
        }
        return missed;
    }
}
