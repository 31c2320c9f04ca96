package io.systole.hosts.operator;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// Server-sent events, as they come.
public final class EventStream implements AutoCloseable {
    private static final String ID = "id: ";
    private static final String DATA = "data: ";

    private final Process process;
    private final List<String> lines = new CopyOnWriteArrayList<>();

    EventStream(Process process) {
        this.process = process;
        Thread.ofVirtual().start(this::read);
    }

    private void read() {
        try {
            process.inputReader(UTF_8).lines().forEach(lines::add);
        } catch (UncheckedIOException closed) {
            // by this side
        }
    }

    /// Whether an event has told this.
    public boolean hasReported(String text) {
        return lines.stream().anyMatch(line -> line.contains(text));
    }

    /// The data of all events of this kind so far.
    public List<String> data(String kind) {
        var data = new ArrayList<String>();
        String event = "";
        for (String line : lines) {
            if (line.startsWith("event: ")) event = line;
            if (line.startsWith(DATA) && event.equals("event: " + kind))
                data.add(line.substring(DATA.length()));
        }
        return data;
    }

    /// Empty before the first event.
    public String lastId() {
        return lines.stream()
                .filter(line -> line.startsWith(ID))
                .reduce("", (_, later) -> later.substring(ID.length()));
    }

    /// Whether the server has ended it.
    public boolean hasEnded() {
        return !process.isAlive();
    }

    @Override
    public void close() {
        process.destroy();
    }
}
