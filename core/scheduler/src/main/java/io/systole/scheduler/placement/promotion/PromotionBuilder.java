package io.systole.scheduler.placement.promotion;

import io.systole.model.Role;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.placement.decision.NodeScores;
import io.systole.scheduler.placement.decision.Placements;
import io.systole.scheduler.placement.decision.ScoreLine;
import java.util.List;

/// The placement in progress, with the changes that the choice of promoted instances may make to it.
public interface PromotionBuilder extends Placements {

    void changePriority(Resource resource, int priority);

    void changeScores(Resource resource, NodeScores scores);

    /// Changes the role that the resource counts as having before the transition.
    void correctRole(Primitive resource, Role current);

    /// Sets the role that the resource will have after the transition.
    void decideRole(Primitive resource, Role next);

    /// Leaves the resource without a node, even if it had one.
    void evict(Primitive resource);

    /// Replaces the order of the clone's instances.
    void reorder(Clone clone, List<Resource> instances);

    /// Records a score for the report of scores.
    void note(ScoreLine line);
}
