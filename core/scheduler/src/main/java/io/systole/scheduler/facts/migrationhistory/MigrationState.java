package io.systole.scheduler.facts.migrationhistory;

import io.systole.cib.status.MigrationRoute;
import io.systole.model.NameList;
import io.systole.scheduler.facts.inventory.Node;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The state of a resource's latest live migration. `MigrationStates` derives it from the histories, and the planner and the
/// module `control` read it.
///
/// ```
///                    migrate_to                  migrate_from              stop on
///    ┌──────┐  plan  ┌─────────┐  ok  ┌──────────────────┐  ok  ┌─────────┐ the source
///    │ none ├───────►│ copying ├─────►│ awaiting arrival ├─────►│ arrived ├──────► none
///    └──┬───┘        └────┬────┘      └───┬──────────┬───┘      └─────────┘
///     ▲ │                 │ fails,        │ fails    │ the agent     ▲
///     │ │ too many        │ or is cut off │          │ can't look    │
///     │ ▼ failures        ▼               ▼          ▼               │
///  ┌──┴───────┐      ┌───────────────────────┐  ┌────────┐           │
///  │ given up │      │       uncertain       │  │ unseen │           │
///  └──────────┘      │ both hosts are probed │  └───┬────┘           │
///                    └──┬──────┬──────────┬──┘      └► clean-up      │
///         on the source │      │ ▲        └──── on the target ───────┘
///          (or nowhere) ▼      ▼ │ on both, after a timeout
///                     none   ┌───┴───────────┐
///                            │ still copying │
///                            └───────────────┘
/// ```
///
/// Failed targets and leftovers are not states, because they can occur in any state. [MigrationStatus] has them.
public sealed interface MigrationState {

    record None() implements MigrationState {}

    /// `migrate_to` is pending.
    record Copying(Node source, Node target, Instant since) implements MigrationState {}

    /// `migrate_to` has succeeded, and `migrate_from` is due or pending.
    record AwaitingArrival(Node source, Node target, Instant since) implements MigrationState {}

    /// `migrate_from` is pending on a target that has no other history, for example because probes are disabled. Pacemaker's
    /// rules don't treat this as a half-done migration, so this state does not bind the resource to a node.
    record ArrivingUnprobed(MigrationRoute ends, Instant since) implements MigrationState {}

    /// The resource runs on the host, and has yet to be stopped on the nodes that may have a leftover.
    ///
    /// @param hasMigrated false if only a failed probe or monitor points to the other nodes
    record Arrived(Node host, List<Node> leftovers, boolean hasMigrated) implements MigrationState {
        public Arrived {
            leftovers = List.copyOf(leftovers);
        }

        /// Explains why a resource with these leftovers must stay.
        public static String describe(List<Node> leftovers, boolean hasMigrated) {
            String nodes = NameList.and(leftovers);
            return hasMigrated
                    ? "the clean-up on %s after its migration comes first".formatted(nodes)
                    : "its probe or monitor failed on %s, so a precautionary stop there comes first"
                            .formatted(nodes);
        }
    }

    /// The migration has failed or was cut off, and probes must find out where the resource runs.
    ///
    /// @param likely the node on which the resource counts as running meanwhile
    /// @param toProbe empty while only the report of `systoled` is awaited
    /// @param arrival present while `migrate_from` is pending
    record Uncertain(Node likely, List<Node> toProbe, Optional<ArrivingUnprobed> arrival)
            implements MigrationState {
        public Uncertain {
            toProbe = List.copyOf(toProbe);
        }

        public Uncertain(Node likely, List<Node> toProbe) {
            this(likely, toProbe, Optional.empty());
        }
    }

    /// The probes have found domains that may be incomplete, and the hypervisors' reports must show which is the guest.
    ///
    /// @param likely the node on which the VM counts as running meanwhile
    /// @param hosts  all nodes with a domain
    record AwaitingReports(Node likely, List<Node> hosts, List<Node> toProbe)
            implements MigrationState {
        public AwaitingReports {
            hosts = List.copyOf(hosts);
            toProbe = List.copyOf(toProbe);
        }
    }

    /// `migrate_to` was killed at its timeout, and both hosts report the guest: libvirt may still be copying it. A stop on the
    /// target would destroy the guest if the migration ended meanwhile.
    ///
    /// @param toProbe empty during the pause between two rounds of probes
    record StillCopying(Node source, Node target, List<Node> toProbe) implements MigrationState {
        public StillCopying {
            toProbe = List.copyOf(toProbe);
        }

        public static String describe(Node target) {
            return "its migration to %s has timed out, and may still be copying".formatted(target);
        }
    }

    /// A DC election or a joining node has caused a rewrite of the history on the VM's host, and erased any pending `migrate_to`.
    /// The guest may be on its way to any node. A probe on the host resolves this, because the probe is queued behind a running
    /// operation.
    record PossiblyCopying(Node host, List<Node> otherNodes) implements MigrationState {
        public PossiblyCopying {
            otherNodes = List.copyOf(otherNodes);
        }

        @Override
        public List<Node> toProbe() {
            return List.of(host);
        }
    }

    /// The resource has left its source, but the agent on the target can't look for it, for example without the domain XML. It
    /// probably runs there, and is blocked until an operator cleans it up.
    record Unseen(Node source, Node target, List<Node> toProbe) implements MigrationState {
        public Unseen {
            toProbe = List.copyOf(toProbe);
        }
    }

