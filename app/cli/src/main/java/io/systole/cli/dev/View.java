package io.systole.cli.dev;

import io.systole.control.request.execution.OperatedCluster.Event;
import java.util.List;

/// Displays the simulated cluster while the demo of `systole dev` runs.
interface View {
    View NONE = (_, _, _) -> {};

    /// Displays the current state.
    ///
    /// @param headline a sentence that describes the current phase
    /// @param events     the events since the last call
    void show(DevCluster dev, String headline, List<Event> events);

    /// Ends the display.
    default void close() {}
}
