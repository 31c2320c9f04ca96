package io.systole.cli.access;

import io.systole.cib.document.Element;
import io.systole.control.cluster.report.PastFencing;
import io.systole.control.cluster.report.Reported;
import io.systole.control.request.execution.OperatedCluster;
import io.systole.http.client.OutputRequest;
import io.systole.model.NodeName;
import java.util.List;
import java.util.Optional;

/// Connects a command to its cluster, on this host ([LiveAccess]) or over HTTP ([RemoteAccess]). The default methods are queries
/// that only [LiveAccess] can answer, or answers faster.
@FunctionalInterface
public interface ClusterAccess {
    /// Connects to the cluster.
    ///
    /// @throws Failure if no cluster answers
    OperatedCluster connect();

    /// Returns the output of a query from the local `systoled`, which already has the cluster's state; empty if unavailable.
    default Optional<String> output(OutputRequest request) {
        return Optional.empty();
    }

    /// Returns the CIB, or at least its configuration section. This can be faster than [#connect].
    default Element configured() {
        return connect().document();
    }

    /// Returns whether the DC's controller answers and is idle; true if it can't be queried from here.
    default boolean isIdle(NodeName dc) {
        return true;
    }

    /// Returns whether `systoled` is enabled at boot on this host; empty if that is unknown.
    default Optional<Boolean> isDaemonEnabled() {
        return Optional.empty();
    }

    /// Returns the fencing history that this host's fencer keeps.
    default Reported<List<PastFencing>> fencings() {
        return new Reported.Known<>(List.of());
    }
}
