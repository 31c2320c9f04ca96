package io.systole.scheduler.placement.observe;

import io.systole.model.NodeName;
import java.util.List;

/// A node's attributes for display, without internal ones.
public record VisibleAttributes(NodeName node, List<Line> lines) {
    public VisibleAttributes {
        lines = List.copyOf(lines);
    }

    /// @param remark what the value means, if a connectivity check maintains it
    public record Line(String name, String value, String remark) {
        public String describe() {
            return "%-32s\t: %-10s%s"
                    .formatted(name, value, remark.isEmpty() ? "" : "\t: " + remark);
        }
    }
}
