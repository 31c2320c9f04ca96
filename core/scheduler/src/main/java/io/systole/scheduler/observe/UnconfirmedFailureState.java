package io.systole.scheduler.observe;

import io.systole.model.LenientParser;
import io.systole.model.NodeName;
import io.systole.scheduler.alarm.UnconfirmedFailure;
import io.systole.scheduler.situation.FailedOperation;
import java.time.Instant;
import java.util.SortedMap;
import java.util.TreeMap;

/// A failed monitor that is not taken for a failure of its resource.
public sealed interface UnconfirmedFailureState {

    /// As configured, without the number of an instance.
    String resource();

    NodeName node();

    /// The host is being asked again.
    ///
    /// @param words the agent's, or else those for its exit code
    record Open(String resource, NodeName node, String words) implements UnconfirmedFailureState {
        public String describe() {
            return "the monitor of %s has failed (%s); it is repeated on %s before anything is stopped"
                    .formatted(resource, words, node);
        }
    }

    /// The host has found the resource well.
    ///
    /// @param before     a time soon after the alarm
    /// @param inARow     how many came shortly after each other; 0 once it has been quiet for a while
    /// @param failCounts node attributes that still count the alarm, with their right values
    record Refuted(
            String resource,
            NodeName node,
            Instant before,
            int inARow,
            SortedMap<String, Integer> failCounts)
            implements UnconfirmedFailureState {}

    static UnconfirmedFailureState of(UnconfirmedFailure alarm) {
        String resource = alarm.resource().baseId();
        if (alarm.isOpen()) {
            var failed =
                    new FailedOperation(
                            alarm.resource(), alarm.node(), alarm.failures().getLast(), false);
            return new Open(
                    resource, alarm.node().name(), PrimitiveState.Failure.of(failed).words());
        }
        var failCounts = new TreeMap<String, Integer>();
        alarm.realFailCounts()
                .forEach((name, real) -> {
                    if (LenientParser.atLeast(alarm.node().attribute(name).orElse("0"), 0) > real)
                        failCounts.put(name, real);
                });
        return new Refuted(
                resource,
                alarm.node().name(),
                alarm.since(),
                alarm.monitors().getFirst().note().alarms(),
                failCounts);
    }
}
