package io.systole.control.past.history;

import java.time.Instant;

/// One past CIB in the journal of `systoled`, with its time.
///
/// @param at     when this host was notified of the CIB
/// @param update the CIB. If it comes without a patch, earlier changes may have been missed
public record JournalEntry(Instant at, CibUpdate update) {}
