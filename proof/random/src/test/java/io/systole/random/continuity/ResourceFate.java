package io.systole.random.continuity;

import io.systole.scheduler.facts.inventory.Node;
import java.util.List;

/// What a plan does to a running resource.
sealed interface ResourceFate {
    record Stays() implements ResourceFate {}

    /// It migrates live, or its half-done migration is finished.
    record Live() implements ResourceFate {}

    /// @param startedOn where it is started again; empty if it remains stopped
    record Interrupted(Node home, Cause by, List<String> startedOn) implements ResourceFate {
        public Interrupted {
            startedOn = List.copyOf(startedOn);
        }

        boolean startsElsewhere() {
            return !startedOn.isEmpty() && !startedOn.contains(home.name().value());
        }

        String describe() {
            String end = by == Cause.FENCING ? "is killed with " + home : "is stopped on " + home;
            return startedOn.isEmpty() ? end : end + " and started on " + startedOn.getFirst();
        }
    }

    enum Cause {
        STOP,
        FENCING
    }
}
