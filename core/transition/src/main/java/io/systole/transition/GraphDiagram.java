package io.systole.transition;

import java.util.List;

/// The boxes and arrows for drawing a transition graph, including steps and orderings that were considered but are not part of
/// it. `DotText` writes it for Graphviz.
public record GraphDiagram(List<Box> boxes, List<Arrow> arrows) {
    public GraphDiagram {
        boxes = List.copyOf(boxes);
        arrows = List.copyOf(arrows);
    }

    /// A step, or an action that was left out of the graph.
    ///
    /// @param pseudo whether it is a pseudo-action
    /// @param shown whether it is drawn by default
    public record Box(int id, String name, Look look, boolean pseudo, boolean shown) {}

    /// Says whether an action is part of the transition, or why it is not.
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

    /// An ordering between two boxes, each given by its id and its name.
    ///
    /// @param taken whether the ordering is part of the graph
    /// @param shown whether it is drawn by default
    public record Arrow(
            int fromId, String from, int toId, String to, boolean taken, boolean shown) {}
}
