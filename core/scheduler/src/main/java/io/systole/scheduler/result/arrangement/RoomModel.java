package io.systole.scheduler.result.arrangement;

import java.util.List;

/// All that decides what fits where: the capacities of the hosts, the claims on them, and what is wanted of each claim.
///
/// @param capacities by host, and kind of capacity
/// @param declaredKinds the utilization attributes. A further kind is the measured memory, which limits only migrations that can wait
/// @param goals      the most important first
record RoomModel(
        List<long[]> capacities,
        List<String> declaredKinds,
        List<Claim> claims,
        List<SharedPart> parts,
        List<Goal> goals) {

    int hosts() {
        return capacities.size();
    }

    int declared() {
        return declaredKinds.size();
    }

    int kinds() {
        return capacities.isEmpty() ? 0 : capacities.getFirst().length;
    }
}
