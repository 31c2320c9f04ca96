package io.systole.scheduler.result.arrangement;

import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Resource;
import java.util.BitSet;

/// A clone's instance, or its promoted role, which all claims on a host share. It takes its room there with its first user.
///
/// @param hosts    where it may be up for a new user
/// @param upNow    where it is up and healthy
/// @param limit    on how many hosts it may be up
/// @param isPlaced whether an arrangement places it. If not, it stays as the first plan has it
@SuppressWarnings(
        "ArrayRecordComponent") // Parts are compared by identity, and the search needs speed.
record SharedPart(
        int index,
        Resource collective,
        boolean isRole,
        long[] size,
        BitSet hosts,
        BitSet upNow,
        int limit,
        boolean isPlaced) {

    /// Returns the hosts on which it can be up before it goes down anywhere. Only these can take a user that migrates.
    BitSet liveHosts() {
        boolean canAddOne =
                upNow.cardinality() < limit
                        || (collective instanceof Clone clone
                                && !clone.isPromotable()
                                && !clone.options().notifies());
        return canAddOne ? hosts : upNow;
    }
}