    /// A hypervisor runs the VM where no agent has found it. It is neither started, stopped nor moved.
    ///
    /// @param host    where the VM counts as running: the host that the histories name, if the VM is healthy there; otherwise the
    ///                host that reports it
    /// @param toProbe the hosts on which a probe may resolve the doubt now
    record Stray(Node host, List<RunningReport> reports, List<Node> toProbe)
            implements MigrationState {
        public Stray {
            reports = List.copyOf(reports);
            toProbe = List.copyOf(toProbe);
        }

        /// Returns a short phrase that follows "running" in the status.
        public String brief() {
            var others = reporters().stream().filter(it -> it != host).toList();
            return others.isEmpty()
                    ? "outside the cluster's control"
                    : "also on " + NameList.and(others);
        }

        public List<Node> reporters() {
            return reports.stream().map(RunningReport::host).toList();
        }
    }

    /// Too many attempts have failed. The resource stays on the host until a target may be tried again.
    record GivenUp(Node host) implements MigrationState {}

    /// Returns the node where the resource is, or will be before anything else can happen to it.
    default Optional<Node> node() {
        return switch (this) {
            case None _, ArrivingUnprobed _ -> Optional.empty();
            case Copying it -> Optional.of(it.target());
            case AwaitingArrival it -> Optional.of(it.target());
            case Arrived it -> Optional.of(it.host());
            case Uncertain it -> Optional.of(it.likely());
            case AwaitingReports it -> Optional.of(it.likely());
            case StillCopying it -> Optional.of(it.source());
            case PossiblyCopying it -> Optional.of(it.host());
            case Unseen it -> Optional.of(it.target());
            case Stray it -> Optional.of(it.host());
            case GivenUp it -> Optional.of(it.host());
        };
    }

    /// Returns the source and target of a migration that is under way.
    default Optional<MigrationRoute> route() {
        return switch (this) {
            case Copying it ->
                    Optional.of(new MigrationRoute(it.source().name(), it.target().name()));
            case AwaitingArrival it ->
                    Optional.of(new MigrationRoute(it.source().name(), it.target().name()));
            case StillCopying it ->
                    Optional.of(new MigrationRoute(it.source().name(), it.target().name()));
            case ArrivingUnprobed it -> Optional.of(it.ends());
            case Uncertain it -> it.arrival().map(ArrivingUnprobed::ends);
            case None _,
                    Arrived _,
                    AwaitingReports _,
                    PossiblyCopying _,
                    Unseen _,
                    Stray _,
                    GivenUp _ ->
                    Optional.empty();
        };
    }

    /// Returns when the migration that is under way began.
    default Optional<Instant> began() {
        return switch (this) {
            case Copying it -> Optional.of(it.since());
            case AwaitingArrival it -> Optional.of(it.since());
            case ArrivingUnprobed it -> Optional.of(it.since());
            case Uncertain it -> it.arrival().map(ArrivingUnprobed::since);
            case None _,
                    Arrived _,
                    AwaitingReports _,
                    StillCopying _,
                    PossiblyCopying _,
                    Unseen _,
                    Stray _,
                    GivenUp _ ->
                    Optional.empty();
        };
    }

    /// Whether it is unknown where the resource runs, so that nothing but probes may touch it.
    default boolean isInDoubt() {
        return switch (this) {
            case Uncertain _,
                    AwaitingReports _,
                    StillCopying _,
                    PossiblyCopying _,
                    Unseen _,
                    Stray _ ->
                    true;
            case None _, Copying _, AwaitingArrival _, ArrivingUnprobed _, Arrived _, GivenUp _ ->
                    false;
        };
    }

    /// Whether an agent may report "not running" for a guest that runs on its host. Only an operator can resolve this.
    default boolean isOutOfSight() {
        return this instanceof Unseen || this instanceof Stray;
    }

    /// Whether the state does not end within a few transitions: it is out of sight, or has used up its attempts.
    default boolean isLongLasting() {
        return isOutOfSight() || this instanceof GivenUp;
    }

    default boolean isStrayOn(Node node) {
        return this instanceof Stray it && it.reporters().contains(node);
    }

    /// Whether the resource can't move, because it is in doubt or has used up its attempts.
    default boolean isWaiting() {
        return isInDoubt() || this instanceof GivenUp;
    }

    /// Returns the nodes on which the resource may run while it is in doubt. They may or may not include [#node].
    default List<Node> possibleNodes() {
        return switch (this) {
            case StillCopying it -> List.of(it.source(), it.target());
            case PossiblyCopying it -> it.otherNodes();
            case AwaitingReports it -> it.hosts();
            case Stray it -> it.reporters();
            case Uncertain it when it.toProbe().isEmpty() -> List.of(it.likely());
            default -> toProbe();
        };
    }

    /// Returns the nodes on which the resource must be probed.
    default List<Node> toProbe() {
        return List.of();
    }

    /// Explains why the resource must be on [#node].
    default String describe() {
        return switch (this) {
            case None _ -> "it is not migrating";
            case Copying _, ArrivingUnprobed _ -> "a migration there is under way";
            case AwaitingArrival _ -> "a migration there is half done and will be finished first";
            case Arrived it -> Arrived.describe(it.leftovers(), it.hasMigrated());
            case Uncertain _ -> "a migration failed, and where it runs now is still being probed";
            case AwaitingReports it ->
                    "it was found on %s, and systoled has yet to report where its guest runs"
                            .formatted(NameList.and(it.hosts()));
            case StillCopying it -> StillCopying.describe(it.target());
            case PossiblyCopying _ ->
                    "it may be migrating: an election or a join has erased the records of running operations";
            case Unseen it ->
                    "it has migrated to %s and probably runs there, but its agent can't check that"
                            .formatted(it.target());
            case Stray it ->
                    "it runs on %s outside the cluster's control"
                            .formatted(NameList.and(it.reporters()));
            case GivenUp _ -> "live migration has failed too often; it will be retried later";
        };
    }
}
