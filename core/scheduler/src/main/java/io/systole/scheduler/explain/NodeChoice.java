package io.systole.scheduler.explain;

import io.systole.model.NodeName;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// How the place of a resource was chosen: its node, and how every node stood.
///
/// @param place     none if there was none for it
/// @param standings the chosen node first, then by score; of equals in natural order of their names
public record NodeChoice(String resource, Optional<NodeName> place, List<NodeRating> standings) {
    public NodeChoice {
        standings = List.copyOf(standings);
    }

    /// The node it could most easily be brought to instead: with the fewest obstacles, of equals the better one.
    public Optional<NodeRating> alternative() {
        return standings.stream()
                .filter(standing -> !standing.chosen())
                .min(Comparator.comparingInt(it -> it.isPossible() ? 0 : it.obstacles().size()));
    }
}
