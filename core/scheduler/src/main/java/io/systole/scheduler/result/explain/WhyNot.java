package io.systole.scheduler.result.explain;

import io.systole.model.NodeName;
import java.util.List;
import java.util.Optional;

/// The answer to `systole why-not`: whether a resource will run on a given node, and the obstacles if not.
///
/// @param what      what happens to the resource, or where instances are going to be: a sentence; empty if nothing happens
/// @param obstacles the causes that must all be removed; empty if the resource will run there
public record WhyNot(
        String resource,
        NodeName node,
        Verdict verdict,
        Optional<String> what,
        List<Cause> obstacles) {
    public WhyNot {
        obstacles = List.copyOf(obstacles);
    }

    public enum Verdict {
        /// It runs there and stays.
        STAYS,
        /// It will run there.
        COMES,
        /// It is there, and leaves or is stopped.
        LEAVES,
        /// It is not there, and does not come.
        STAYS_AWAY;

        public boolean isThere() {
            return switch (this) {
                case STAYS, COMES -> true;
                case LEAVES, STAYS_AWAY -> false;
            };
        }
    }

    /// The verdict as a sentence.
    public String describe() {
        return switch (verdict) {
            case STAYS -> resource + " runs on " + node + ", and stays there.";
            case COMES -> resource + " will run on " + node + ".";
            case LEAVES -> resource + " does not stay on " + node + ".";
            case STAYS_AWAY -> resource + " will not run on " + node + ".";
        };
    }
}
