package io.systole.scheduler.promotion;

import io.systole.model.Role;
import io.systole.scheduler.inventory.Clone;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.inventory.Resource;
import io.systole.scheduler.placement.NodeScores;
import io.systole.scheduler.placement.Placements;
import io.systole.scheduler.placement.ScoreLine;
import java.util.List;

/// The placements, with what the choice of roles may change in them.
public interface PromotionBuilder extends Placements {

    void changePriority(Resource resource, int priority);

    void changeScores(Resource resource, NodeScores scores);

    void correctRole(Primitive resource, Role current);

    void decideRole(Primitive resource, Role next);

    /// The resource gets no node, even if it had one.
    void evict(Primitive resource);

    void reorder(Clone clone, List<Resource> instances);

    void note(ScoreLine line);
}
