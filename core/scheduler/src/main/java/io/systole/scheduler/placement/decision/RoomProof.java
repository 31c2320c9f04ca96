package io.systole.scheduler.placement.decision;

import io.systole.model.MemoryAttributes;

/// A proof by counting that resources can't all fit: they need an amount more often than the hosts have room for it. With the amount 1 it
/// compares the sums.
///
/// @param what the utilization attribute
/// @param resources how many of them need at least the amount. One that needs twice as much counts twice in `wanted`
public record RoomProof(String what, long amount, long wanted, long slots, long resources) {
    /// Returns a clause such as `3 resources need at least 65536 MB of memory each, and the hosts have room for 2`.
    public String describe() {
        if (amount == 1)
            return "%s are needed, and the hosts have %d"
                    .formatted(MemoryAttributes.amount(what, wanted), slots);
        String each = MemoryAttributes.amount(what, amount);
        String room = slots == 0 ? "none" : Long.toString(slots);
        if (wanted == 1)
            return "%s are needed in one place, and no host has that much left".formatted(each);
        return resources == wanted
                ? "%d resources need at least %s each, and the hosts have room for %s"
                        .formatted(wanted, each, room)
                : "%s are needed %d times in one piece, and the hosts have room for %s"
                        .formatted(each, wanted, room);
    }
}
