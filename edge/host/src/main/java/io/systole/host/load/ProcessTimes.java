package io.systole.host.load;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// A sample of the CPU time of all processes, from `/proc`. Unlike the kernel's total, their sum is also right for a host in a
/// container.
///
/// The time of a process includes that of its ended children. So the sum stays the same when a process ends, whichever process
/// inherits its time.
///
/// @param processes by id and start time
record ProcessTimes(Map<String, Entry> processes) {
    static final ProcessTimes NONE = new ProcessTimes(Map.of());

    static final double TICKS_PER_SECOND = 100;

    private static final Pattern GUEST = Pattern.compile("-name.guest=([^,\\x00]+)");
    private static final String OWN_ID = Long.toString(ProcessHandle.current().pid());

    // Indexes in `/proc/PID/stat`, counted after the name of the process.
    private static final int USER_TIME = 11;
    private static final int CHILDREN_SYSTEM_TIME = 14;
    private static final int START_TIME = 19;

    /// One process.
    ///
    /// @param ticks its CPU time, with that of its ended children
    /// @param isOwn whether it is this program
    /// @param domain the domain that the process runs, if it is a QEMU
    record Entry(long ticks, boolean isOwn, Optional<String> domain) {}

    static ProcessTimes read(Path proc) throws IOException {
        var processes = new HashMap<String, Entry>();
        try (var directories = Files.newDirectoryStream(proc, "[0-9]*")) {
            for (Path directory : directories) {
                try {
                    add(directory, processes);
                } catch (IOException ended) {
                    // The process has ended, and its time counts for its parent.
                }
            }
        }
        return new ProcessTimes(processes);
    }

    private static void add(Path directory, Map<String, Entry> processes) throws IOException {
        String id = String.valueOf(directory.getFileName());
        String stat = Files.readString(directory.resolve("stat"), StandardCharsets.ISO_8859_1);
        String[] fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", -1);
        if (fields.length <= START_TIME) return;
        long ticks = 0;
        for (int i = USER_TIME; i <= CHILDREN_SYSTEM_TIME; i++) ticks += Long.parseLong(fields[i]);
        processes.put(
                id + " " + fields[START_TIME],
                new Entry(
                        ticks,
                        id.equals(OWN_ID),
                        stat.contains("(qemu") ? domain(directory) : Optional.empty()));
    }

    private static Optional<String> domain(Path directory) throws IOException {
        byte[] command = Files.readAllBytes(directory.resolve("cmdline"));
        var name = GUEST.matcher(new String(command, StandardCharsets.UTF_8));
        return name.find() ? Optional.of(name.group(1)) : Optional.empty();
    }

    /// Returns the ticks used since the earlier sample by all processes except these domains and this program. The result can be
    /// negative if a process has ended and no other process has inherited its time.
    long otherTicksSince(ProcessTimes earlier, Set<String> domains) {
        long ticks = total() - earlier.total();
        for (var process : processes.entrySet()) {
            Entry now = process.getValue();
            if (!now.isOwn() && !isOf(now, domains)) continue;
            Entry before = earlier.processes.get(process.getKey());
            ticks -= now.ticks() - (before == null ? 0 : before.ticks());
        }
        return ticks;
    }

    private long total() {
        return processes.values().stream().mapToLong(Entry::ticks).sum();
    }

    private static boolean isOf(Entry process, Set<String> domains) {
        return process.domain().filter(domains::contains).isPresent();
    }
}
