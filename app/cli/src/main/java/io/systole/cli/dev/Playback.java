package io.systole.cli.dev;

import java.time.Duration;
import java.time.Instant;

/// Runs the maintenance demo at a given speed, and updates a [View]. Neither the speed nor the view affects the outcome.
final class Playback {
    static final Duration FRAME = Duration.ofMillis(100);

    private final DevCluster dev;
    private final MaintenanceDemo demo;
    private final View view;
    private final ClockSpeed pace;
    private final DevSession.Clock clock;
    private int shown;

    Playback(DevCluster dev, View view, ClockSpeed pace, DevSession.Clock clock) {
        this.dev = dev;
        this.demo = new MaintenanceDemo(dev);
        this.view = view;
        this.pace = pace;
        this.clock = clock;
    }

    MaintenanceDemo.Ending play() throws InterruptedException {
        while (demo.ending().isEmpty()) {
            switch (pace) {
                case ClockSpeed.Max() -> advance();
                case ClockSpeed.Times times -> {
                    clock.pause(FRAME);
                    Instant end = dev.now().plus(times.of(FRAME));
                    while (demo.ending().isEmpty() && !dev.nextEvent().isAfter(end)) advance();
                    if (demo.ending().isEmpty()) dev.runTo(end);
                }
            }
            var events = dev.eventsAfter(shown);
            shown += events.size();
            view.show(dev, demo.headline(), events);
        }
        view.close();
        return demo.ending().orElseThrow();
    }

    private void advance() {
        dev.step();
        demo.advance();
    }
}
