package io.systole.scheduler.result.outage;

import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.scheduler.actions.plan.MoveKind;
import io.systole.scheduler.facts.constraint.Colocation;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.NodeCondition;
import io.systole.scheduler.placement.capacity.CapacityLedger;
import io.systole.scheduler.placement.decision.Assignment;
import io.systole.scheduler.placement.decision.Hold;
import io.systole.scheduler.placement.decision.HoldReason;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Counts how often a candidate plan breaks each of several rules, for [PlanCost]. Fixed placements bypass scores and capacity,
/// so a plan that has them may break any of these rules.
///
/// @param breaches   violations that plan verification finds
/// @param stranded   resources that don't leave a node which shuts down
/// @param undrained  resources that don't leave a drained node
/// @param overfilled nodes with more than their capacity
/// @param misplaced  resources that are placed against a mandatory colocation, or go to a host that can't run them
/// @param conflicts  starts and migrations that reach a node before other resources have made way ([ArrivalConflicts])
/// @param stuck      actions that could never begin
public record PlanFaults(
        int breaches,
        long stranded,
        long undrained,
        long overfilled,
        long misplaced,
        int conflicts,
        int stuck) {
    static final PlanFaults NONE = new PlanFaults(0, 0, 0, 0, 0, 0, 0);

    /// @param analysis the analysis of the actions that can begin
    public static PlanFaults of(ImpactAnalysis analysis, int breaches, int stuck) {
        return new PlanFaults(
                breaches,
                countStaying(analysis, NodeCondition::shuttingDown),
                countStaying(analysis, NodeCondition::isDrained),
                overfilled(analysis),
                misplaced(analysis) + unfitArrivals(analysis) + bannedArrivals(analysis),
                analysis.arrivalConflicts().size(),
                stuck);
    }

    /// Whether this has more faults of any kind than the other.
    ///
    /// @param mayDelayDrain if true, `undrained` does not count
    boolean exceed(PlanFaults other, boolean mayDelayDrain) {
        return breaches > other.breaches
                || stranded > other.stranded
                || (undrained > other.undrained && !mayDelayDrain)
                || overfilled > other.overfilled
                || misplaced > other.misplaced
                || conflicts > other.conflicts
                || stuck > other.stuck;
    }

    /// Returns these faults without `stranded`, for a comparison in which a shutdown may be delayed.
    PlanFaults withoutStranded() {
        return new PlanFaults(
                breaches, /* stranded= */ 0, undrained, overfilled, misplaced, conflicts, stuck);
    }

    /// Counts the resources that run on the selected nodes, and that the plan does not stop there.
    private static long countStaying(ImpactAnalysis analysis, Predicate<NodeCondition> nodeFilter) {
        var situation = analysis.situation();
        long count = 0;
        for (Node node : situation.nodes()) {
            if (!nodeFilter.test(situation.of(node))) continue;
            for (Primitive resource : situation.runningOn(node))
                if (!analysis.plans(resource, it -> it.is(Task.STOP) && it.isOn(node))) count++;
        }
        return count;
    }

    /// Counts the nodes whose capacity is exceeded, unless they only keep what they have. The default placement strategy ignores capacity.
    private static long overfilled(ImpactAnalysis analysis) {
        if (!analysis.situation().countsCapacity()) return 0;
        return analysis.situation().nodes().stream()
                .filter(it -> CapacityLedger.free(it, analysis.ledger().afterPlan(it)).isExceeded())
                .filter(it -> gainsLoad(it, analysis))
                .count();
    }

    private static boolean gainsLoad(Node node, ImpactAnalysis analysis) {
        return analysis.ledger().afterPlan(node).stream()
                .filter(it -> !it.utilization().isEmpty() && analysis.assignment().isManaged(it))
                .map(analysis.situation()::of)
                .anyMatch(it -> it.failed() || !it.active().contains(node));
    }

    /// Counts the placements that break a mandatory colocation: without the partner for INFINITY, or beside it for
    /// −INFINITY.
    private static long misplaced(ImpactAnalysis analysis) {
        var assignment = analysis.assignment();
        return analysis.situation().inventory().all().stream()
                .flatMap(it -> analysis.constraints().all().thisWith(it).stream())
                .filter(it -> it.score().isMandatory() && !isRepairPostponed(it, analysis))
                .flatMap(rule ->
                        nodes(rule.dependent(), rule.dependentRole(), assignment)
                                .filter(node ->
                                        hasPartner(node, rule, assignment)
                                                != rule.score().isInfinity()))
                .count();
    }

    /// Whether the dependent VM runs without its partner already, and its migration only waits for urgent work, for memory, or for the
    /// backoff of its partner's node.
    private static boolean isRepairPostponed(Colocation rule, ImpactAnalysis analysis) {
        if (!rule.score().isInfinity() || !(rule.dependent() instanceof Primitive vm)) return false;
        var assignment = analysis.assignment();
        var activity = analysis.situation().of(vm);
        Hold hold = assignment.holds().holdOf(vm).orElse(null);
        boolean givesWay = hold != null && hold.reason() instanceof HoldReason.GivesWay;
        boolean lacksMemory =
                Stream.concat(Stream.of(vm), rule.primary().primitives().stream())
                        .flatMap(it -> assignment.holds().holdOf(it).stream())
                        .anyMatch(it -> it.reason() instanceof HoldReason.LacksMemory);
        boolean awaitsBackoff =
                !activity.failed()
                        && activity.migrations().avoided().stream()
                                .anyMatch(it -> hasPartner(it.target(), rule, assignment));
        Node home = assignment.node(vm).filter(activity.active()::contains).orElse(null);
        return (givesWay || lacksMemory || awaitsBackoff)
                && home != null
                && rule.primary().primitives().stream()
                        .map(analysis.situation()::of)
                        .filter(it ->
                                rule.primaryRole() != Role.PROMOTED || it.role() == Role.PROMOTED)
                        .noneMatch(it -> it.active().contains(home));
    }

    /// Counts the resources that a fixed placement starts on a node, or migrates to it, although a later round has banned it.
    private static long bannedArrivals(ImpactAnalysis analysis) {
        return analysis.assignment().holds().bans().stream()
                .filter(ban ->
                        analysis.chosen(ban.resource()).stream()
                                .anyMatch(it -> it.is(Task.START) && it.isOn(ban.node())))
                .count();
    }

    private static long unfitArrivals(ImpactAnalysis analysis) {
        return analysis.situation().primitives().stream()
                .filter(vm ->
                        analysis.plan().moveOf(vm) instanceof MoveKind.Live move
                                && analysis.situation().of(vm).unfit().exclude(move.to()))
                .count();
    }

    /// Whether the primary is placed on the node, or on one with the same value of the colocation's node attribute.
    private static boolean hasPartner(Node node, Colocation rule, Assignment assignment) {
        return nodes(rule.primary(), rule.primaryRole(), assignment)
                .anyMatch(it ->
                        it.attribute(rule.attribute()).equals(node.attribute(rule.attribute())));
    }

    private static Stream<Node> nodes(Resource resource, Role role, Assignment assignment) {
        return resource.primitives().stream()
                .filter(it -> hasRole(it, role, assignment))
                .flatMap(it -> assignment.node(it).stream());
    }

    private static boolean hasRole(Primitive resource, Role role, Assignment assignment) {
        return (role != Role.PROMOTED && role != Role.UNPROMOTED)
                || assignment.nextRole(resource) == role;
    }
}
