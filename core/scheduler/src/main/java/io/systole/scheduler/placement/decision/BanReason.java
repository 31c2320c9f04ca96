package io.systole.scheduler.placement.decision;

import io.systole.cib.status.OutdatedDisk;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.storage.Replication;
import io.systole.scheduler.facts.storage.StorageOutage;
import java.util.Optional;

/// The reason for a [Holds.Ban], which keeps a resource off a node in this transition.
public sealed interface BanReason {
    /// The resource must not run with `held`, which is held on the node.
    record Excluded(Primitive held) implements BanReason {}

    /// `held` is held on another node, and must run with the resource.
    record NeededElsewhere(Primitive held) implements BanReason {}

    /// The resource must run with a cloned group, but `member` of that group does not run on the node.
    record MemberMissing(Primitive member) implements BanReason {}

    /// The resource must leave its host before that host is fenced, but `needed` starts on the node only after the fencing.
    record StartsAfterFencing(Primitive needed) implements BanReason {}

    /// The resource needs its storage or a clone instance on the node, where that is down or awaits its recovery.
    record InstanceNotReady(Primitive instance) implements BanReason {}

    /// The host has reported that it can't run the VM.
    ///
    /// @param defect what the host has reported, as a clause
    record Unfit(String defect) implements BanReason {}

    /// A start would lose what the guest has written to another image.
    record DiskOutdated(OutdatedDisk disk) implements BanReason {}

    /// The node's copy of the VM's storage is disconnected or behind.
    record StaleCopy(Replication replication) implements BanReason {}

    /// A start would hang.
    record AwaitsStorage(StorageOutage outage) implements BanReason {}

    /// The resource is stopped so that its host can shut down.
    record Shutdown() implements BanReason {}

    /// A migration to the node has failed, and another target has waited longer for its turn.
    record TriedLast() implements BanReason {}

    /// An alternative plan with a lower cost gives the resource's place on the node to another resource.
    record Displaced(DirectedMove.Spares purpose) implements BanReason {}

    /// Returns the other resource whose hold, if it has one, explains the ban.
    default Optional<Primitive> relatedResource() {
        return switch (this) {
            case Excluded it -> Optional.of(it.held());
            case NeededElsewhere it -> Optional.of(it.held());
            case MemberMissing it -> Optional.of(it.member());
            case StartsAfterFencing it -> Optional.of(it.needed());
            case InstanceNotReady it -> Optional.of(it.instance());
            case Unfit _,
                    DiskOutdated _,
                    StaleCopy _,
                    AwaitsStorage _,
                    Shutdown _,
                    Displaced _,
                    TriedLast _ ->
                    Optional.empty();
        };
    }

    default String describe() {
        String other = relatedResource().map(Primitive::plainName).orElse("");
        return switch (this) {
            case Excluded _ -> "it must not run with " + other + ", which is held there";
            case NeededElsewhere _ -> other + " needs it, and is held on another node";
            case MemberMissing _ -> "it needs " + other + ", which can't run there";
            case StartsAfterFencing _ ->
                    "it needs " + other + ", which starts there only after the fencing";
            case InstanceNotReady _ -> "it needs " + other + ", which is not ready there";
            case Unfit it -> it.defect();
            case DiskOutdated it -> it.disk().describe();
            case StaleCopy it -> it.replication().describe();
            case AwaitsStorage it -> it.outage().describe();
            case TriedLast _ -> "migrating it there has failed, and another node is tried first";
            case Displaced it -> it.purpose().describe();
            case Shutdown _ -> "no other node is ready for it, and a shutdown can't wait";
        };
    }
}
