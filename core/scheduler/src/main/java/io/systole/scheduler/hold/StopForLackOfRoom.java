package io.systole.scheduler.hold;

import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.outage.Interruption;
import io.systole.scheduler.outage.Justification;
import io.systole.scheduler.placement.Hold;
import io.systole.scheduler.placement.Hold.Strength;
import io.systole.scheduler.placement.HoldReason;
import io.systole.scheduler.placement.Utilization;
import java.util.Comparator;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// Prevents that a VM is stopped because no node has room for it. It stays, and the reason names the node that lacks least.
record StopForLackOfRoom(PlanReview review, AvailableNodes nodes) implements HoldRule {
    @Override
    public Optional<Prevention> prevent(Interruption interruption) {
        Primitive resource = interruption.resource();
        Node from = interruption.from();
        boolean applies =
                ((interruption.justification() == Justification.UNASKED
                                        && interruption.hasNoPlace())
                                || isDisplaced(interruption))
                        && review.running().canBeHeld(resource);
        if (!applies) return Optional.empty();
        return reason(resource, from)
                .map(it -> Prevention.by(new Hold(resource, from, Strength.KEEP_NODE, it)));
    }

    /// A service does not give its room to what has no higher priority, and starts or could stay where it is. For a VM it may move,
    /// but not stay down.
    private boolean isDisplaced(Interruption interruption) {
        var situation = review.situation();
        Node node = interruption.from();
        if (situation.of(node).isDrained()
                || !(interruption.hasNoPlace() || interruption.isRelocation())) return false;
        int priority = interruption.resource().top().priority();
        var arriving =
                situation.inventory().topLevel().stream()
                        .flatMap(it -> it.primitives().stream())
                        .filter(it -> review.assignment().node(it).filter(node::equals).isPresent())
                        .filter(it -> !situation.of(it).active().contains(node))
                        .toList();
        return !arriving.isEmpty()
                && arriving.stream()
                        .allMatch(it ->
                                (!situation.of(it).isActive()
                                                || (interruption.hasNoPlace() && couldStay(it)))
                                        && it.top().priority() <= priority
                                        && (interruption.hasNoPlace() || !it.isVm()));
    }

    private boolean couldStay(Primitive resource) {
        var running = review.running();
        if (!running.canBeHeld(resource) || running.settlesMigration(resource)) return false;
        Node home = running.node(resource);
        return review.assignment().of(home).isUsable()
                && !review.assignment().scores(resource).of(home).isNegative();
    }

    private Optional<? extends HoldReason> reason(Primitive resource, Node from) {
        if (!review.situation().of(from).isDrained())
            return nodes.lacksOnlyRoom(resource, from)
                    ? Optional.of(HoldReason.Plain.ROOM_TAKEN)
                    : Optional.empty();
        return review.situation().inventory().nodes().stream()
                .filter(node -> nodes.lacksOnlyRoom(resource, node))
                .map(node -> new HoldReason.LacksRoom(node, missing(resource, node)))
                .filter(it -> !it.missing().isEmpty())
                .min(Comparator.comparingLong(StopForLackOfRoom::total));
    }

    private static long total(HoldReason.LacksRoom lack) {
        return lack.missing().values().stream().mapToLong(Integer::longValue).sum();
    }

    private SortedMap<String, Integer> missing(Primitive resource, Node node) {
        Utilization need = ArrivalConflicts.need(resource);
        Utilization room = nodes.room(node);
        var missing = new TreeMap<String, Integer>();
        for (String kind : need.byName().keySet())
            if (need.of(kind) > room.of(kind)) missing.put(kind, need.of(kind) - room.of(kind));
        return missing;
    }
}
