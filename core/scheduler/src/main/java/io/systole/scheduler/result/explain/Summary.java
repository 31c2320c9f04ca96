package io.systole.scheduler.result.explain;

import java.util.ArrayList;
import java.util.List;

/// The changes that a plan makes to nodes and resources, like the transition summary of `crm_simulate`.
public record Summary(List<NodeChange> nodes, List<ResourceChange> changes) {
    private static final int VERB_WIDTH = 8;
    private static final int MIN_WIDTH = 5;

    public Summary {
        nodes = List.copyOf(nodes);
        changes = List.copyOf(changes);
    }

    /// Returns one line for each change, in columns.
    public List<String> lines() {
        var lines = new ArrayList<String>(nodes.size() + changes.size());
        for (NodeChange change : nodes) change.describe().ifPresent(lines::add);
        int nameWidth = MIN_WIDTH;
        int detailsWidth = MIN_WIDTH;
        for (ResourceChange change : changes) {
            // As in `crm_simulate`, a name that is too long makes its column two wider than itself.
            if (change.resource().length() > nameWidth) nameWidth = change.resource().length() + 2;
            detailsWidth = Math.max(detailsWidth, change.details().length());
        }
        for (ResourceChange change : changes) {
            String because = change.because();
            String details = change.details();
            lines.add(
                    padded(change.verb().toString(), VERB_WIDTH)
                            + "   "
                            + padded(change.resource(), nameWidth)
                            + "   ( "
                            + " ".repeat(detailsWidth - details.length())
                            + details
                            + " )"
                            + (because.isEmpty() ? "" : "  " + because));
        }
        return lines;
    }

    private static String padded(String text, int width) {
        return text + " ".repeat(Math.max(0, width - text.length()));
    }
}
