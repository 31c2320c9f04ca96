package io.systole.scheduler.placement.decision;

import io.systole.cib.status.DiskJob;
import io.systole.cib.status.ForeignGuest;
import io.systole.scheduler.facts.hostfact.MemoryShortfall;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.migrationhistory.MigrationState;
import io.systole.scheduler.facts.storage.Replication;
import io.systole.scheduler.facts.storage.StorageOutage;
import io.systole.scheduler.facts.transfer.UrgentWork;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/// The reason for a [Hold], which keeps a resource on its node. Below, "it" is the held resource.
public sealed interface HoldReason {
    /// Without the hold, `interrupted` (the held resource or another) would be interrupted without consent.
    record Spares(Primitive interrupted) implements HoldReason {}

    /// It must run together with another resource that is held.
    ///
    /// @param bond the id of the constraint, group or bundle that says so
    record Accompanies(Primitive other, String bond) implements HoldReason {}

    /// Another resource needs the held one.
    ///
    /// @param user the dependant, which stays on `node` or migrates to it
    /// @param isUncertain whether `user` is in doubt, and only may run on `node`
    /// @param migrates whether `user` migrates to `node`
    record NeededBy(Primitive user, Node node, boolean isUncertain, boolean migrates)
            implements HoldReason {}

    /// No other node has enough capacity for it.
    ///
    /// @param node the node that lacks the least capacity
    /// @param missing how much that node lacks, by utilization attribute
    record LacksRoom(Node node, SortedMap<String, Integer> missing) implements HoldReason {}

    /// It does not fit into the measured memory of its best target, or its migration would send another VM to such a host.
    record LacksMemory(MemoryShortfall shortfall) implements HoldReason {}

    /// The state of its latest migration, or of the migration of a resource that it must run with, determines its node.
    record Migration(MigrationState state) implements HoldReason {}

    /// A migration has left leftovers on these nodes, and the resource must first be stopped there.
    record CleanUp(List<Node> leftovers) implements HoldReason {}

    /// Only hosts that have reported a defect could take it.
    ///
    /// @param defect the defect of one such host, as a clause
    record NoFitHost(String defect) implements HoldReason {}

    /// Its hypervisor would refuse the migration until the job has ended.
    record AwaitsJob(DiskJob job) implements HoldReason {}

    /// Each of its operations would hang.
    record AwaitsStorage(StorageOutage outage) implements HoldReason {}

    /// It is the last current copy of replicated storage, or needs that.
    ///
    /// @param keepsRole whether a promoted copy also stays promoted
    record LastCopy(Replication replication, boolean keepsRole) implements HoldReason {}

    /// A guest outside the cluster has a disk on it.
    record UsedByGuest(ForeignGuest guest) implements HoldReason {}

    /// Its migration is left for a later transition.
    record GivesWay(UrgentWork work) implements HoldReason {}

    /// The reasons that need no details.
    enum Plain implements HoldReason {
        /// Its node is drained, and it has `on-drain=stay`.
        DRAIN_STAY,
        /// An operator has cancelled its migration off a drained node.
        CANCELLED,
        /// Its host has not found it with its changed parameters (`on-change=keep`).
        CHANGE_IN_DOUBT,
        /// Its move and those of other resources would wait for each other in a cycle.
        DEADLOCK,
        /// Its move would wait for an action that can't happen.
        BLOCKED_MOVE,
        /// Its migration has failed, and it waits until a target may be tried again.
        RETRY,
        /// Its node shuts down, and no other can take it while resources are held for another VM's unfinished migration.
        AWAITS_OTHER_MIGRATION
    }

    /// Returns the other resource for whose sake the resource is held, if the reason names one.
    default Optional<Primitive> relatedResource() {
        return switch (this) {
            case Spares it -> Optional.of(it.interrupted());
            case Accompanies it -> Optional.of(it.other());
            case NeededBy it -> Optional.of(it.user());
            case LacksRoom _,
                    LacksMemory _,
                    Migration _,
                    CleanUp _,
                    NoFitHost _,
                    AwaitsJob _,
                    AwaitsStorage _,
                    LastCopy _,
                    UsedByGuest _,
                    GivesWay _,
                    Plain _ ->
                    Optional.empty();
        };
    }

    /// Returns what the resource waits for, as a noun phrase, if the hold ends with that and needs no operator.
    default Optional<String> awaited() {
        return switch (this) {
            case AwaitsJob _ -> Optional.of("a backup or block job");
            case LastCopy(var it, _) when it.isBehind() ->
                    Optional.of("the resync of " + it.resource());
            default -> Optional.empty();
        };
    }
}
