package io.systole.cli.dev;

import java.time.Duration;
import java.time.Instant;

/// Plays the story before a view, at a pace. What happens depends on neither.
final class Playback {
    static final Duration FRAME = Duration.ofMillis(100);

    private final DevCluster dev;
    private final MaintenanceDemo story;
    private final View view;
    private final ClockSpeed pace;
    private final DevSession.Clock clock;
    private int shown;

    Playback(DevCluster dev, View view, ClockSpeed pace, DevSession.Clock clock) {
        this.dev = dev;
        this.story = new MaintenanceDemo(dev);
        this.view = view;
        this.pace = pace;
        this.clock = clock;
    }

    MaintenanceDemo.Ending play() throws InterruptedException {
        while (story.ending().isEmpty()) {
            switch (pace) {
                case ClockSpeed.Max() -> advance();
                case ClockSpeed.Times times -> {
                    clock.pause(FRAME);
                    Instant end = dev.now().plus(times.of(FRAME));
                    while (story.ending().isEmpty() && !dev.nextEvent().isAfter(end)) advance();
                    if (story.ending().isEmpty()) dev.runTo(end);
                }
            }
            var events = dev.eventsAfter(shown);
            shown += events.size();
            view.show(dev, story.headline(), events);
        }
        view.close();
        return story.ending().orElseThrow();
    }

    private void advance() {
        dev.step();
        story.advance();
    }
}
