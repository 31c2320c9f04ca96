package io.systole.random.simulation;

import io.systole.model.NodeName;
import io.systole.random.simulation.Event.Kind;
import io.systole.simulated.AgentCall;
import io.systole.simulated.Fault;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Writes down what happens to a cluster, so that a [Script] can repeat it.
final class ScriptRecorder {
    private final List<Event> events = new ArrayList<>();

    /// The calls that have worked since the last line.
    private final List<String> worked = new ArrayList<>();

    private Instant last;
    private boolean hasStepped;

    ScriptRecorder(Instant start) {
        last = start;
    }

    void called(AgentCall call, NodeName host, Optional<Fault> fault) {
        String name = Script.nameOf(call, host);
        if (fault.isEmpty()) {
            worked.add(name);
            return;
        }
        while (worked.remove(name)) events.add(Event.parse("next " + name + " works"));
        events.add(Event.parse("next " + name + " " + Outcome.of(fault)));
    }

    /// Something has happened, perhaps at the same instant.
    void stepped() {
        hasStepped = true;
    }

    /// Records the time that has passed since the last line.
    void reached(Instant now) {
        if (hasStepped) add(Event.of(Kind.WAIT, Duration.between(last, now).toMillis()), now);
    }

    /// @param now when the event has ended
    void add(Event event, Instant now) {
        events.add(event);
        worked.clear();
        last = now;
        hasStepped = false;
    }

    /// All so far, and what is under way to its end.
    List<Event> events() {
        var all = new ArrayList<>(events);
        all.add(Event.of(Kind.SETTLE));
        return all;
    }
}
