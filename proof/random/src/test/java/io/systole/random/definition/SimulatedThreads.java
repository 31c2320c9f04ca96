package io.systole.random.definition;

import io.systole.simulated.SimulatedTime;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/// Lets blocking code sleep in simulated time. Only one thread runs at any moment, so a run can be repeated exactly.
final class SimulatedThreads {
    /// The handshake with one task's thread: `begun` lets the task run, and `ended` signals that it has ended or sleeps.
    private static final class Turn {
        final Semaphore begun = new Semaphore(0);
        final Semaphore ended = new Semaphore(0);
        @Nullable Throwable failure;
    }

    private final SimulatedTime time;
    private @Nullable Turn current;

    SimulatedThreads(SimulatedTime time) {
        this.time = time;
    }

    /// Runs the task until it ends or sleeps.
    void start(Runnable task) {
        var turn = new Turn();
        Thread.startVirtualThread(() -> {
            turn.begun.acquireUninterruptibly();
            try {
                task.run();
            } catch (RuntimeException | Error failure) {
                turn.failure = failure;
            } finally {
                turn.ended.release();
            }
        });
        resume(turn);
    }

    void sleep(Duration duration) {
        Turn turn = Objects.requireNonNull(current, "only a task of start() can sleep");
        time.after(duration, () -> resume(turn));
        turn.ended.release();
        turn.begun.acquireUninterruptibly();
    }

    private void resume(Turn turn) {
        Turn caller = current;
        current = turn;
        turn.begun.release();
        turn.ended.acquireUninterruptibly();
        current = caller;
        if (turn.failure != null) throw new IllegalStateException(turn.failure);
    }
}
