package io.systole.scheduler.explain;

import io.systole.model.NodeName;
import io.systole.model.Role;
import java.util.List;
import java.util.Optional;

/// What a plan makes of one primitive.
///
/// @param resource its id, instance number included
/// @param name how people call it
/// @param before the nodes on which it is active
/// @param after the same when the plan has been carried out
/// @param role which it has then
/// @param healthy it runs then, and has no failure that is still to be recovered
/// @param disturbed it is stopped or demoted on the way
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
        /// It is planned, but waits for what will not happen.
        NEVER_BEGINS,
        /// It is part of a plan that was given up.
        WOULD_HAPPEN
    }

    /// `web migrates live from xen1 to xen2`
    public String clause() {
        return name + " " + ChangeText.predicate(this);
    }

    public boolean is(ResourceChange.Verb verb) {
        return change.filter(it -> it.verb() == verb).isPresent();
    }

    /// Whether something should happen to it, and can't.
    public boolean isStuck() {
        return status == Status.NEVER_BEGINS || change.filter(ResourceChange::blocked).isPresent();
    }
}
