package io.systole.bench.balance;

import java.util.Optional;

/// A load balancing strategy for [BalanceBenchmark]. An instance serves a single run.
interface Strategy {
    record Move(int vm, int target) {}

    /// Returns the move to make in this minute, if any.
    ///
    /// @param places the host of each VM
    Optional<Move> next(int minute, int[] places);
}
