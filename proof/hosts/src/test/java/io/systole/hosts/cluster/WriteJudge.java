package io.systole.hosts.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Reads the serial port of a guest that counts its ticks on its disk, and finds the writes that it has lost.
///
/// Such a guest reports a tick after the flush, and resumes from the disk's number after a boot. So it reports no number twice unless
/// its disk has gone back. This holds in whatever order the hosts' files are read.
public final class WriteJudge {
    private final Path shared;
    private final String guest;
    private final Map<Path, Long> read = new HashMap<>();
    private final BitSet told = new BitSet();
    private final List<String> losses = new ArrayList<>();
    private Tick last;
    private long ticks;

    public WriteJudge(Path shared, String guest) {
        this.shared = shared;
        this.guest = guest;
        this.last = new Tick(guest, "", 0, 0);
    }

    /// A sentence for each boot that has found an older counter than the last one told, since the former call.
    public List<String> takeLosses() {
        catchUp();
        var taken = List.copyOf(losses);
        losses.clear();
        return taken;
    }

    /// How many ticks it has told in its life.
    public long ticks() {
        catchUp();
        return ticks;
    }

    /// The host of the last tick.
    public String host() {
        catchUp();
        return last.host();
    }

    /// The boot of the last tick, as the disk counts them.
    public int boot() {
        catchUp();
        return last.boot();
    }

    /// What the guest has told on its former host comes first.
    private void catchUp() {
        Tick.ports(shared).stream()
                .filter(port -> port.endsWith(guest))
                .sorted(Comparator.comparing(port -> !port.endsWith(Path.of(last.host(), guest))))
                .toList()
                .forEach(port -> unread(port).forEach(this::add));
    }

    private List<Tick> unread(Path port) {
        try (InputStream in = Files.newInputStream(port)) {
            in.skipNBytes(read.getOrDefault(port, 0L));
            byte[] text = in.readAllBytes();
            read.merge(port, (long) Tick.parsedLength(text), Long::sum);
            return Tick.parse(port, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void add(Tick tick) {
        if (told.get(tick.number())) {
            losses.add(
                    "%s has lost writes: it had written %d, and found %d on %s"
                            .formatted(guest, told.length() - 1, tick.number() - 1, tick.host()));
            told.clear(tick.number(), told.length());
        }
        told.set(tick.number());
        last = tick;
        ticks++;
    }
}
