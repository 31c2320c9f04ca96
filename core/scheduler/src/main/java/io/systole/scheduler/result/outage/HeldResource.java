package io.systole.scheduler.result.outage;

import io.systole.model.NodeName;
import java.util.Optional;

/// A resource that stays where it is although it should leave, because there is no consent to its outage.
///
/// @param because a clause without a subject that says why the resource should leave, and why it stays
/// @param kind    a key that is equal for resources whose causes are of the same kinds; not for display
/// @param awaited after what it leaves by itself, such as "a backup or block job"
public record HeldResource(
        String resource, NodeName node, String because, String kind, Optional<String> awaited) {
    /// Uses the sentence as the kind, for callers that don't know the causes.
    public HeldResource(String resource, NodeName node, String because) {
        this(resource, node, because, /* kind= */ because, /* awaited= */ Optional.empty());
    }

    /// Returns a copy with another `kind`.
    public HeldResource ofKind(String other) {
        return new HeldResource(resource, node, because, other, awaited);
    }

    public String describe() {
        return resource + " stays on " + node + ": " + because + ".";
    }
}
