package io.systole.control.quorum;

import io.systole.model.NodeName;
import java.util.List;
import java.util.Optional;

/// The verdict on whether the cluster keeps its quorum if a host is shut down.
public sealed interface ShutdownSafety {

    /// The other hosts keep the quorum, or don't need it.
    ///
    /// @param waitsForAll the other hosts would not regain the quorum after a restart, while this one is off
    record Harmless(boolean waitsForAll) implements ShutdownSafety {}

    /// The other hosts would lose the quorum, or SBD would reset the last one.
    ///
    /// @param others further hosts that may shut down at any time, so that their votes are not counted either
    /// @param left   the votes that remain without this host and the `others`
    /// @param then what the remaining hosts would do
    record CostsQuorum(List<NodeName> others, int left, int needed, QuorumLoss then)
            implements ShutdownSafety {
        /// Returns whether the votes would suffice for Corosync, but not for SBD.
        public boolean isOnlyForSbd() {
            return left >= needed;
        }
    }

    /// Exactly half of the votes would be left, and `auto_tie_breaker` decides.
    record Tie() implements ShutdownSafety {}

    /// Corosync has not reported its votes.
    record Unknown() implements ShutdownSafety {}

    default boolean isHarmless() {
        return this instanceof Harmless;
    }

    /// @param others further hosts that may shut down at any time
    /// @param known the present votes; empty if Corosync has not reported them
    /// @param then what the cluster does when it loses its quorum
    static ShutdownSafety of(
            NodeName host, List<NodeName> others, Optional<Votes> known, QuorumLoss then) {
        if (then == QuorumLoss.IGNORE) return new Harmless(/* waitsForAll= */ false);
        if (known.isEmpty()) return new Unknown();
        Votes votes = known.get();
        Votes left = votes.without(others).without(List.of(host));
        if (left.isQuorum() && !then.resetsDespiteQuorum(left))
            return new Harmless(votes.waitForAll());
        if (left.isTie()) return new Tie();
        return new CostsQuorum(
                others.stream().filter(votes::has).toList(), left.total(), votes.needed(), then);
    }
}
