package io.systole.random.simulation;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// The last events of a walk, formatted only if they are printed. `-Dsystole.random.log=N` sets their number.
final class EventLog {
    private static final int MOST = Integer.getInteger("systole.random.log", 40);

    private final Deque<Supplier<String>> lines = new ArrayDeque<>();

    void add(Supplier<String> line) {
        lines.add(line);
        if (lines.size() > MOST) lines.removeFirst();
    }

    @Override
    public String toString() {
        return lines.stream().map(Supplier::get).collect(Collectors.joining("\n  "));
    }
}
