package io.systole.cli.dev;

import io.systole.cib.document.Element;
import io.systole.control.past.history.CibUpdate;
import io.systole.control.past.history.JournalEntry;
import io.systole.control.past.history.PastCibs;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Keeps the latest CIBs of the simulated cluster in memory, in place of a journal, for `systole dev --serve`.
final class RecentCibs implements PastCibs {
    private static final int MOST = 10_000;

    private final Deque<JournalEntry> entries = new ArrayDeque<>();

    synchronized void add(Element document, Instant at) {
        entries.add(new JournalEntry(at, new CibUpdate(document, Optional.empty())));
        if (entries.size() > MOST) entries.remove();
    }

    @Override
    public synchronized Optional<JournalEntry> at(Instant moment) {
        Optional<JournalEntry> newest = Optional.empty();
        for (JournalEntry entry : entries) {
            if (entry.at().isAfter(moment)) break;
            newest = Optional.of(entry);
        }
        return newest;
    }

    @Override
    public void between(Instant from, Instant until, Consumer<JournalEntry> reader) {
        at(from).ifPresent(first -> reader.accept(new JournalEntry(from, first.update())));
        copy().stream()
                .filter(entry -> entry.at().isAfter(from) && !entry.at().isAfter(until))
                .forEach(reader);
    }

    private synchronized List<JournalEntry> copy() {
        return List.copyOf(entries);
    }
}
