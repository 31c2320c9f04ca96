package io.systole.control.text.format;

import io.systole.control.cluster.edit.Dependencies;
import io.systole.control.cluster.edit.Dependencies.Colocation;
import io.systole.control.cluster.edit.Dependencies.Kind;
import io.systole.control.cluster.edit.Dependencies.Ordering;
import io.systole.control.cluster.edit.DependencyGraph;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Collectors;

/// Formats the dependencies between resources for `systole depend`, as an indented tree in which each ordering appears once.
///
/// Resources without dependants share a line. The dependants of a clone also share a line, and begin trees of their own:
/// otherwise cloned storage would be the root of everything.
public final class DependencyTree {
    /// The maximum depth. A longer chain of dependencies continues as a tree of its own.
    private static final int DEEPEST = 12;

    private final DependencyGraph graph;
    private final WrappedText text;
    private final Map<String, List<Ordering>> dependants = new LinkedHashMap<>();
    private final Set<String> shown = new HashSet<>();
    private final Queue<String> roots = new ArrayDeque<>();

    private DependencyTree(DependencyGraph graph, Display display) {
        this.graph = graph;
        this.text = new WrappedText(display);
    }

    /// @param listed all dependencies of the graph, or some
    public static String format(DependencyGraph graph, Dependencies listed, Display display) {
        var tree = new DependencyTree(graph, display);
        if (!listed.starts().isEmpty() || listed.groups().isEmpty())
            tree.addOrderings(listed.starts());
        tree.addGroups(listed.groups());
        tree.addSeparations(listed.separations());
        return tree.text.toString();
    }

    private void addOrderings(List<Ordering> orderings) {
        text.paragraph(
                orderings.isEmpty()
                        ? "There are no dependencies. To add one: systole depend VM --on OTHER"
                        : "Each resource depends on the one above it that is less indented:");
        var nonRoots = new HashSet<String>();
        for (Ordering it : orderings) {
            dependants.computeIfAbsent(it.first(), _ -> new ArrayList<>()).add(it);
            // The dependant of a clone may still be a root.
            if (!graph.isCloned(it.first())) nonRoots.add(it.then());
        }
        // The real roots come first, then all other resources that have not been shown: a cycle,
        // which another tool may have written, has no root.
        for (String root : dependants.keySet()) if (!nonRoots.contains(root)) addTrees(root);
        for (String root : dependants.keySet()) addTrees(root);
    }

    /// Adds the tree of a root unless it has been shown, and then the trees that continue its overlong chains.
    private void addTrees(String root) {
        roots.add(root);
        while (!roots.isEmpty()) {
            String next = roots.remove();
            if (shown.contains(next)) continue;
            text.paragraph("  ", next);
            addBelow(next, /* depth= */ 2);
        }
    }

    private void addBelow(String resource, int depth) {
        shown.add(resource);
        String indent = "  ".repeat(depth);
        var leaves = new ArrayList<String>();
        var branches = new ArrayList<Ordering>();
        for (Ordering it : dependants.getOrDefault(resource, List.of()))
            if (dependants.containsKey(it.then()) && !graph.isCloned(resource)) branches.add(it);
            else leaves.add(label(it));
        if (!leaves.isEmpty()) text.labelled(indent, String.join(", ", leaves));
        for (Ordering it : branches) {
            if (shown.contains(it.then())) text.paragraph(indent, label(it) + ": see above");
            else if (depth == DEEPEST) {
                text.paragraph(indent, label(it) + ": see below");
                roots.add(it.then());
            } else {
                text.paragraph(indent, label(it));
                addBelow(it.then(), depth + 1);
            }
        }
    }

    private String label(Ordering it) {
        if (it.kind() == Kind.OPTIONAL) return it.then() + " (optional)";
        if (!graph.isBinding(it)) return it.then() + " (on any of a set)";
        return it.then() + (it.symmetrical() ? "" : " (start-only)");
    }

    private void addGroups(List<Dependencies.OrderedGroup> groups) {
        if (!groups.isEmpty())
            text.paragraph(
                    "In a group, each member depends on those before it, and restarts with them:");
        for (var it : groups) text.labelled("  " + it.id() + ": ", String.join(", ", it.members()));
    }

    private void addSeparations(List<Colocation> separations) {
        if (!separations.isEmpty()) text.paragraph("On different hosts:");
        // One line for each resource's mandatory separations, and one for its optional ones.
        var lines = new LinkedHashMap<String, List<Colocation>>();
        for (Colocation it : separations)
            lines.computeIfAbsent(
                            it.resource() + " " + it.points().isMinusInfinity(),
                            _ -> new ArrayList<>())
                    .add(it);
        for (List<Colocation> line : lines.values())
            text.paragraph(
                    "  ",
                    "%s is kept from %s (%s)"
                            .formatted(
                                    line.getFirst().resource(),
                                    line.stream()
                                            .map(Colocation::with)
                                            .distinct()
                                            .collect(Collectors.joining(", ")),
                                    line.getFirst().points().isMinusInfinity()
                                            ? "always"
                                            : "if possible"));
    }
}
