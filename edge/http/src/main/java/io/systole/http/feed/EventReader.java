package io.systole.http.feed;

import io.systole.http.feed.EventLog.Next;
import java.time.Duration;
import java.util.Optional;

/// One of those who listen to the events. To be used by one thread.
public final class EventReader implements AutoCloseable {
    /// Shorter than proxies wait before they give up a silent connection.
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
        FeedSnapshot picture = feed.latest();
        known = picture.batch();
        beginning = EventLog.text("state", picture.index(), feed.json());
    }

    /// What is to be sent next: first the whole state, unless the events since the last connection are known. Waits for news.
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
