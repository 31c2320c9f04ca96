package io.systole.control.history;

import java.time.Instant;

/// The document after a change.
///
/// @param at     when this host was notified of it
/// @param update without a patch, changes may have been missed before it
public record JournalEntry(Instant at, CibUpdate update) {}
