package io.systole.scheduler.placement;

import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.migrationhistory.RequiredNode;
import java.util.Optional;
import java.util.SortedMap;

/// Why a resource is held.
public sealed interface HoldReason {
    /// Otherwise this resource, the held one or another, would be interrupted without consent.
    record Spares(Primitive interrupted) implements HoldReason {}

    /// It must run together with one that is held.
    ///
    /// @param bond the id of the constraint, group or bundle that says so
    record Accompanies(Primitive other, String bond) implements HoldReason {}

    record NeededBy(Primitive user, Node node, boolean isUncertain, boolean migrates)
            implements HoldReason {}

    /// It leaves before the instance that it uses is stopped.
    record Evades(Primitive instance, Node node) implements HoldReason {}

    record MakesRoom(Primitive other, Node node) implements HoldReason {}

    record TakesRoom(Primitive other) implements HoldReason {}

    record AwaitsTarget(Node from, Node target) implements HoldReason {}

    /// @param node the one that lacks least
    record LacksRoom(Node node, SortedMap<String, Integer> missing) implements HoldReason {}

    record Migration(RequiredNode.Because state) implements HoldReason {}

    enum Plain implements HoldReason {
        DRAIN_STAY,
        DEADLOCK,
        WAITS_IN_VAIN,
        RETRY,
        ROOM_TAKEN
    }

    /// The resource with which the causes go on, where the reason names one.
    default Optional<Primitive> sake() {
        return switch (this) {
            case Spares it -> Optional.of(it.interrupted());
            case Accompanies it -> Optional.of(it.other());
            case NeededBy it -> Optional.of(it.user());
            case Evades it -> Optional.of(it.instance());
            case MakesRoom it -> Optional.of(it.other());
            case TakesRoom _, AwaitsTarget _, LacksRoom _, Migration _, Plain _ -> Optional.empty();
        };
    }
}
