package io.systole.control.past.history;

import io.systole.control.cluster.secret.Disclosure;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/// A source of a cluster's past CIBs, such as the journal of `systoled`.
public interface PastCibs {
    /// A time before all CIBs. A reader can't know for how long a host keeps them.
    Instant BEGINNING = Instant.EPOCH;

    /// Returns the newest CIB up to this time, if any is known.
    Optional<JournalEntry> at(Instant moment) throws IOException;

    /// Passes all CIBs of a period to the reader, in order. The first one is the CIB as it was at `from`.
    void between(Instant from, Instant until, Consumer<JournalEntry> reader) throws IOException;

    /// Writes all that is known of a period, for another host that has missed the period. Does nothing if there are no other
    /// hosts.
    default void copy(Instant from, Instant until, Disclosure disclosure, OutputStream to)
            throws IOException {}
}
