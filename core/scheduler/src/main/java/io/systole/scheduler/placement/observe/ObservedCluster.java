package io.systole.scheduler.placement.observe;

import java.util.List;

/// The status of a cluster at one moment, for display: its nodes, and its resources by priority.
///
/// @param handsOff whether the whole cluster is in maintenance mode
public record ObservedCluster(
        boolean handsOff, Count count, List<NodeStatus> nodes, List<ResourceStatus> resources) {
    public ObservedCluster {
        nodes = List.copyOf(nodes);
        resources = List.copyOf(resources);
    }

    /// The number of resource instances, of disabled ones, and of blocked ones.
    public record Count(int instances, int disabled, int blocked) {
        public boolean isRemarkable() {
            return disabled + blocked > 0;
        }

        public String describe() {
            return disabled
                    + " of "
                    + instances
                    + " resource instances DISABLED and "
                    + blocked
                    + " BLOCKED from further action due to failure";
        }
    }
}
