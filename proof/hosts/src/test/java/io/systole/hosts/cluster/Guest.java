package io.systole.hosts.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Map;
import java.util.TreeMap;

/// What a guest reports on its serial port: how often it has booted, and whether its clock ever stood still.
record Guest(int boots, int lostTicks) {

    /// All guests that have ever written, by name.
    static Map<String, Guest> readAll(Path shared) {
        var ticks = new ArrayList<Tick>();
        for (Path port : Tick.ports(shared)) ticks.addAll(Tick.parse(port, read(port)));
        ticks.sort(Tick.ORDER);

        var guests = new TreeMap<String, Guest>();
        Tick last = null;
        for (Tick tick : ticks) {
            Guest known = guests.getOrDefault(tick.guest(), new Guest(0, 0));
            int lost = 0;
            if (last != null && tick.boot() == known.boots())
                lost = Math.abs(tick.number() - last.number() - 1);
            guests.put(tick.guest(), new Guest(tick.boot(), known.lostTicks() + lost));
            last = tick;
        }
        return guests;
    }

    private static byte[] read(Path port) {
        try {
            return Files.readAllBytes(port);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
