package io.systole.scheduler.need;

import io.systole.scheduler.inventory.Bundle;
import io.systole.scheduler.inventory.Clone;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.inventory.Resource;
import io.systole.scheduler.situation.Situation;
import java.util.List;

/// A resource that another one, the dependant, requires in order to keep running. Of a clone, the dependant requires the instance
/// on its own node.
///
/// @param constraint   the id of the ordering, colocation or group
/// @param promoted     the needed resource must be promoted
/// @param whenPromoted the need applies only while the dependant is promoted
public record Need(
        Resource resource, Kind kind, String constraint, boolean promoted, boolean whenPromoted) {
    public enum Kind {
        ORDERING,
        COLOCATION
    }

    /// Whether the dependant must restart when the needed resource *boots*, that is, starts after having been down.
    public boolean restartsAfterBoot() {
        return kind == Kind.ORDERING && !promoted && !whenPromoted && !(resource instanceof Bundle);
    }

    /// Returns the primitives that have to boot before the needed resource is up. A clone is up while any instance runs.
    public List<Primitive> down(Situation situation) {
        if (resource instanceof Clone && situation.of(resource).isActive()) return List.of();
        return resource.primitives().stream().filter(it -> !situation.of(it).isActive()).toList();
    }

    /// Whether `part` is the needed resource, or one of its members or instances.
    public boolean includes(Resource part) {
        return resource.includes(part);
    }
}
