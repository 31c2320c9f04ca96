package io.systole.control.cluster.view;

import io.systole.cib.status.ClusterShutdown;
import io.systole.model.NodeName;
import io.systole.scheduler.facts.migrationhistory.UncertainVm;
import io.systole.scheduler.placement.observe.PrimitiveState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The state of a host as operators see it, including the progress of a drain. [ClusterView#host] computes it.
public sealed interface HostState {
    /// The message for the time just after Pacemaker's start, when the host's CIB has no status even if resources run elsewhere.
    String NOT_JOINED =
            "this host has not joined the cluster yet, so it does not know what runs where";

    /// The host can run resources.
    record Active() implements HostState {}

    /// The host is back in service after a drain, and the `missing` resources are still on their way back.
    record Refilling(List<String> missing) implements HostState {}

    /// Pacemaker is stopping on the host without a drain, for example for a reboot.
    record ShuttingDown(List<String> remaining) implements HostState {
        /// Returns a clause such as `xen1 is shutting down; web, db have yet to leave`.
        public String describe(NodeName host) {
            return host
                    + " is shutting down"
                    + (remaining.isEmpty()
                            ? ""
                            : "; %s %s yet to leave"
                                    .formatted(
                                            String.join(", ", remaining),
                                            remaining.size() == 1 ? "has" : "have"));
        }
    }

    /// The host is being drained, and the cluster is still working on it.
    record Draining(List<String> remaining) implements HostState {}

    /// The host is being drained, but can't be emptied at present.
    ///
    /// @param nextTry when the scheduler retries by itself
    /// @param exhausted the remaining VMs that have used up their `migration-attempts`
    /// @param retry the command that repeats the failed migrations now, with what it interrupts; empty if it may not be advised
    /// @param clones the remaining resources that are instances of clones
    record Blocked(
            List<Remaining> remaining,
            Optional<Instant> nextTry,
            List<String> exhausted,
            Optional<String> retry,
            List<String> clones)
            implements HostState {
        /// Returns the remaining resources that cause the block. Clone instances stay only for the VMs that need them, so they
        /// are left out unless nothing else remains.
        public List<Remaining> causes() {
            var single = remaining.stream().filter(it -> !clones.contains(it.resource())).toList();
            return single.isEmpty() ? remaining : single;
        }

        /// Whether a command that waits for the host should keep waiting.
        public boolean isWorthWaitingFor() {
            return (nextTry.isPresent() || awaited().isPresent()) && exhausted.isEmpty();
        }

        /// Returns after what a resource leaves by itself, such as "a backup or block job".
        public Optional<String> awaited() {
            return remaining.stream().flatMap(it -> it.awaited().stream()).findFirst();
        }

        /// Whether a migration has failed that will be tried again.
        public boolean awaitsRetry() {
            return nextTry.isPresent()
                    && remaining.stream().anyMatch(it -> !it.failures().isEmpty());
        }

        /// Whether only VMs in doubt keep the host from being empty.
        public boolean isInDoubt() {
            return remaining.stream().allMatch(it -> it.doubt().isPresent());
        }

        /// Whether a migration may still be copying.
        public boolean awaitsMigration() {
            return remaining.stream()
                    .flatMap(it -> it.doubt().stream())
                    .anyMatch(UncertainVm::endsByItself);
        }

        /// Returns the remaining resources as text: `web, db`.
        public String names() {
            return String.join(", ", remaining.stream().map(Remaining::resource).toList());
        }
    }

    /// A resource that keeps a drained host from being empty.
    ///
    /// @param because why the resource does not leave, as a clause
    /// @param remedy  what would allow it to leave; may be empty
    /// @param failures its failed migrations
    /// @param kind an opaque key, which is equal for reasons of the same kind
    /// @param doubt present if it is unknown where or whether the VM runs
    /// @param awaited after what it leaves by itself
    record Remaining(
            String resource,
            String because,
            String remedy,
            List<PrimitiveState.FailedMigration> failures,
            String kind,
            Optional<UncertainVm> doubt,
            Optional<String> awaited) {
        /// Returns why a resource does not leave its host, as a clause.
        public String describe() {
            return failures().isEmpty() || awaited().isPresent()
                    ? because()
                    : PrimitiveState.FailedMigration.describe(failures());
        }

        Remaining(
                String resource,
                String because,
                String remedy,
                List<PrimitiveState.FailedMigration> failures,
                String kind) {
            this(
                    resource,
                    because,
                    remedy,
                    failures,
                    kind,
                    /* doubt= */ Optional.empty(),
                    /* awaited= */ Optional.empty());
        }
    }

    /// The host is drained and runs nothing. If it is powered off while Pacemaker still runs, the other hosts fence it.
    record Empty() implements HostState {}

    /// The host has left the cluster in an orderly way, or was fenced.
    record Off() implements HostState {}

    /// The host has disappeared without leaving the cluster, or was never seen.
    record Lost() implements HostState {
        public static String describe(Snapshot cluster, NodeName host) {
            return host
                    + " is lost: the other hosts can't reach it, or Pacemaker was never started there. "
                    + (cluster.fencing(host).isPresent()
                            ? "Its fencing has failed. " + confirmation(host)
                            : afterLoss(cluster, host));
        }

        /// Describes what happens next to a lost host whose fencing has not failed.
        public static String afterLoss(Snapshot cluster, NodeName host) {
            if (ClusterShutdown.isInForce(cluster.document()))
                return "It is not fenced, because the cluster is shut down.";
            var wait = cluster.observe().hostWait().filter(_ -> cluster.cib().hasQuorum());
            if (wait.isPresent())
                return "After the shutdown, the cluster waits for " + wait.get().describe() + ".";
            if (!cluster.observe().isFencingEnabled() || cluster.observe().isInMaintenanceMode())
                return "Repair it, and start Pacemaker there.";
            return cluster.cib().hasQuorum()
                    ? "The cluster fences %s, and then starts its VMs elsewhere.".formatted(host)
                    : "Without quorum it can't be fenced. Bring it back, and start Pacemaker there.";
        }

        /// Returns the advice for a lost host that can't be fenced.
        public static String confirmation(NodeName host) {
            return "Make sure that %s is off, then: systole fence confirm %s".formatted(host, host);
        }
    }
}
