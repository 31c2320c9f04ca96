package io.systole.scheduler.storage;

import io.systole.model.NameList;
import io.systole.model.NodeName;
import java.util.Collection;
import java.util.List;

/// The copies of a DRBD resource's data on the hosts where it runs, according to the promotion scores of its agent.
///
/// @param resource the configured id of the primitive
/// @param current the hosts with current data; at least one
/// @param behind the hosts that are being resynchronized, are disconnected, or have not reported yet
/// @param unknown the hosts on which the agent is set up to report nothing
/// @param bestScore the score by which the agent reports current data
public record Replication(
        String resource,
        List<NodeName> current,
        List<NodeName> behind,
        List<NodeName> unknown,
        int bestScore) {
    /// Whether emptying these hosts would take the last current copy away. Copies that are all current may stop together.
    public boolean dependsOn(Collection<NodeName> hosts) {
        return hosts.containsAll(current)
                && unknown.isEmpty()
                && (current.size() == 1 || isBehind());
    }

    public boolean isBehind() {
        return !behind.isEmpty();
    }

    /// Returns a clause such as `xen2 has the only current data of r0, until xen1 has caught up`.
    public String describe() {
        return "%s %s the only current data of %s, %s"
                .formatted(
                        NameList.and(current),
                        current.size() == 1 ? "has" : "have",
                        resource,
                        isBehind()
                                ? "until %s %s caught up"
                                        .formatted(
                                                NameList.and(behind),
                                                behind.size() == 1 ? "has" : "have")
                                : "which has no other copy running");
    }

    /// Returns the next step, as a sentence.
    public String advice() {
        return isBehind()
                ? "`drbdadm status` on %s shows the resync.".formatted(behind.getFirst())
                : "`systole why %s` shows what keeps the other copy from running."
                        .formatted(resource);
    }

    /// Returns why a drain waits for the resync, with the next step.
    public String describeWait() {
        return "The drain has to wait: %s. %s".formatted(describe(), advice());
    }
}
