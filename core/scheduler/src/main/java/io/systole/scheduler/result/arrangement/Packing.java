package io.systole.scheduler.result.arrangement;

import java.util.BitSet;

/// A host for each claim that runs, which meets the granted goals.
///
/// @param hosts   by claim
/// @param evicted the claims that move only to make room
@SuppressWarnings("ArrayRecordComponent") // Never compared.
record Packing(
        GrantedGoals granted, int[] hosts, BitSet evicted, HostLoads loads, MoveSequence sequence) {
    int host(Claim claim) {
        return hosts[claim.index];
    }

    double evictedShare(RoomModel model) {
        return evicted.stream().mapToDouble(it -> loads.share(model.claims().get(it).size)).sum();
    }

    boolean meets(Goal goal) {
        Claim claim = goal.claim();
        return granted.has(goal) && (goal.kind() != Goal.Kind.LEAVES || host(claim) != claim.home);
    }
}
