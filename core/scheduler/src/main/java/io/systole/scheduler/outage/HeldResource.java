package io.systole.scheduler.outage;

import io.systole.model.NodeName;

/// A resource that stays where it is although it should leave, because there is no consent to its outage.
///
/// @param because a clause without a subject that says why the resource should leave, and why it stays
/// @param kind    a key that is equal for resources whose causes are of the same kinds; not for display
/// @param awaitsJob it leaves by itself when its backup or block job has ended
public record HeldResource(
        String resource, NodeName node, String because, String kind, boolean awaitsJob) {
    /// Uses the sentence as the kind, for callers that don't know the causes.
    public HeldResource(String resource, NodeName node, String because) {
        this(resource, node, because, /* kind= */ because, /* awaitsJob= */ false);
    }

    /// Returns a copy with another `kind`.
    public HeldResource ofKind(String other) {
        return new HeldResource(resource, node, because, other, awaitsJob);
    }

    public String describe() {
        return resource + " stays on " + node + ": " + because + ".";
    }
}
