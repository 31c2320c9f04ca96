package io.systole.scheduler.facts.status;

import io.systole.cib.status.NodeState;
import io.systole.model.LenientParser;
import io.systole.scheduler.facts.inventory.ClusterOptions;
import io.systole.scheduler.facts.situation.FencingReason;
import io.systole.scheduler.facts.situation.NodeCondition.FencingDemand;
import java.util.Optional;
import java.util.OptionalLong;

/// Decides from a cluster node's `node_state` in the CIB whether the node is online, still joining, or must be fenced.
///
/// @param member   since when it has been a member (epoch seconds); 0: it isn't one, −1: it has never been seen
/// @param online   positive if its controller is in the process group
/// @param join     how far it has joined, as written
/// @param expected its expected state, as written
/// @param terminate whether the node attribute `terminate` requests its fencing
/// @param now      the time of the decision (epoch seconds)
record Membership(
        long member,
        long online,
        String join,
        String expected,
        boolean shuttingDown,
        boolean terminate,
        long now) {

    /// @param pending   still joining, so nothing may run there yet
    /// @param fencing   why it must be fenced, if it must
    /// @param recheckAt when the result changes without a new CIB (epoch seconds)
    record Assessment(
            boolean online,
            boolean pending,
            Optional<FencingDemand> fencing,
            OptionalLong recheckAt) {}

    static Membership of(
            NodeState state, Optional<String> shutdown, Optional<String> terminate, long now) {
        return new Membership(
                member(state, now),
                online(state),
                state.attribute("join", ""),
                state.attribute("expected", ""),
                isShutdown(shutdown),
                isTerminated(terminate),
                now);
    }

    static boolean isShutdown(Optional<String> attribute) {
        return attribute.filter(value -> !value.equals("0")).isPresent();
    }

    private static boolean isTerminated(Optional<String> attribute) {
        if (attribute.isEmpty()) return false;
        return LenientParser.bool(attribute.get())
                .orElseGet(() -> LenientParser.integer(attribute.get()).orElse(0) > 0);
    }

    /// Reads `in_ccm`. Depending on Pacemaker's release, it is a boolean or the time at which the node joined.
    private static long member(NodeState state, long now) {
        var text = state.attribute("in_ccm");
        if (text.isEmpty()) return -1;
        return LenientParser.bool(text.get())
                .map(is -> is ? now : 0L)
                .orElseGet(() -> Math.max(LenientParser.integer(text.get()).orElse(-1), -1));
    }

    /// Reads `crmd`. Depending on Pacemaker's release, it is `online` or `offline`, or a time.
    private static long online(NodeState state) {
        String text = state.attribute("crmd", "offline");
        if (text.equalsIgnoreCase("online")) return 1;
        return Math.max(LenientParser.integer(text).orElse(0), 0);
    }

    Assessment assess(ClusterOptions options) {
        return options.fencingEnabled() ? assessWithFencing(options) : assessWithoutFencing();
    }

    private boolean isMember() {
        return member > 0;
    }

    private boolean hasController() {
        return online > 0;
    }

    private boolean isExpectedUp() {
        return !shuttingDown && expected.equalsIgnoreCase("member");
    }

    private Assessment assessWithoutFencing() {
        if (!isMember()) return clean(/* isOnline= */ false);
        if (hasController()) return clean(join.equalsIgnoreCase("member"));
        if (!isExpectedUp()) return clean(/* isOnline= */ false);
        return lost(FencingReason.OfNode.UNEXPECTEDLY_DOWN, /* considerPriorityDelay= */ false);
    }

    /// Assesses the node by Pacemaker's rules. The first condition that holds decides.
    private Assessment assessWithFencing(ClusterOptions options) {
        if (shuttingDown) return clean(hasController());
        if (member < 0) return fence(FencingReason.OfNode.NEVER_SEEN);
        if (join.equals("banned")) return fence(FencingReason.OfNode.REJECTED);
        if (terminate) {
            boolean gone = !isMember() && !hasController() && join.equals("down");
            return gone ? clean(/* isOnline= */ false) : fence(FencingReason.OfNode.REQUESTED);
        }
        if (expected.isEmpty() || expected.equals("down")) return assessUnexpected(options);
        // The node was expected, and has left the membership. This may be a network split, so
        // `priority-fencing-delay` applies.
        if (!isMember())
            return lost(FencingReason.OfNode.LEFT_MEMBERSHIP, /* considerPriorityDelay= */ true);
        if (!hasController()) return fence(FencingReason.OfNode.CONTROLLER_GONE);
        return switch (join) {
            case "member" -> clean(/* isOnline= */ true);
            case "pending", "down" -> pending(OptionalLong.empty());
            default -> fence(FencingReason.OfNode.UNKNOWN_STATE);
        };
    }

    /// Assesses a node that isn't expected to be a member: it is joining, or gone for good. A member whose controller has
    /// not appeared within `node-pending-timeout` is fenced.
    private Assessment assessUnexpected(ClusterOptions options) {
        long timeout = options.nodePendingTimeout().roundedSeconds();
        var recheckAt = OptionalLong.empty();
        if (timeout > 0 && isMember() && !hasController()) {
            if (now >= member + timeout) return fence(FencingReason.OfNode.JOIN_TIMED_OUT);
            recheckAt = OptionalLong.of(member + timeout);
        }
        return isMember() || hasController() ? pending(recheckAt) : clean(/* isOnline= */ false);
    }

    /// Returns the assessment of a node that needs no fencing, and is not joining.
    private Assessment clean(boolean isOnline) {
        return new Assessment(
                isOnline, /* pending= */ false, Optional.empty(), OptionalLong.empty());
    }

    private Assessment pending(OptionalLong recheckAt) {
        return new Assessment(isMember(), /* pending= */ true, Optional.empty(), recheckAt);
    }

    private Assessment fence(FencingReason reason) {
        var demand = Optional.of(new FencingDemand(reason, /* considerPriorityDelay= */ false));
        return new Assessment(isMember(), /* pending= */ false, demand, OptionalLong.empty());
    }

    /// Returns the assessment of a node that must be fenced, and counts as offline even if it is a member.
    private static Assessment lost(FencingReason reason, boolean considerPriorityDelay) {
        var demand = Optional.of(new FencingDemand(reason, considerPriorityDelay));
        return new Assessment(
                /* online= */ false, /* pending= */ false, demand, OptionalLong.empty());
    }
}
