package io.systole.cli.dev;

import io.systole.control.execution.OperatedCluster.Event;
import java.util.List;

/// How the cluster is shown.
interface View {
    View NONE = (_, _, _) -> {};

    /// @param headline what is going on, in a sentence
    /// @param news     what has happened since the last call
    void show(DevCluster dev, String headline, List<Event> news);

    /// Nothing more will be shown.
    default void close() {}
}
