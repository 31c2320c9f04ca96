package io.systole.control.cluster.quorum;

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

    /// Returns why the host must stay on, or a warning for the time that it is off.
    default Optional<String> note(NodeName host) {
        return switch (this) {
            case Harmless(var waitsForAll) ->
                    waitsForAll
                            ? Optional.of(
                                    "While %s is off, restart no other host: it may wait for %s before it runs anything (wait_for_all)."
                                            .formatted(host, host))
                            : Optional.empty();
            case CostsQuorum cost -> Optional.of(count(host, cost));
            case Tie() ->
                    Optional.of(
                            "Without %s half of the votes are left, and auto_tie_breaker_node in corosync.conf decides."
                                    .formatted(host));
            case Unknown() ->
                    Optional.of(
                            "Corosync has not reported its votes. Count them as root on a host: corosync-quorumtool -s");
        };
    }

    private static String count(NodeName host, CostsQuorum cost) {
        if (cost.isOnlyForSbd())
            return "Without %s the other host would reset: SBD has no disk, and Corosync has two_node. First add a quorum device or an SBD disk."
                    .formatted(host);
        List<String> others = cost.others().stream().map(NodeName::value).toList();
        return "Without %s%s the cluster has %d %s and needs %d: %s. First bring %s back into service."
                .formatted(
                        host,
                        others.isEmpty() ? "" : " and " + String.join(", ", others),
                        cost.left(),
                        cost.left() == 1 ? "vote" : "votes",
                        cost.needed(),
                        cost.then().consequence(),
                        others.isEmpty() ? "what is missing" : String.join(" or ", others));
    }
}
