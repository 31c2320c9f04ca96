package io.systole.transition;

import java.util.List;

/// The boxes and arrows for drawing a transition graph, including steps and orderings that were considered but are not part of
/// it. `DotText` writes it for Graphviz.
public record GraphDiagram(List<Box> boxes, List<Arrow> arrows) {
    public GraphDiagram {
        boxes = List.copyOf(boxes);
        arrows = List.copyOf(arrows);
    }

    /// @param shown whether it is drawn by default
    public record Box(int id, String name, Look look, boolean pseudo, boolean shown) {}

    public enum Look {
        /// Part of the transition.
        DONE,
        /// Left out because the resource is unmanaged.
        UNMANAGED,
        /// Not needed.
        OPTIONAL,
        /// Needed but impossible.
        BLOCKED
    }

    /// @param taken whether the ordering is part of the graph
    public record Arrow(
            int fromId, String from, int toId, String to, boolean taken, boolean shown) {}
}
