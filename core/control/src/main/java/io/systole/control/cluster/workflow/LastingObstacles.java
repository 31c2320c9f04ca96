package io.systole.control.cluster.workflow;

import static io.systole.scheduler.result.explain.Reason.NodeState.MAINTENANCE;
import static io.systole.scheduler.result.explain.Reason.NodeState.STANDBY;

import io.systole.model.NodeName;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.result.explain.Cause;
import io.systole.scheduler.result.explain.Reason;
import io.systole.scheduler.result.explain.ScorePart;
import java.util.List;

/// The obstacles that end a requested move, because they last until an administrator acts or a configured time has passed.
/// Others may end soon by themselves, such as an attribute that a clone has yet to set, or a resync.
public final class LastingObstacles {
    private LastingObstacles() {}

    /// @param parts the primitives of the resource that is to move
    public static List<Cause> of(Schedule plan, List<String> parts, NodeName target) {
        return parts.stream()
                .limit(1)
                .flatMap(it -> plan.explanation().whyNot(it, target).stream())
                .flatMap(it -> it.obstacles().stream())
                .filter(it -> it.all().anyMatch(cause -> lasts(cause, target)))
                .toList();
    }

    /// The causes behind an obstacle may also be about other hosts.
    private static boolean lasts(Cause cause, NodeName target) {
        return switch (cause.reason()) {
            case Reason.Disabled it -> it.requested();
            case Reason.Unmanaged _, Reason.EverythingStopped _ -> true;
            case Reason.NodeUnfit it ->
                    it.node().equals(target)
                            && (it.state() == STANDBY || it.state() == MAINTENANCE);
            case Reason.Banned it -> it.node().equals(target) && isFixed(it.by(), cause);
            case Reason.Outweighed it -> it.node().equals(target) && it.otherScore().isInfinity();
            case Reason.NotNamed it -> it.node().equals(target);
            case Reason.Confined it -> !it.nodes().contains(target);
            case Reason.TooManyFailures it -> it.node().equals(target);
            case Reason.NoRoom it -> it.node().equals(target);
            case Reason.PartnerThere it -> it.node().equals(target);
            default -> false;
        };
    }

    /// Whether a ban is by a location that neither has a rule nor is DRBD's.
    private static boolean isFixed(ScorePart ban, Cause cause) {
        return ban.isConstraint()
                && ban.kind() == ScorePart.Kind.LOCATION
                && !cause.isDueTo(
                        it -> it instanceof Reason.Rule || it instanceof Reason.DrbdFence);
    }
}
