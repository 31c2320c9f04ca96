package io.systole.scheduler.result.explain;

import io.systole.model.NodeName;
import io.systole.model.Score;
import java.util.List;

/// Records which colocations, locations and promotion scores a plan respects. The search for fixes compares this between the
/// original plan and a simulated one, because a remedy must not break any of them.
///
/// @param locations        only bans, and locations that depend on node attributes
/// @param forcedPromotions instances that end up promoted although their agent has given them no positive score
public record ConstraintEffects(
        List<Colocated> colocations, List<Located> locations, List<String> forcedPromotions) {
    public enum State {
        MET,
        BROKEN,
        /// The colocation has no effect, because a resource that it names does not run.
        IDLE
    }

    /// @param resources the dependent primitives
    /// @param before the state at present
    /// @param after the state after the plan
    public record Colocated(
            String id,
            String dependent,
            String primary,
            Score score,
            List<String> resources,
            State before,
            State after) {}

    /// The source of a location's score.
    public enum Source {
        ADMINISTRATOR,
        /// A rule on a node attribute, which an agent or a fence handler may write.
        ATTRIBUTE,
        HEALTH,
        DRBD
    }

    /// @param isUsed the resource ends up on the node, in the role that the location is for
    public record Located(
            String id,
            String resource,
            NodeName node,
            Score score,
            Source source,
            boolean isUsed) {}
}
