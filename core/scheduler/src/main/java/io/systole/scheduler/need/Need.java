package io.systole.scheduler.need;

import io.systole.scheduler.inventory.Resource;

/// A resource that another one needs while it runs. Of a clone it needs the instance on its node.
///
/// @param constraint   the id of the ordering, colocation or group
/// @param promoted     the needed resource must be promoted
/// @param whenPromoted it is needed only while the other one is promoted
public record Need(
        Resource resource, Kind kind, String constraint, boolean promoted, boolean whenPromoted) {
    public enum Kind {
        ORDERING,
        COLOCATION
    }

    public boolean includes(Resource part) {
        return resource.includes(part);
    }
}
