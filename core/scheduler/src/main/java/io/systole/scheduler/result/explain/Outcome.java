package io.systole.scheduler.result.explain;

import io.systole.model.NodeName;
import io.systole.model.Role;
import java.util.List;
import java.util.Optional;

/// The result of a plan for one primitive: where and in which role it runs afterwards, and whether it is interrupted.
///
/// @param resource the primitive's id, instance number included
/// @param name its name in messages
/// @param canMigrate it can migrate live
/// @param before the nodes on which it is active
/// @param after the nodes on which it is active after the plan
/// @param role its role after the plan
/// @param healthy it runs after the plan, and has no failure that is still to be recovered
/// @param disturbed it is stopped or demoted on the way
/// @param change what the plan does to it; empty if nothing
/// @param status whether that change takes place
public record Outcome(
        String resource,
        String name,
        boolean canMigrate,
        List<NodeName> before,
        List<NodeName> after,
        Role role,
        boolean healthy,
        boolean disturbed,
        Optional<ResourceChange> change,
        Status status) {
    public enum Status {
        HAPPENS,
        /// The change is planned, but waits for something that will not happen.
        NEVER_BEGINS,
        /// The change is part of a plan that was discarded.
        WOULD_HAPPEN
    }

    /// Returns a clause such as `web migrates live from xen1 to xen2`.
    public String clause() {
        return name + " " + ChangeText.predicate(this);
    }

    public boolean is(ResourceChange.Verb verb) {
        return change.filter(it -> it.verb() == verb).isPresent();
    }

    /// Whether a change is due, but can't happen.
    public boolean isStuck() {
        return status == Status.NEVER_BEGINS || change.filter(ResourceChange::blocked).isPresent();
    }
}
