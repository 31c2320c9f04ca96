package io.systole.bench.balance;

import java.util.Optional;

/// Chooses at most one move a minute. For one run.
interface Strategy {
    record Move(int vm, int target) {}

    /// @param places the host of each VM
    Optional<Move> next(int minute, int[] places);
}
