package io.systole.http.feed;

import io.systole.http.feed.EventLog.Next;
import java.time.Duration;
import java.util.Optional;

/// One client's position in the event stream of a [ClusterFeed]. It is not thread-safe.
public final class EventReader implements AutoCloseable {
    /// Shorter than the time after which proxies close an idle connection.
    private static final Duration HEARTBEAT = Duration.ofSeconds(15);

    private final EventLog events;
    private String beginning = "";
    private long known;

    EventReader(ClusterFeed feed, EventLog events, Optional<String> lastId) {
        this.events = events;
        events.opened();
        Optional<Long> place = lastId.flatMap(events::find);
        if (place.isPresent()) {
            known = place.get();
            return;
        }
        FeedSnapshot snapshot = feed.latest();
        known = snapshot.batch();
        beginning = EventLog.text("state", snapshot.index(), feed.json());
    }

    /// Waits for the next text to send. The first text is the whole state, unless the events since the client's last connection
    /// are still buffered.
    ///
    /// @return empty if there will be nothing more
    public Optional<String> next() throws InterruptedException {
        if (!beginning.isEmpty()) {
            String first = beginning;
            beginning = "";
            return Optional.of(first);
        }
        return switch (events.after(known, HEARTBEAT)) {
            case Next.Events(long number, String text) -> {
                known = number;
                yield Optional.of(text);
            }
            case Next.Silence() -> Optional.of(": still here\n\n");
            case Next.End() -> Optional.empty();
        };
    }

    @Override
    public void close() {
        events.left();
    }
}
