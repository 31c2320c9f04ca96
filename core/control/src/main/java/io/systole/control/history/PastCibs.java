package io.systole.control.history;

import io.systole.control.secret.Disclosure;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/// The documents that a cluster had in the past.
public interface PastCibs {
    /// The newest document up to a moment, if any is known.
    Optional<JournalEntry> at(Instant moment) throws IOException;

    /// All documents of a time in their order, the first one as it was at its beginning.
    void between(Instant from, Instant until, Consumer<JournalEntry> reader) throws IOException;

    /// Writes down all that is known of a time, for another host that has missed it. Nothing where there are no other hosts.
    default void copy(Instant from, Instant until, Disclosure disclosure, OutputStream to)
            throws IOException {}
}
