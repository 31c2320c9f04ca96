package io.systole.cli.access;

import io.systole.cib.document.Element;
import io.systole.control.diagnosis.InstalledScheduler;
import io.systole.control.execution.OperatedCluster;
import io.systole.control.report.PastFencing;
import io.systole.control.report.Reported;
import io.systole.http.client.OutputRequest;
import io.systole.model.NodeName;
import java.util.List;
import java.util.Optional;

/// Connects a command to its cluster.
@FunctionalInterface
public interface ClusterAccess {
    /// @throws Failure if no cluster answers
    OperatedCluster connect();

    /// The output from a process that has the state already, if there is one.
    default Optional<String> output(OutputRequest request) {
        return Optional.empty();
    }

    /// The document, or at least its configuration. Faster than a connection.
    default Element configured() {
        return connect().document();
    }

    /// The schedulers of the hosts that are online. Only a command on a host can ask for them.
    default Reported<List<InstalledScheduler>> schedulers() {
        return new Reported.Known<>(List.of());
    }

    /// Whether the controller of the DC answers, and is idle. True if it can't be asked from here.
    default boolean isIdle(NodeName dc) {
        return true;
    }

    /// Whether `systoled` starts with this host, if that is known.
    default Optional<Boolean> isRecorded() {
        return Optional.empty();
    }

    /// What the fencer of this host remembers.
    default Reported<List<PastFencing>> fencings() {
        return new Reported.Known<>(List.of());
    }
}
