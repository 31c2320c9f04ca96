package io.systole.scheduler.outage;

import io.systole.model.NodeName;
import java.util.List;

/// A resource that stays where it is although it should leave, because there is no consent to its outage.
///
/// @param because why it should leave and why it doesn't, without a subject
/// @param remedies  what would let it go; empty unless that has been tried
/// @param kind equal for resources whose causes are of the same kinds; not for people
public record HeldResource(
        String resource, NodeName node, String because, List<Fix> remedies, String kind) {
    /// Where the causes are not known, only equal sentences are of one kind.
    public HeldResource(String resource, NodeName node, String because, List<Fix> remedies) {
        this(resource, node, because, remedies, because);
    }

    /// All remedies in one line; may be empty.
    public String remedy() {
        return String.join("; or ", Fix.sentences(remedies));
    }

    public String describe() {
        return resource + " stays on " + node + ": " + because + ".";
    }
}
