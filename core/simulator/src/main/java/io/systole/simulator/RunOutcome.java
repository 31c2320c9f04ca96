package io.systole.simulator;

import java.util.List;

/// The result of a simulated transition: the log of its steps, and how it ended.
public record RunOutcome(List<Line> lines, Outcome outcome) {
    public RunOutcome {
        lines = List.copyOf(lines);
    }

    public enum Outcome {
        COMPLETE,
        /// A requested failure ended it early.
        ABORTED,
        /// Some steps can never begin, because the graph is wrong.
        TERMINATED
    }

    /// A line of the log, which is in the order of events.
    public sealed interface Line {
        String text();

        /// An action of the transition.
        record Done(String text) implements Line {}

        /// A remark outside of the list of actions.
        record Note(String text) implements Line {}
    }
}
