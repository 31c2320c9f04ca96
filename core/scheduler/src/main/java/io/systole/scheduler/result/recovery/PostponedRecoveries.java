package io.systole.scheduler.result.recovery;

import io.systole.model.Task;
import io.systole.scheduler.actions.plan.ActionPlan;
import io.systole.scheduler.actions.plan.MoveKind;
import io.systole.scheduler.actions.plan.PlannedAction;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.migrationhistory.MigrationState;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.need.Need;
import io.systole.scheduler.placement.need.Needs;
import io.systole.scheduler.result.outage.ImpactAnalysis;
import io.systole.scheduler.result.replanning.RunningResources;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds the stops and demotions that must wait for a later transition, because a dependant can't stop or leave now. If web
/// depends on db, then db's stop waits in these cases:
///
/// - web's migration is unfinished, and db would be stopped on the target. A failed db can't be held, so its recovery is left to
///   the next transition, in which web can leave or stop first.
/// - web's migration is unfinished, and db would restart on any node, because db's definition has changed or db is active twice.
/// - The cluster manages web but can't stop it now: web's location is in doubt, or a dependant of web is blocked.
/// - web is an unmanaged VM, and db is healthy storage beneath it, which would restart because a lower layer has failed. web may still
///   write although its monitor fails. During `systole shutdown` no monitor is repeated, so storage that seems to have failed stays, too.
public final class PostponedRecoveries {
    private PostponedRecoveries() {}

    /// Returns the stops and demotions.
    public static Set<PlannedAction> of(ImpactAnalysis analysis) {
        Situation situation = analysis.situation();
        ActionPlan plan = analysis.plan();
        Needs needs = analysis.needs();
        var running = new RunningResources(situation, analysis.constraints().all());
        // A resource restarts if it is redefined, or is active twice without a failure or a
        // migration that explains it.
        Predicate<Primitive> restarts =
                it ->
                        analysis.isRedefined(it)
                                || (situation.of(it).active().size() > 1
                                        && !situation.of(it).failed()
                                        && situation.of(it).halfDone().isEmpty());
        var postponed = new LinkedHashSet<PlannedAction>();
        // The first two cases. An unfinished migration is found by its stop on the source.
        for (PlannedAction sourceStop : plan.chosen())
            if (sourceStop.is(Task.STOP)
                    && sourceStop.resource().orElse(null) instanceof Primitive dependant) {
                Node target = targetOfUnfinished(dependant, plan, situation).orElse(null);
                if (target == null) continue;
                for (PlannedAction candidate : plan.chosen())
                    if (disturbsArrival(candidate, dependant, target, needs, restarts))
                        postponed.add(candidate);
            }
        // The third case. A dependency that lacks quorum or its ticket must stop anyway.
        unstoppable(plan, situation)
                .forEach((dependant, nodes) -> {
                    for (PlannedAction candidate : plan.chosen())
                        if (takesDownDependency(candidate, dependant, needs)
                                && candidate.isOn(nodes::contains)
                                && !candidate.isOf(running::mustStop)) postponed.add(candidate);
                });
        for (Primitive vm : situation.primitives())
            if (vm.isVm() && !situation.of(vm).managed() && situation.of(vm).isActive())
                for (PlannedAction candidate : plan.chosen())
                    if (takesDownDependency(candidate, vm, needs)
                            && takesStorageInUse(candidate, vm, running)) postponed.add(candidate);
        return postponed;
    }

    private static boolean takesStorageInUse(
            PlannedAction action, Primitive vm, RunningResources running) {
        var situation = running.situation();
        return action.primitive()
                        .filter(it -> it.agent().isStorage())
                        .filter(it ->
                                !situation.of(it).failed() || situation.options().isShutDown())
                        .filter(it -> !running.mustStop(it))
                        .isPresent()
                && action.node()
                        .filter(situation.of(vm).active()::contains)
                        .filter(it ->
                                situation.of(it).isClean() && !situation.of(it).shuttingDown())
                        .isPresent();
    }

