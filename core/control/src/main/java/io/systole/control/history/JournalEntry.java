package io.systole.control.history;

import java.time.Instant;

/// One past CIB in the journal of `systoled`, with its time.
///
/// @param at     when this host was notified of it
/// @param update if it has no patch, changes may have been missed before it
public record JournalEntry(Instant at, CibUpdate update) {}
