package io.systole.scheduler.outage;

import io.systole.model.NodeName;
import java.util.List;

/// A resource that stays where it is although it should leave, because there is no consent to its outage.
///
/// @param because why it should leave and why it doesn't, without a subject
/// @param remedies  what would let it go; empty unless that has been tried
public record HeldResource(String resource, NodeName node, String because, List<String> remedies) {
    /// All remedies in one line; may be empty.
    public String remedy() {
        return String.join("; or ", remedies);
    }

    public String tell() {
        return resource + " stays on " + node + ": " + because + ".";
    }
}
