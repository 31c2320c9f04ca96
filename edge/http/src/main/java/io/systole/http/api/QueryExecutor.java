package io.systole.http.api;

import io.systole.cib.document.Element;
import io.systole.http.api.ApiResponse.Data;
import io.systole.http.feed.LargeStackThread;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Lets a few threads ask the scheduler, so that many questions can't hold up everything else. Equal questions about the same
/// document are answered once.
public final class QueryExecutor implements AutoCloseable {
    private static final Duration LONGEST = Duration.ofSeconds(30);
    private static final int LONGEST_QUEUE = 64;

    /// Half of the processors are left to the cluster and to those who only read.
    private static final int THREADS =
            Math.clamp(Runtime.getRuntime().availableProcessors() / 2, 1, 4);

    /// How many answers are kept.
    private static final int KEPT = 100;

    private final ThreadPoolExecutor threads =
            new ThreadPoolExecutor(
                    THREADS,
                    THREADS,
                    0,
                    TimeUnit.SECONDS,
                    new ArrayBlockingQueue<>(LONGEST_QUEUE),
                    work -> LargeStackThread.of("question", work));

    private final SequencedMap<String, CompletableFuture<Data<?>>> answers = new LinkedHashMap<>();
    private @Nullable Element document;

    /// @param about    the document that is asked about
    /// @param question differs from all others, and so contains all that the answer depends on
    <A extends Record> Data<A> ask(Element about, String question, Supplier<A> answer)
            throws InterruptedException {
        @SuppressWarnings("unchecked") // Each question has answers of one type.
        Data<A> data = (Data<A>) await(find(about, question, () -> Data.of(answer.get())));
        return data;
    }

    /// Work that is never the same.
    <T> T work(Supplier<T> work) throws InterruptedException {
        return await(submit(work));
    }

    int waiting() {
        return threads.getQueue().size();
    }

    private synchronized CompletableFuture<Data<?>> find(
            Element about, String question, Supplier<Data<?>> answer) {
        if (about != document) answers.clear();
        document = about;
        var known = answers.get(question);
        if (known != null && !known.isCompletedExceptionally()) return known;
        var asked = submit(answer);
        answers.putLast(question, asked);
        if (answers.size() > KEPT) answers.pollFirstEntry();
        return asked;
    }

    private <T> CompletableFuture<T> submit(Supplier<T> work) {
        long latest = System.nanoTime() + LONGEST.toNanos();
        try {
            return CompletableFuture.supplyAsync(
                    () -> {
                        // Nobody waits for it any more.
                        if (System.nanoTime() > latest) throw busy();
                        return work.get();
                    },
                    threads);
        } catch (RejectedExecutionException full) {
            throw busy();
        }
    }

    private static <T> T await(CompletableFuture<T> answer) throws InterruptedException {
        try {
            return answer.get(LONGEST.toSeconds(), TimeUnit.SECONDS);
        } catch (TimeoutException tooLong) {
            throw busy();
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof Refusal refusal) throw refusal;
            throw new CompletionException(failed.getCause());
        }
    }

    private static Refusal busy() {
        return Refusal.of(
                503,
                "Too many requests",
                "Too many simulations are queued.",
                "Try again in a few seconds.");
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
