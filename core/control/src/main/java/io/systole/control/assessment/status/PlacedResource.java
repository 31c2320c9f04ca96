package io.systole.control.assessment.status;

import io.systole.cib.status.MigrationRoute;
import io.systole.control.cluster.edit.PlacementPin;
import io.systole.control.cluster.report.MigrationProgress;
import io.systole.control.cluster.view.ClusterView;
import io.systole.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/// The state and location of a resource, as `systole status` and the API report them.
///
/// @param host   the resource's host, if it has a single one
/// @param hosts  all hosts of the resource; a clone has several
/// @param home   the host that it left for a drain, and to which it goes back
/// @param memory in MB, if the configuration shows it
/// @param since  since when it is on its host, as far as the cluster remembers
/// @param group  the group or clone that it is part of
/// @param pins the host to which it is pinned, and those that it avoids
/// @param note   a detail of its state, as a clause
/// @param changedSinceStart the resource kept running when its parameters were changed, and has not been started since
/// @param twiceOn the hosts on which it runs at once, although only one copy may
/// @param waitsFor another resource that is stopped on request, and so keeps this resource from starting
/// @param managed whether the cluster may act on it
/// @param check its service check
public record PlacedResource(
        String id,
        Kind kind,
        State state,
        Optional<NodeName> host,
        List<NodeName> hosts,
        Optional<NodeName> home,
        OptionalLong memory,
        Optional<Instant> since,
        Optional<String> group,
        Optional<Migration> migration,
        List<PlacementPin> pins,
        Optional<String> note,
        boolean changedSinceStart,
        List<NodeName> twiceOn,
        Optional<String> waitsFor,
        boolean managed,
        Optional<String> check) {

    public enum Kind {
        VM,
        SERVICE,
        /// A primitive of which several copies run.
        CLONE,
        FENCE_DEVICE
    }

    public enum State {
        RUNNING,
        /// The VM runs, but its service check has not passed.
        UNHEALTHY,
        MIGRATING,
        STARTING,
        STOPPING,
        FAILED,
        /// The resource should run, but does not.
        DOWN,
        /// The resource is stopped on request.
        DISABLED,
        /// The resource's host is lost, or the hosts are still being probed.
        UNKNOWN
    }

    /// A live migration that is under way.
    ///
    /// @param share of the memory that is copied, from 0 to 1
    /// @param rate  in bytes per second
    /// @param left  estimated seconds to its end
    /// @param limit seconds after `began` at which the copying times out
    /// @param round QEMU's iteration, after the first pass over the memory
    /// @param throttle by how many percent the guest's CPUs are slowed down
    public record Migration(
            NodeName from,
            NodeName to,
            Instant began,
            Optional<Double> share,
            OptionalLong rate,
            OptionalLong left,
            Optional<Long> limit,
            OptionalLong round,
            OptionalLong throttle) {
        static Optional<Migration> of(
                Optional<MigrationRoute> route, Instant began, Optional<Duration> limit) {
            return route.map(it ->
                    new Migration(
                            it.source(),
                            it.target(),
                            began,
                            /* share= */ Optional.empty(),
                            /* rate= */ OptionalLong.empty(),
                            /* left= */ OptionalLong.empty(),
                            limit.map(Duration::toSeconds),
                            /* round= */ OptionalLong.empty(),
                            /* throttle= */ OptionalLong.empty()));
        }

        Migration with(MigrationProgress progress) {
            return new Migration(
                    from,
                    to,
                    began,
                    Optional.of(progress.share()),
                    progress.rate(),
                    progress.left(),
                    limit,
                    progress.round(),
                    progress.throttle());
        }
    }

    /// Returns the state of each primitive, in the order of the configuration.
    public static List<PlacedResource> of(
            ClusterView view, Map<String, MigrationProgress> progress) {
        return new PlacedResources(view, progress).all();
    }

    public boolean isVm() {
        return kind == Kind.VM;
    }
}
