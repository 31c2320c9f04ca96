package io.systole.scheduler.placement.decision;

import static java.util.stream.Collectors.joining;

import io.systole.model.MemoryAttributes;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.migrationhistory.MigrationState;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.facts.storage.StorageUse;
import java.util.Optional;

/// Keeps a resource on its node, even if the node's state or colocated resources would make it leave. The policy `continuity`
/// uses holds to avoid outages without consent. A held resource is still monitored, and recovered if it fails.
///
/// @param strength how strictly the resource is held
public record Hold(Primitive resource, Node node, Strength strength, HoldReason reason)
        implements FixedPlacement {

    public enum Strength {
        /// The resource keeps its node, but may be stopped there because of resources it depends on.
        KEEP_NODE,
        /// The resource keeps its node and keeps running, whatever happens to the resources it depends on.
        KEEP_RUNNING
    }

    /// Keeps an active resource on its current node.
    public static Hold inPlace(Primitive resource, Situation situation, HoldReason reason) {
        Node node = situation.currentNode(resource).orElseThrow();
        return new Hold(resource, node, Strength.KEEP_NODE, reason);
    }

    @Override
    public Optional<Primitive> relatedResource() {
        return reason.relatedResource();
    }

    @Override
    public String because() {
        return switch (reason) {
            case HoldReason.Spares(var other) ->
                    other == resource
                            ? "no setting allows its interruption"
                            : "moving it would interrupt " + other.plainName();
            case HoldReason.Accompanies(var other, var bond) ->
                    "it is colocated with %s (%s), which stays"
                            .formatted(
                                    other.plainName(),
                                    StorageUse.isSupplied(bond)
                                            ? "by the use of the storage"
                                            : bond);
            case HoldReason.NeededBy(var user, var where, var isUncertain, var migrates) ->
                    user.plainName()
                            + (isUncertain
                                    ? " needs it, and where that runs is still being probed"
                                    : (migrates ? " migrates to " : " stays on ")
                                            + where
                                            + " and needs it");
            case HoldReason.LacksRoom(var where, var missing) ->
                    "no other node has room for it; "
                            + where
                            + " lacks "
                            + missing.entrySet().stream()
                                    .map(it -> MemoryAttributes.amount(it.getKey(), it.getValue()))
                                    .collect(joining(" and "));
            case HoldReason.Migration(var state) -> state.describe();
            case HoldReason.CleanUp(var leftovers) ->
                    MigrationState.Arrived.describe(leftovers, /* hasMigrated= */ true);
            case HoldReason.LacksMemory(var it) ->
                    (it.vms().contains(resource.id())
                                    ? "no other node can take it: "
                                    : "another VM would have to move, too: ")
                            + it.describe("on " + it.host());
            case HoldReason.NoFitHost(var defect) -> "no other node can take it: " + defect;
            case HoldReason.AwaitsJob(var job) ->
                    "it migrates when %s has ended (if that is stuck, run on %s: %s)"
                            .formatted(job.describe(), node, job.abortCommand());
            case HoldReason.AwaitsStorage(var outage) -> outage.describe();
            case HoldReason.LastCopy(var replication, _) -> replication.describe();
            case HoldReason.UsedByGuest(var guest) ->
                    guest.describe(node.name()) + ", and needs it";
            case HoldReason.GivesWay(var work) -> work.describe() + " comes before its migration";
            case HoldReason.Plain.DRAIN_STAY -> node + " is drained, and on-drain is stay";
            case HoldReason.Plain.CANCELLED -> "its migration was cancelled";
            case HoldReason.Plain.CHANGE_IN_DOUBT ->
                    "its host has not found it with its changed parameters";
            case HoldReason.Plain.DEADLOCK ->
                    "it and others would wait for one another indefinitely";
            case HoldReason.Plain.BLOCKED_MOVE -> "its move would wait for what can't happen";
            case HoldReason.Plain.RETRY -> "migrating it has just failed, and will be retried";
            case HoldReason.Plain.AWAITS_OTHER_MIGRATION ->
                    "no other node can take it before an unfinished migration has ended";
        };
    }

    /// Whether a promoted resource also keeps its role.
    public boolean keepsRole() {
        return !(reason instanceof HoldReason.LastCopy it) || it.keepsRole();
    }
}
