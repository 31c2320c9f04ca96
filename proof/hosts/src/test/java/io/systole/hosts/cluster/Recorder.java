package io.systole.hosts.cluster;

import static java.util.Comparator.comparing;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/// Reads the guests' serial ports ten times a second, and remembers when and where each of them was running.
public final class Recorder implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofMillis(100);

    private record Reading(Instant at, Tick tick) {}

    private final Path shared;
    private final Thread thread = Thread.ofVirtual().name("recorder").unstarted(this::listen);
    private final Map<Path, Long> read = new HashMap<>();

    /// A migrating guest writes first to one file and then to another, and the two are read in any order. Whatever was written
    /// before a line has been read one round after that line at the latest, so each line waits for one round.
    private final TreeSet<Reading> waiting = new TreeSet<>(comparing(Reading::tick, Tick.ORDER));

    private final Map<String, Tick> last = new HashMap<>();
    private final Map<String, List<GuestStay>> stays = new TreeMap<>();
    private final List<String> contradictions = new ArrayList<>();
    private volatile boolean isClosed;

    private Recorder(Path shared) {
        this.shared = shared;
    }

    static Recorder start(Path shared) {
        var recorder = new Recorder(shared);
        for (Path port : Tick.ports(shared)) recorder.read.put(port, port.toFile().length());
        recorder.thread.start();
        return recorder;
    }

    /// Where each guest has run, sorted by time.
    public synchronized Map<String, List<GuestStay>> stays() {
        var copy = new TreeMap<String, List<GuestStay>>();
        stays.forEach((guest, list) -> copy.put(guest, List.copyOf(list)));
        return copy;
    }

    /// The host on which a guest has just ticked; empty if it has not.
    public synchronized String where(String guest) {
        List<GuestStay> known = stays.getOrDefault(guest, List.of());
        boolean ticks =
                !known.isEmpty() && known.getLast().until().plusSeconds(2).isAfter(Instant.now());
        return ticks ? known.getLast().host() : "";
    }

    /// Output that a guest can't write if it runs only once and never stands still, each as a sentence.
    public synchronized List<String> contradictions() {
        return List.copyOf(contradictions);
    }

    @Override
    public void close() {
        isClosed = true;
    }

    private void listen() {
        while (!isClosed) {
            try {
                var readBefore = new HashMap<String, Tick>();
                for (Reading reading : waiting)
                    readBefore.put(reading.tick().guest(), reading.tick());
                for (Path port : Tick.ports(shared)) waiting.addAll(read(port));
                for (Reading reading : List.copyOf(waiting)) {
                    Tick end = readBefore.get(reading.tick().guest());
                    if (end == null || Tick.ORDER.compare(reading.tick(), end) > 0) continue;
                    waiting.remove(reading);
                    add(reading);
                }
            } catch (IOException | UncheckedIOException _) {
                return; // The hosts are gone.
            }
            Await.pause(PAUSE);
        }
    }

    private List<Reading> read(Path port) throws IOException {
        try (var file = new RandomAccessFile(port.toFile(), "r")) {
            long from = read.getOrDefault(port, 0L);
            var text = new byte[(int) (file.length() - from)];
            file.seek(from);
            file.readFully(text);
            read.put(port, from + Tick.parsedLength(text));
            Instant now = Instant.now();
            return Tick.parse(port, text).stream().map(tick -> new Reading(now, tick)).toList();
        }
    }

    private synchronized void add(Reading reading) {
        Tick tick = reading.tick();
        Tick earlier = last.put(tick.guest(), tick);
        List<GuestStay> known = stays.computeIfAbsent(tick.guest(), _ -> new ArrayList<>());
        if (earlier == null || earlier.boot() < tick.boot()) {
            known.add(new GuestStay(tick.host(), tick.boot(), reading.at(), reading.at()));
            return;
        }
        if (earlier.boot() > tick.boot() || earlier.number() >= tick.number()) {
            contradictions.add("%s: after %s came %s".formatted(reading.at(), earlier, tick));
        } else if (earlier.number() + 1 < tick.number()) {
            contradictions.add(
                    "%s: between %s and %s it stood still".formatted(reading.at(), earlier, tick));
        }
        Instant from = reading.at();
        if (earlier.host().equals(tick.host())) from = known.removeLast().from();
        known.add(new GuestStay(tick.host(), tick.boot(), from, reading.at()));
    }
}
