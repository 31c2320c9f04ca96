package io.systole.scheduler.placement.need;

import io.systole.scheduler.facts.inventory.Resource;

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

    /// Whether `part` is the needed resource, or one of its members or instances.
    public boolean includes(Resource part) {
        return resource.includes(part);
    }
}
