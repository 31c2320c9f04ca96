package io.systole.transition.xml;

import io.systole.transition.GraphDiagram;
import io.systole.transition.GraphDiagram.Arrow;
import io.systole.transition.GraphDiagram.Box;

/// Writes the diagram of a transition in the language of Graphviz.
///
/// Green steps are part of the transition, blue ones are not needed, red ones can't be done. Pseudo-steps have
/// orange text, those of unmanaged resources purple text. A dashed arrow is an ordering that was not needed.
public final class DotText {
    private DotText() {}

    /// @param everything also draws steps that are not needed or not managed
    public static String write(GraphDiagram diagram, boolean everything) {
        return write(diagram, everything, /* numbered= */ false);
    }

    /// @param numbered adds step ids to the names, to distinguish equal names
    public static String write(GraphDiagram diagram, boolean everything, boolean numbered) {
        var out = new StringBuilder(1024).append(" digraph \"g\" {\n");
        for (Box box : diagram.boxes()) {
            if (!box.shown() && !everything) continue;
            out.append(name(box.name(), box.id(), numbered))
                    .append(" [ style=")
                    .append(style(box.look()))
                    .append(" color=\"")
                    .append(color(box.look()))
                    .append("\" fontcolor=\"")
                    .append(font(box))
                    .append("\"]\n");
        }
        for (Arrow arrow : diagram.arrows()) {
            if (!arrow.shown() && !everything) continue;
            out.append(name(arrow.from(), arrow.fromId(), numbered))
                    .append(" -> ")
                    .append(name(arrow.to(), arrow.toId(), numbered))
                    .append(" [ style = ")
                    .append(arrow.taken() ? "bold" : "dashed")
                    .append("]\n");
        }
        return out.append("}\n").toString();
    }

    private static String name(String name, int id, boolean numbered) {
        return numbered ? "\"" + name + " (" + id + ")\"" : "\"" + name + "\"";
    }

    private static String style(GraphDiagram.Look look) {
        return switch (look) {
            case DONE -> "bold";
            case UNMANAGED, OPTIONAL, BLOCKED -> "dashed";
        };
    }

    private static String color(GraphDiagram.Look look) {
        return switch (look) {
            case DONE -> "green";
            case OPTIONAL -> "blue";
            case UNMANAGED, BLOCKED -> "red";
        };
    }

    private static String font(Box box) {
        if (box.look() == GraphDiagram.Look.UNMANAGED) return "purple";
        return box.pseudo() ? "orange" : "black";
    }
}
