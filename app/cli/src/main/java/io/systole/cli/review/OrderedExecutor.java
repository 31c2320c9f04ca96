package io.systole.cli.review;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Runs tasks on a thread pool, and passes their results to a consumer on the calling thread, in submission order. Only a few
/// tasks are pending at a time.
final class OrderedExecutor<T> implements AutoCloseable {
    /// More threads would only wait for the one that takes the results.
    private static final int THREADS = Math.min(8, Runtime.getRuntime().availableProcessors());

    private static final int AHEAD = 4 * THREADS;

    private final ExecutorService threads = Executors.newFixedThreadPool(THREADS);
    private final Deque<CompletableFuture<T>> pending = new ArrayDeque<>();
    private final Consumer<T> consumer;

    OrderedExecutor(Consumer<T> consumer) {
        this.consumer = consumer;
    }

    void add(Supplier<T> task) {
        pending.add(CompletableFuture.supplyAsync(task, threads));
        if (pending.size() > AHEAD) take();
    }

    void finish() {
        while (!pending.isEmpty()) take();
    }

    private void take() {
        try {
            consumer.accept(pending.remove().join());
        } catch (CompletionException failed) {
            if (failed.getCause() instanceof OutOfMemoryError full) throw full;
            throw failed;
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
