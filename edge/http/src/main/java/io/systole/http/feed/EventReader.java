package io.systole.http.feed;

import io.systole.http.feed.EventLog.Next;
import java.time.Duration;
import java.util.Optional;

/// One client's position in the event stream of a [ClusterFeed]. It is not thread-safe.
public final class EventReader implements AutoCloseable {
    /// The longest silence on the stream. It is shorter than the time after which proxies close an idle connection.
    private static final Duration HEARTBEAT = Duration.ofSeconds(15);

    private final EventLog events;

    /// The whole state as an event, if it has yet to be sent.
    private String initialState = "";

    /// The number of the last batch of events that the client has. A batch holds the events of one update of the feed.
    private long lastBatch;

    /// @param lastId the id of the last event that a reconnecting client has received
    EventReader(ClusterFeed feed, EventLog events, Optional<String> lastId) {
        this.events = events;
        events.opened();
        Optional<Long> place = lastId.flatMap(events::find);
        if (place.isPresent()) {
            lastBatch = place.get();
            return;
        }
        FeedSnapshot snapshot = feed.latest();
        lastBatch = snapshot.batch();
        initialState = EventLog.text("state", snapshot.index(), feed.json());
    }

    /// Waits for the next text to send. The first text is the whole state, unless the events since the client's last connection
    /// are still buffered.
    ///
    /// @return empty if there will be nothing more
    public Optional<String> next() throws InterruptedException {
        if (!initialState.isEmpty()) {
            String first = initialState;
            initialState = "";
            return Optional.of(first);
        }
        return switch (events.after(lastBatch, HEARTBEAT)) {
            case Next.Events(long number, String text) -> {
                lastBatch = number;
                yield Optional.of(text);
            }
            // A line that begins with a colon is a comment, which clients ignore.
            case Next.Silence() -> Optional.of(": still here\n\n");
            case Next.End() -> Optional.empty();
        };
    }

    @Override
    public void close() {
        events.left();
    }
}
