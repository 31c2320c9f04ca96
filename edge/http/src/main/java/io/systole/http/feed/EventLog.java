package io.systole.http.feed;

import io.systole.http.json.Json;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// Buffers the latest events for all listening clients, formatted as server-sent events.
///
/// Events are added in batches, each with all changes of one version of the CIB. An event's id is the last CIB version whose
/// events are complete at that point. So only the last event of a batch has the batch's version; the others have the previous
/// version. A reader whose connection breaks within a batch therefore gets the whole batch again.
final class EventLog {
    /// How much is kept for readers that are slow or were away, in characters.
    private static final long MAX_CHARACTERS = 1_000_000;

    /// The events that were added together.
    ///
    /// @param number the batch's sequence number
    /// @param index the version of the CIB
    /// @param text the events, as they are sent
    record Batch(long number, String index, String text) {}

    private final Deque<Batch> batches = new ArrayDeque<>();
    private Batch last;
    private long size;
    private int readers;
    private boolean isClosed;

    /// @param index the version of the CIB before the first event
    EventLog(String index) {
        last = new Batch(0, index, "");
    }

    /// Adds a batch of at least one event, and wakes the readers.
    ///
    /// @param index the version of the CIB that leads to these events
    synchronized void add(String index, List<Event> events) {
        var text = new StringBuilder();
        for (Event event : events.subList(0, events.size() - 1))
            text.append(text(event, last.index()));
        text.append(text(events.getLast(), index));
        last = new Batch(last.number() + 1, index, text.toString());
        batches.add(last);
        size += last.text().length();
        while (size > MAX_CHARACTERS && batches.size() > 1)
            size -= batches.remove().text().length();
        notifyAll();
    }

    /// Formats an event with this id. The progress of a migration is sent without an id.
    private static String text(Event event, String id) {
        return text(
                Event.name(event.getClass()),
                event instanceof Event.Progress ? "" : id,
                Json.line(event.data()));
    }

    /// Formats one server-sent event. The id is empty for an event from which no client can resume.
    static String text(String name, String id, String data) {
        return "event: %s\n%sdata: %s\n\n"
                .formatted(name, id.isEmpty() ? "" : "id: " + id + "\n", data);
    }

    /// Counts a new reader, until [#left] is called.
    synchronized void opened() {
        readers++;
    }

    synchronized void left() {
        readers--;
    }

    synchronized int readers() {
        return readers;
    }

    /// Returns the number of the newest batch.
    synchronized long latest() {
        return last.number();
    }

    /// Returns the number of the batch after which a reader with this CIB version resumes, or empty if the version is not
    /// buffered.
    ///
    /// Several batches can have the same version, because time alone causes events. The reader may have seen only the first of
    /// these batches, and that batch may have left the buffer. So if the oldest buffered batch has the version, it is sent again.
    synchronized Optional<Long> find(String index) {
        Batch oldest = batches.peek();
        if (oldest != null && oldest.index().equals(index)) return Optional.of(oldest.number() - 1);
        return batches.stream()
                .filter(batch -> batch.index().equals(index))
                .findFirst()
                .map(Batch::number);
    }

    /// The result of waiting for events.
    sealed interface Next {
        record Events(long number, String text) implements Next {}

        /// Nothing has happened in the given time.
        record Silence() implements Next {}

        /// The server stops, or the reader is so slow that the events it needs are no longer here.
        record End() implements Next {}
    }

    /// Returns all events after the batch `number`, and waits if there are none. That batch may not have been added yet.
    synchronized Next after(long number, Duration timeout) throws InterruptedException {
        long end = System.nanoTime() + timeout.toNanos();
        while (!isClosed && last.number() <= number) {
            long left = end - System.nanoTime();
            if (left <= 0) return new Next.Silence();
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        Batch first = batches.peek();
        if (isClosed || first == null || first.number() > number + 1) return new Next.End();
        var text = new StringBuilder();
        for (Batch batch : batches) if (batch.number() > number) text.append(batch.text());
        return new Next.Events(last.number(), text.toString());
    }

    synchronized void close() {
        isClosed = true;
        notifyAll();
    }
}
