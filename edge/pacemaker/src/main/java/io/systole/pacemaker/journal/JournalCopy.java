package io.systole.pacemaker.journal;

import io.systole.control.past.history.JournalEntry;
import io.systole.control.past.history.PastCibs;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/// Reads past CIBs from an excerpt of a journal. The `systoled` of this host or of another supplies the excerpt.
public record JournalCopy(Source source) implements PastCibs {
    /// Fetches the excerpt.
    @FunctionalInterface
    public interface Source {
        /// Returns the bytes that [JournalReader#copy] writes for this period.
        byte[] copy(Instant from, Instant until) throws IOException;
    }

    @Override
    public Optional<JournalEntry> at(Instant moment) throws IOException {
        return at(moment, source.copy(moment, moment));
    }

    private static Optional<JournalEntry> at(Instant moment, byte[] copy) throws IOException {
        var last = new JournalReader.Last(moment);
        JournalReader.read(
                Frame.all(copy).stream().takeWhile(frame -> !frame.at().isAfter(moment)).toList(),
                "the copy",
                last);
        return last.entry;
    }

    @Override
    public void between(Instant from, Instant until, Consumer<JournalEntry> reader)
            throws IOException {
        byte[] copy = source.copy(from, until);
        at(from, copy).ifPresent(reader);
        JournalReader.read(
                Frame.all(copy),
                "the copy",
                entry -> {
                    if (entry.at().isAfter(from) && !entry.at().isAfter(until))
                        reader.accept(entry);
                });
    }
}
