package io.systole.control.request.balance;

import io.systole.control.cluster.load.HostLoad;
import io.systole.control.cluster.view.ClusterView;
import java.util.List;
import java.util.Set;

/// The migrations that would balance the load of a cluster, in order, with the hosts' loads before and after them.
///
/// @param notes why nothing, or no more, can move
public record BalancePlan(
        List<BalanceMove> moves, List<String> notes, List<HostLoad> before, List<HostLoad> after) {
    /// The most moves in a plan. With more, the loads would have changed before the last move begins.
    public static final int MOST_MOVES = 10;

    /// Plans the moves. Unlike [AutoBalance], it also relieves hosts that are not full.
    ///
    /// @param moved VMs that have been moved already
    public static BalancePlan of(ClusterView view, int mostMoves, Set<String> moved) {
        return BalancePlanner.plan(view, /* isAutomatic= */ false, mostMoves, moved);
    }
}
