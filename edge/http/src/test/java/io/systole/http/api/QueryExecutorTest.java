package io.systole.http.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.systole.cib.document.Element;
import java.util.ArrayList;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class QueryExecutorTest {
    private static String ask(QueryExecutor executor, User user, Supplier<String> work) {
        try {
            return QueryExecutor.onBehalfOf(Optional.of(user), () -> executor.work(work));
        } catch (Refusal refusal) {
            return "refused";
        } catch (InterruptedException ended) {
            throw new AssertionError(ended);
        }
    }

    @Test
    void aViewerCannotCrowdOutAnOperator() throws InterruptedException {
        var otto = new User("otto", false);
        var slow = new CompletableFuture<String>();
        var answered = new AtomicInteger();
        var threads = new ArrayList<Thread>();
        try (var executor = new QueryExecutor()) {
            for (int i = 0; i < 80; i++) {
                Thread thread =
                        Thread.ofPlatform()
                                .start(() -> {
                                    if (ask(executor, otto, slow::join).equals("done"))
                                        answered.incrementAndGet();
                                });
                while (thread.isAlive() && thread.getState() != Thread.State.TIMED_WAITING)
                    Thread.sleep(1);
                threads.add(thread);
            }
            String operators = ask(executor, new User("anna", true), () -> "done");
            slow.complete("done");
            for (Thread thread : threads) thread.join();

            assertEquals("done", operators);
            assertEquals(16, answered.get());
            assertEquals("done", ask(executor, otto, () -> "done"));
        }
    }

    private record Answer(String text) {}

    @Test
    void refusedQueriesDoNotEvictAnOperatorsAnswer() throws InterruptedException {
        var otto = new User("otto", false);
        var slow = new CompletableFuture<String>();
        Element cib = Element.of("cib");
        try (var executor = new QueryExecutor()) {
            var first = executor.cached(cib, "plan", () -> new Answer("first"));
            for (int i = 0; i < 16; i++) {
                Thread thread = Thread.ofPlatform().start(() -> ask(executor, otto, slow::join));
                while (thread.isAlive() && thread.getState() != Thread.State.TIMED_WAITING)
                    Thread.sleep(1);
            }
            for (int i = 0; i < 200; i++) {
                String key = "why " + i;
                assertThrows(
                        Refusal.class,
                        () ->
                                QueryExecutor.onBehalfOf(
                                        Optional.of(otto),
                                        () -> executor.cached(cib, key, () -> new Answer(key))));
            }
            slow.complete("done");

            assertSame(first, executor.cached(cib, "plan", () -> new Answer("second")));
        }
    }

    @Test
    void aChangeWaitsBehindNoQuestion() throws InterruptedException {
        var slow = new CompletableFuture<String>();
        var threads = new ArrayList<Thread>();
        try (var executor = new QueryExecutor()) {
            for (int i = 0; i < 8; i++)
                threads.add(
                        Thread.ofPlatform()
                                .start(() -> ask(executor, new User("anna", true), slow::join)));
            while (executor.waiting() < 4) Thread.sleep(1);

            assertEquals("done", executor.forChange(() -> "done"));
            slow.complete("done");
            for (Thread thread : threads) thread.join();
        }
    }
}
