package io.systole.http.feed;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Creates threads with a large stack for the scheduler, which recurses along the dependencies of a cluster.
public final class LargeStackThread {
    private static final long STACK = 64L << 20;

    private LargeStackThread() {}

    public static Thread of(String name, Runnable work) {
        return Thread.ofPlatform().name(name).daemon().stackSize(STACK).unstarted(work);
    }

    static <T> T call(Supplier<T> task) {
        var answer = new CompletableFuture<T>();
        of("scheduler", () -> answer.completeAsync(task, Runnable::run)).start();
        return answer.join();
    }
}
