package io.systole.pacemaker.journal;

import io.systole.cib.patch.CibVersion;
import io.systole.control.past.history.JournalEntry;
import io.systole.control.past.history.PastCibs;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.Period;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A period in which the CIB changed but the journal has no entries, usually because its host was off. `systoled` fills it from
/// the journals of other hosts.
///
/// @param before the last known CIB version, at `from`
/// @param after  the next known CIB version, at `until`
public record JournalGap(Instant from, CibVersion before, Instant until, CibVersion after) {
    /// The tolerated clock skew between hosts. If an entry's time is this close to an end of the gap, its CIB version decides
    /// whether it belongs in the gap.
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

    /// Returns the gap between two successive frames, if there is one. A patch always continues the frame before it, so
    /// only a whole CIB can end a gap.
    static Optional<JournalGap> between(Frame before, Frame after) {
        return !after.isWhole() || after.version().follows(before.version())
                ? Optional.empty()
                : Optional.of(
                        new JournalGap(before.at(), before.version(), after.at(), after.version()));
    }

    /// Returns the start of the period to request from another host.
    public Instant earliest() {
        return from.minus(CLOCK_SKEW);
    }

    public Instant latest() {
        return until.plus(CLOCK_SKEW);
    }

    private boolean contains(JournalEntry entry) {
        CibVersion version = entry.update().version();
        boolean isAfterBegin =
                entry.at().isAfter(from.plus(CLOCK_SKEW)) || version.compareTo(before) > 0;
        boolean isBeforeEnd =
                entry.at().isBefore(until.minus(CLOCK_SKEW)) || version.compareTo(after) < 0;
        return isAfterBegin && isBeforeEnd;
    }

    /// Moves another host's time strictly into the gap, so that the journal stays in order despite clock skew.
    private Instant clamp(Instant moment) {
        if (!moment.isAfter(from)) return from.plusMillis(1);
        return moment.isBefore(until) ? moment : until.minusMillis(1);
    }

    /// Adds another host's entries for this period to the journal.
    ///
    /// @param kept  the age at which the journal's files are deleted
    /// @param other the output of [JournalReader#copy] on that host, from [#earliest] to [#latest]
    public void fill(Path directory, Period kept, InputStream other) throws IOException {

        try (var journal = new Journal(directory, kept)) {
            for (JournalEntry entry : knownTo(new JournalCopy((_, _) -> other.readAllBytes())))
                journal.write(clamp(entry.at()), entry.update());
        }
    }

    /// Returns the entries of another host that belong in the gap. A single change may raise the version by more than one (a
    /// *leap*), which looks like a gap unless the change is stored as a patch. So the result also has a leap that
    /// ends at `after`. If the result would begin with a leap, the entry before that is added, to which the patch applies.
    public List<JournalEntry> knownTo(PastCibs other) throws IOException {
        var all = new ArrayList<JournalEntry>();
        other.between(earliest(), latest(), all::add);
        var missed = new ArrayList<JournalEntry>();
        for (int index = 0; index < all.size(); index++) {
            JournalEntry entry = all.get(index);
            boolean isLeap =
                    index > 0
                            && entry.update().patch().isPresent()
                            && !entry.update()
                                    .version()
                                    .follows(all.get(index - 1).update().version());
            boolean isLeapToEnd =
                    isLeap && entry.update().version().equals(after) && after.compareTo(before) > 0;
            if (!contains(entry) && !isLeapToEnd) continue;
            if (missed.isEmpty() && isLeap) missed.add(all.get(index - 1));
            missed.add(entry);
        }
        return missed;
    }
}
