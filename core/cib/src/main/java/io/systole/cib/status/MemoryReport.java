package io.systole.cib.status;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// How much memory a host has for guests, and how much the VMs need by its copies of their definitions, in MiB. `systoled` keeps
/// this in a transient attribute: `23040|4096 web,db|512 dns`. It does not change when a VM moves.
public record MemoryReport(long capacity, Map<String, Long> vms) {
    public static final String ATTRIBUTE = "#systole-memory";

    private static final String AMOUNT = "\\d{1,12}";

    /// The longest value. It is passed to a tool as one argument, which Linux limits to 128 KiB.
    private static final int MAX_LENGTH = 100_000;

    /// Skips unknown entries, because a later version may have written them.
    public static Optional<MemoryReport> parse(String value) {
        return capacityIn(value).map(it -> new MemoryReport(it, largestSizes(List.of(value))));
    }

    public static Optional<Long> capacityIn(String value) {
        return Optional.of(value.split("\\|", 2)[0])
                .filter(it -> it.matches(AMOUNT))
                .map(Long::valueOf);
    }

    /// Returns the largest size that any of these reports gives for each VM.
    public static Map<String, Long> largestSizes(List<String> values) {
        var sizes = new LinkedHashMap<String, Long>();
        for (String entry :
                values.stream().flatMap(it -> Stream.of(it.split("\\|"))).distinct().toList()) {
            String[] words = entry.split(" ", -1);
            if (words.length == 2 && words[0].matches(AMOUNT))
                for (String vm : words[1].split(",", -1))
                    sizes.merge(vm, Long.valueOf(words[0]), Math::max);
        }
        return sizes;
    }

    /// Returns the attribute's value. If that would be too long, the smallest VMs are left out.
    public String format() {
        var bySize = new TreeMap<Long, Set<String>>(Comparator.reverseOrder());
        vms.forEach((vm, size) -> bySize.computeIfAbsent(size, _ -> new TreeSet<>()).add(vm));
        var text = new StringBuilder().append(capacity);
        bySize.forEach((size, names) ->
                text.append('|').append(size).append(' ').append(String.join(",", names)));
        return text.length() <= MAX_LENGTH
                ? text.toString()
                : text.substring(
                        0,
                        Math.max(
                                text.lastIndexOf(",", MAX_LENGTH),
                                text.lastIndexOf("|", MAX_LENGTH)));
    }
}
