package io.systole.scheduler.placement.observe;

import io.systole.model.LenientParser;
import io.systole.model.NodeName;
import io.systole.scheduler.facts.alarm.UnconfirmedFailure;
import java.time.Instant;
import java.util.SortedMap;
import java.util.TreeMap;

/// An [UnconfirmedFailure] for display: a failed monitor that is being repeated, or has turned out to be a false alarm.
public sealed interface UnconfirmedFailureState {

    /// Returns the resource's configured id, without an instance number.
    String resource();

    NodeName node();

    /// The monitor is being repeated.
    ///
    /// @param words the agent's message, or else the text of its exit code
    record Open(String resource, NodeName node, String words) implements UnconfirmedFailureState {
        public String describe() {
            return "the monitor of %s has failed (%s); it is repeated on %s before anything is stopped"
                    .formatted(resource, words, node);
        }
    }

    /// The repetition has found the resource healthy, so the failure (the *alarm*) was false.
    ///
    /// @param before when the alarm reached its current stage, such as "refuted"; the alarm was raised before this time
    /// @param inARow the number of consecutive alarms; 0 once enough time has passed without another one
    /// @param failCounts the fail count attributes of the node that still include the alarm, each with the value that it
    ///     should have
    record Refuted(
            String resource,
            NodeName node,
            Instant before,
            int inARow,
            SortedMap<String, Integer> failCounts)
            implements UnconfirmedFailureState {}

    static UnconfirmedFailureState of(UnconfirmedFailure unconfirmed) {
        String resource = unconfirmed.resource().baseId();
        if (unconfirmed.isOpen()) {
            String words = PrimitiveState.Failure.wordsOf(unconfirmed.failures().getLast());
            return new Open(resource, unconfirmed.node().name(), words);
        }
        var failCounts = new TreeMap<String, Integer>();
        unconfirmed
                .realFailCounts()
                .forEach((name, real) -> {
                    if (LenientParser.atLeast(unconfirmed.node().attribute(name).orElse("0"), 0)
                            > real) failCounts.put(name, real);
                });
        return new Refuted(
                resource,
                unconfirmed.node().name(),
                unconfirmed.since(),
                unconfirmed.monitors().getFirst().note().alarms(),
                failCounts);
    }
}
