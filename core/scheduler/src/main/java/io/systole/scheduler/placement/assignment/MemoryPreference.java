package io.systole.scheduler.placement.assignment;

import io.systole.scheduler.facts.constraint.Inseparables;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.MeasuredMemory;
import io.systole.scheduler.placement.decision.FixedPlacement;
import io.systole.scheduler.placement.decision.Hold;
import io.systole.scheduler.placement.decision.HoldReason;
import io.systole.scheduler.placement.decision.Holds;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Steers arriving VMs to hosts on which they fit by their [MeasuredMemory]. It only chooses among the nodes that a resource may
/// use, so it keeps nothing down. Memory that a VM frees in the same transition does not count: its migration may fail.
final class MemoryPreference {
    private final AssignmentContext context;
    private final MeasuredMemory memory;
    private final Map<Node, Long> free;

    private final Set<Primitive> counted = new HashSet<>();

    MemoryPreference(AssignmentContext context, Holds holds) {
        this.context = context;
        this.memory = context.situation.memory();
        this.free = memory.free();
        if (memory.counts())
            for (FixedPlacement it : holds.all())
                if (!followsLater(it)) take(List.of(it.resource()), it.node());
    }

    /// A VM that stays only for this plan, to give way to a recovery or to avoid an interruption, will still need memory beside its partner.
    private static boolean followsLater(FixedPlacement fixed) {
        return fixed instanceof Hold hold
                && (hold.reason() instanceof HoldReason.GivesWay
                        || hold.reason() instanceof HoldReason.Spares);
    }

    /// Returns `best`, or a better node for the resource and those that must run with it.
    ///
    /// @param choices   supplies the nodes that the resource may use, the best first
    /// @param bestAmong returns the best node that passes a test
    Node choose(
            Primitive leader,
            Node best,
            Supplier<List<Node>> choices,
            Function<Predicate<Node>, Optional<Node>> bestAmong) {
        List<Node> present = context.situation.of(leader).active();
        if (!memory.counts() || present.contains(best) || counted.contains(leader)) return best;
        List<Primitive> vms =
                Inseparables.of(leader, context.constraints).stream()
                        .filter(it -> !counted.contains(it) && memory.size(it) > 0)
                        .filter(context.builder::isManaged)
                        .toList();
        if (vms.isEmpty()) return best;
        List<Node> hosts = choices.get();
        boolean canStay = present.stream().anyMatch(hosts::contains);
        Node chosen = best;
        if (!fits(vms, best) && !(canStay && vms.stream().anyMatch(memory::mayOverfill)))
            chosen =
                    bestAmong
                            .apply(it -> hosts.contains(it) && fits(vms, it))
                            .or(() ->
                                    hosts.stream()
                                            .max(Comparator.comparingLong(it -> left(vms, it))))
                            .orElse(best);
        take(vms, chosen);
        return chosen;
    }

    boolean fits(List<Primitive> vms, Node host) {
        return !memory.counts() || left(vms, host) >= 0 || memory.need(vms, host) == 0;
    }

    /// A host without a report is not checked.
    private long left(List<Primitive> vms, Node host) {
        return free.getOrDefault(host, Long.MAX_VALUE) - memory.need(vms, host);
    }

    private void take(List<Primitive> vms, Node host) {
        counted.addAll(vms);
        free.computeIfPresent(host, (_, left) -> left - memory.need(vms, host));
    }
}
