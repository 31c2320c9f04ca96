package io.systole.pacemaker.tools;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;

/// A wait of this process for a program or a host. The open waits are listed, so that a silent command can say what it waits for.
public final class Wait implements AutoCloseable {
    private static final Collection<Wait> OPEN = new ConcurrentLinkedQueue<>();

    private final String subject;
    private final long began = System.nanoTime();

    private Wait(String subject) {
        this.subject = subject;
    }

    /// @param subject completes "waiting for"
    public static Wait begin(String subject) {
        var wait = new Wait(subject);
        OPEN.add(wait);
        return wait;
    }

    /// Returns the subjects of the open waits that have lasted at least this long, the oldest first.
    public static List<String> lasting(Duration time) {
        return OPEN.stream()
                .filter(it -> System.nanoTime() - it.began >= time.toNanos())
                .map(it -> it.subject)
                .distinct()
                .toList();
    }

    @Override
    public void close() {
        OPEN.remove(this);
    }
}
