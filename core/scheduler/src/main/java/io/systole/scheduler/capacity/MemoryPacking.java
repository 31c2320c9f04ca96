package io.systole.scheduler.capacity;

import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Searches for a way to fit VMs into the free memory of the hosts. The largest are placed first, with backtracking.
public final class MemoryPacking {
    /// Limits the search, whose time would otherwise grow exponentially.
    private static final int MAX_ATTEMPTS = 200_000;

    /// VMs that need one host together.
    ///
    /// @param leader the resource whose placement decides for all of them
    /// @param hosts  where they may go, the best first
    public record Item(Primitive leader, long size, List<Node> hosts, boolean canWait) {}

    private final List<Item> items;
    private final Map<Node, Long> free;
    private final Map<Item, Node> chosen = new LinkedHashMap<>();
    private int attempts;

    private MemoryPacking(List<Item> items, Map<Node, Long> free) {
        this.items =
                items.stream()
                        .sorted(
                                Comparator.comparing(Item::canWait)
                                        .thenComparingLong(it -> -it.size()))
                        .toList();
        this.free = new LinkedHashMap<>(free);
    }

    /// Returns a host for each item. If no such way is found, it returns one for each item that fits when its turn comes.
    ///
    /// @param free a host that is missing has not reported, and can take anything
    public static Map<Item, Node> of(List<Item> items, Map<Node, Long> free) {
        var packing = new MemoryPacking(items, free);
        if (!packing.placeFrom(0)) packing.placeGreedily();
        return packing.chosen;
    }

    private boolean placeFrom(int index) {
        if (index == items.size()) return true;
        Item item = items.get(index);
        for (Node host : item.hosts()) {
            if (attempts++ > MAX_ATTEMPTS) return false;
            if (!fits(item, host)) continue;
            take(host, item.size());
            if (placeFrom(index + 1)) {
                chosen.put(item, host);
                return true;
            }
            take(host, -item.size());
        }
        return false;
    }

    /// Gives each item the fullest host on which it fits.
    private void placeGreedily() {
        for (Item item : items)
            item.hosts().stream()
                    .filter(it -> fits(item, it))
                    .min(Comparator.comparingLong(this::freeOn))
                    .ifPresent(host -> {
                        take(host, item.size());
                        chosen.put(item, host);
                    });
    }

    private boolean fits(Item item, Node host) {
        return item.size() <= freeOn(host);
    }

    private long freeOn(Node host) {
        return free.getOrDefault(host, Long.MAX_VALUE);
    }

    private void take(Node host, long size) {
        free.computeIfPresent(host, (_, left) -> left - size);
    }
}