    /// Returns the node to which the VM has migrated, if the plan only finishes that: with `migrate_from`, or by stopping
    /// what is left on the source.
    private static Optional<Node> targetOfUnfinished(
            Primitive vm, ActionPlan plan, Situation situation) {
        if (plan.moveOf(vm) instanceof MoveKind.Live move && move.resumed())
            return Optional.of(move.to());
        return situation.of(vm).migration() instanceof MigrationState.Arrived arrived
                        && !plan.stops(vm, arrived.host())
                ? Optional.of(arrived.host())
                : Optional.empty();
    }

    /// Whether the action shows that `dependant` can't stop now: it is an impossible stop, or a probe while the location is
    /// in doubt. Only a managed, unblocked dependant counts, on a node that is online (`isClean`).
    private static boolean showsThatDependantCannotStop(
            PlannedAction action, Primitive dependant, ActionPlan plan, Situation situation) {
        var activity = situation.of(dependant);
        boolean cannotStop =
                action.is(Task.STOP)
                        ? action.isRequired() && !plan.isRunnable(action)
                        : action.isProbe() && activity.isLocationUncertain();
        return cannotStop
                && activity.managed()
                && !activity.blocked()
                && action.isOn(node -> situation.of(node).isClean());
    }

    /// Returns the managed resources that can't stop now, with the nodes on which they may run.
    private static Map<Primitive, Set<Node>> unstoppable(ActionPlan plan, Situation situation) {
        var found = new LinkedHashMap<Primitive, Set<Node>>();
        for (PlannedAction evidence : plan.actions())
            if (evidence.resource().orElse(null) instanceof Primitive it
                    && showsThatDependantCannotStop(evidence, it, plan, situation))
                found.computeIfAbsent(it, _ -> new HashSet<>()).add(evidence.node().orElseThrow());
        // A VM in doubt may wait for a report, or for its next probes.
        for (Resource resource : situation.inventory().all()) {
            var activity = situation.of(resource);
            if (resource instanceof Primitive it
                    && activity.isLocationUncertain()
                    && !activity.migration().isOutOfSight()
                    && activity.managed()
                    && !activity.blocked()) found.putIfAbsent(it, new HashSet<>());
        }
        found.forEach((resource, nodes) ->
                situation.of(resource).migration().possibleNodes().stream()
                        .filter(it -> situation.of(it).isClean())
                        .forEach(nodes::add));
        return found;
    }

    /// Whether the action stops or demotes a resource that `dependant` needs by an ordering. A demotion counts only if the
    /// dependant needs the promoted role. What the dependant needs only while it is promoted itself does not count.
    private static boolean takesDownDependency(
            PlannedAction action, Primitive dependant, Needs needs) {
        return takesDown(action)
                && needs.of(dependant).stream()
                        .filter(need -> need.kind() == Need.Kind.ORDERING && !need.whenPromoted())
                        .filter(need -> need.promoted() || action.is(Task.STOP))
                        .anyMatch(need -> action.resource().filter(need::includes).isPresent());
    }

    /// Whether the action is a real stop or demotion. A stop that `cleansUp` only removes a migration's leftover.
    private static boolean takesDown(PlannedAction action) {
        return action.takesDown() && !action.isPseudo() && !action.cleansUp();
    }

    /// Returns the resource, and the members before it in its group, with which it restarts.
    private static Stream<Primitive> withEarlierMembers(Primitive resource) {
        return resource.parent().orElse(null) instanceof Group group
                ? group.members().stream().limit(group.members().indexOf(resource) + 1L)
                : Stream.of(resource);
    }

    /// Whether the action takes down something that the arriving dependant needs: on its target `node`, or anywhere for a
    /// restart.
    private static boolean disturbsArrival(
            PlannedAction action,
            Primitive dependant,
            Node node,
            Needs needs,
            Predicate<Primitive> restarts) {
        return takesDown(action)
                && (action.isOn(node)
                        || action.primitive().stream()
                                .flatMap(PostponedRecoveries::withEarlierMembers)
                                .anyMatch(restarts))
                && needs.of(dependant).stream()
                        .anyMatch(need -> action.resource().filter(need::includes).isPresent());
    }
}
