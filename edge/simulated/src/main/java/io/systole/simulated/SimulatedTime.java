package io.systole.simulated;

import static java.util.Comparator.comparing;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.PriorityQueue;

/// The clock and task queue of the simulated cluster. Time advances only from task to task.
///
/// Tasks due at the same instant run in the order in which they were added, so that a seed always gives the same run.
public final class SimulatedTime {
    private record Task(Instant at, long number, Runnable action) {}

    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(comparing(Task::at).thenComparingLong(Task::number));
    private volatile Instant now;
    private long added;

    SimulatedTime(Instant start) {
        now = start;
    }

    public Instant now() {
        return now;
    }

    public void after(Duration delay, Runnable action) {
        at(now.plus(delay), action);
    }

    /// Schedules a task. A time in the past means now.
    void at(Instant when, Runnable action) {
        tasks.add(new Task(when.isBefore(now) ? now : when, added++, action));
    }

    Optional<Instant> next() {
        return Optional.ofNullable(tasks.peek()).map(Task::at);
    }

    /// Runs all tasks that are due until then.
    void runTo(Instant when) {
        while (next().filter(due -> !due.isAfter(when)).isPresent()) {
            Task task = tasks.remove();
            now = task.at();
            task.action().run();
        }
        if (when.isAfter(now)) now = when;
    }
}
