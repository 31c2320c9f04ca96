package io.systole.http.api;

import io.systole.cib.document.Element;
import io.systole.http.api.ApiResponse.Data;
import io.systole.http.feed.LargeStackThread;
import io.systole.http.feed.WorkDeadline;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Runs the expensive work of API requests, such as simulations, on a few threads, so that this work can't hold up
/// everything else. Equal queries about the same CIB are computed once.
///
/// A *viewer* is a user who may not change the cluster. The queries of viewers are queued and cached apart from the others.
public final class QueryExecutor implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int LONGEST_QUEUE = 64;

    /// Half of the processors are left to the cluster and to requests that only read.
    private static final int THREADS =
            Math.clamp(Runtime.getRuntime().availableProcessors() / 2, 1, 4);

    /// The number of cached answers.
    private static final int CACHE_SIZE = 100;

    /// The most queries that one viewer may have queued or running.
    private static final int VIEWERS_SHARE = LONGEST_QUEUE / 4;

    /// The user whose request the current thread answers, if that user may not change the cluster.
    private static final ScopedValue<String> VIEWER = ScopedValue.newInstance();

    private final ThreadPoolExecutor threads = pool(THREADS);

    /// Viewers have a thread of their own, so that they can't delay an operator's plan or change.
    private final ThreadPoolExecutor viewersThread = pool(1);

    /// The plans of changes wait behind no question.
    private final ThreadPoolExecutor changesThread = pool(1);

    /// The unfinished queries of each viewer who has any.
    private final Map<String, Integer> queriesByViewer = new ConcurrentHashMap<>();

    private final SequencedMap<String, CompletableFuture<Data<?>>> answers = new LinkedHashMap<>();

    /// The CIB to which the cached answers belong. A query about another CIB empties the cache.
    private @Nullable Element document;

    private static ThreadPoolExecutor pool(int size) {
        return new ThreadPoolExecutor(
                size,
                size,
                0,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(LONGEST_QUEUE),
                work -> LargeStackThread.of("question", work));
    }

    /// Runs the handler of a request, so that its queries count as those of this user.
    public static <T> T onBehalfOf(
            Optional<User> user, ScopedValue.CallableOp<T, InterruptedException> request)
            throws InterruptedException {
        Optional<User> viewer = user.filter(it -> !it.mayChange());
        return viewer.isEmpty()
                ? request.call()
                : ScopedValue.where(VIEWER, viewer.get().name()).call(request);
    }

    /// Returns the cached answer, or computes it and waits for the result.
    ///
    /// @param about the CIB that the query is about
    /// @param key   the cache key, which must contain all that the answer depends on
    <A extends Record> Data<A> cached(Element about, String key, Supplier<A> answer)
            throws InterruptedException {
        // The prefix keeps the answers for viewers apart, so that no operator waits for a query in
        // the viewers' queue.
        String keyWithRole = VIEWER.isBound() + key;
        @SuppressWarnings("unchecked") // Each key has answers of one type.
        Data<A> data =
                (Data<A>) await(findOrSubmit(about, keyWithRole, () -> Data.of(answer.get())));
        return data;
    }

    /// Runs work whose result is not cached.
    <T> T work(Supplier<T> work) throws InterruptedException {
        return await(submit(work));
    }

    /// Runs the work on which a change of the cluster waits.
    <T> T forChange(Supplier<T> work) throws InterruptedException {
        return await(submit(work, changesThread));
    }

    /// Returns how many queries are queued and have not begun.
    int waiting() {
        return threads.getQueue().size() + viewersThread.getQueue().size();
    }

    private synchronized CompletableFuture<Data<?>> findOrSubmit(
            Element about, String key, Supplier<Data<?>> answer) {
        if (about != document) answers.clear();
        document = about;
        var known = answers.get(key);
        if (known != null && !known.isCompletedExceptionally()) return known;
        var submitted = submit(answer);
        answers.putLast(key, submitted);
        if (answers.size() > CACHE_SIZE) answers.pollFirstEntry();
        return submitted;
    }

    private <T> CompletableFuture<T> submit(Supplier<T> work) {
        if (!VIEWER.isBound()) return submit(work, threads);
        String viewer = VIEWER.get();
        if (queriesByViewer.merge(viewer, 1, Integer::sum) > VIEWERS_SHARE) {
            release(viewer);
            throw busy();
        }
        return submit(work, viewersThread).whenComplete((_, _) -> release(viewer));
    }

    private void release(String viewer) {
        queriesByViewer.computeIfPresent(viewer, (_, count) -> count > 1 ? count - 1 : null);
    }

    private static <T> CompletableFuture<T> submit(Supplier<T> work, Executor threads) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        try {
            return CompletableFuture.supplyAsync(
                    () -> {
                        // Skip work whose caller has timed out while it was queued.
                        if (System.nanoTime() > deadline) throw busy();
                        return WorkDeadline.until(deadline, work);
                    },
                    threads);
        } catch (RejectedExecutionException full) {
            return CompletableFuture.failedFuture(busy());
        }
    }

    private static <T> T await(CompletableFuture<T> answer) throws InterruptedException {
        try {
            return answer.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (TimeoutException _) {
            throw tooSlow();
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof WorkDeadline.Passed) throw tooSlow();
            if (failed.getCause() instanceof Refusal refusal) throw refusal;
            throw new CompletionException(failed.getCause());
        }
    }

    private static Refusal tooSlow() {
        return Refusal.of(
                503,
                "Too slow",
                "The simulation, with those queued before it, has not ended within %d s."
                        .formatted(TIMEOUT.toSeconds()),
                "Try again, or run the command on a host, where it has no time limit.");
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
        viewersThread.shutdownNow();
        changesThread.shutdownNow();
    }
}
