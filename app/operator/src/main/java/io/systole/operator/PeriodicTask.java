package io.systole.operator;

import io.systole.control.cluster.report.TaskStatus;
import io.systole.pacemaker.tools.HostSlowness;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;

/// A step of `systoled` that is repeated forever in a thread of its own, less often while it falls behind on an overloaded host.
///
/// An exception in the step is a bug. It is reported as a failure of the task, and the step is repeated. The daemon does not
/// exit, because repeated exits would leave gaps in the journal.
///
/// @param name        the name of the thread
/// @param consequence what does not work while the step throws, as a sentence without a full stop
record PeriodicTask(
        String name, Pause pause, TaskStatus status, String consequence, Runnable step) {
    /// The scheduler recurses along chains of dependencies. Only the part of the stack that is used costs memory.
    private static final int STACK = 64 * 1024 * 1024;

    /// A step counts as slow from this duration on.
    private static final Duration SLOW_STEP = Duration.ofMillis(250);

    /// The limit for the time that [#rest] adds. It is short, because some tasks protect data.
    private static final Duration LONGEST_REST = Duration.ofSeconds(10);

    /// The wait between two steps.
    @FunctionalInterface
    interface Pause {
        void await() throws InterruptedException;

        static Pause of(Duration time) {
            return () -> Thread.sleep(time);
        }
    }

    /// The body of a thread that is never interrupted.
    @FunctionalInterface
    interface Work {
        void run() throws InterruptedException;
    }

    void start() {
        startThread(name, this::repeat);
    }

    void repeat() throws InterruptedException {
        Duration previous = Duration.ZERO;
        while (true) {
            long began = System.nanoTime();
            runOnce();
            Duration latest = Duration.ofNanos(System.nanoTime() - began);
            Thread.sleep(rest(previous, latest, HostSlowness::now));
            previous = latest;
            pause.await();
        }
    }

    /// Returns the time to add to the pause, given the durations of the last two steps. A task that keeps being slow on an
    /// overloaded host rests twice as long as it works. A single long step is real work, and delays nothing.
    static Duration rest(Duration previous, Duration latest, Supplier<HostSlowness> slowness) {
        Duration shorter = Collections.min(List.of(previous, latest));
        return shorter.compareTo(SLOW_STEP) < 0 || !slowness.get().isOverloaded()
                ? Duration.ZERO
                : Collections.min(List.of(shorter.multipliedBy(2), LONGEST_REST));
    }

    void runOnce() {
        try {
            step.run();
            status.succeeded();
        } catch (RuntimeException bug) {
            status.failed(
                    "%s (%s).".formatted(consequence, bug),
                    "This is a bug in Systole, please report it with the archive of `systole report`. The cluster is not affected.");
        }
    }

    /// Starts a thread whose stack is large enough for the scheduler.
    static void startThread(String name, Work work) {
        Thread.ofPlatform()
                .name(name)
                .stackSize(STACK)
                .start(() -> {
                    try {
                        work.run();
                    } catch (InterruptedException e) {
                        throw new IllegalStateException("this thread is never interrupted", e);
                    }
                });
    }
}
