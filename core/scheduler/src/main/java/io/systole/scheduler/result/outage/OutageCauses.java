package io.systole.scheduler.result.outage;

import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.scheduler.actions.plan.ActionPlan;
import io.systole.scheduler.actions.plan.PlannedAction;
import io.systole.scheduler.actions.plan.PlannedInput;
import io.systole.scheduler.facts.constraint.ConstraintIndex;
import io.systole.scheduler.facts.constraint.Ordering;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import io.systole.scheduler.placement.need.ServingInstances;
import io.systole.scheduler.result.outage.Interruption.Cause;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Traces the interruption or blocking of a resource through its dependencies, to the resource where the cause lies. The result
/// is a chain such as web, db, storage. [Consent] and the explanations both follow its links.
///
/// A cause is *forced* if it is a failure or a loss, and *requested* if an operator has asked for it. A hold may prevent
/// any other cause. [DirectCauses] finds the cause that lies in a resource itself; this class finds the way to that
/// resource.
final class OutageCauses {
    private final Situation situation;
    private final Assignment assignment;
    private final ActionPlan plan;
    private final PlanEffects effects;
    private final ConstraintIndex index;
    private final DirectCauses directCauses;
    private final ServingInstances serving;
    private final Map<Primitive, Cause> traced = new HashMap<>();

    OutageCauses(PlanEffects effects, ConstraintIndex index, DirectCauses directCauses) {
        this.situation = effects.situation;
        this.assignment = effects.assignment;
        this.plan = effects.plan;
        this.effects = effects;
        this.index = index;
        this.directCauses = directCauses;
        this.serving = new ServingInstances(situation, assignment);
    }

    /// Returns the cause of the interruption, with the chain of resources that leads to it.
    Cause of(Primitive interrupted) {
        return traced.computeIfAbsent(interrupted, this::trace);
    }

    /// Returns the resources that may be responsible for this resource's outcome. First comes the next link in the chain of its
    /// interruption, then the resources named in the reasons of its actions.
    ///
    /// @param widely whether to add the resource's dependencies, and the owners of impossible actions that the resource waits for
    Stream<Primitive> possibleCauses(Primitive resource, boolean widely) {
        var found = new ArrayList<Primitive>();
        Cause cause = traced.get(resource);
        if (cause != null && !cause.isOwn()) found.add(cause.chain().get(1));
        found.addAll(namedInActionReasons(resource));
        if (widely) {
            var seen = new HashSet<PlannedAction>();
            roleActions(resource)
                    .flatMap(step -> ownersOfImpossibleInputs(step, resource, seen))
                    .forEach(found::add);
            found.addAll(index.dependencies(resource));
        }
        return found.stream().distinct();
    }

    /// Finds the cause of an interruption. A failure or a request is preferred to a cause that a hold could prevent. It is
    /// sought along the reasons of the actions, then among the direct dependencies, then along the colocations. Only if
    /// there is none does a preventable cause count.
    private Cause trace(Primitive resource) {
        var found = follow(resource, new ArrayList<>(), new HashSet<>());
        var cause =
                found.filter(it -> !mayBePrevented(it))
                        .or(() -> inevitableCause(resource))
                        .or(() -> stoppedWithPrimary(List.of(resource), new HashSet<>()))
                        .or(() -> found)
                        .orElseGet(() ->
                                new Cause(directCauses.fallback(resource), List.of(resource)));
        boolean isFailureOfAnother = !cause.isOwn() && cause.kind().isForced();
        return isFailureOfAnother ? reviseIfUnused(resource, cause) : cause;
    }

    /// Returns the cause, a failure of another resource, if `resource` really uses the next link of the chain. Otherwise
    /// the failure does not justify the interruption, and the result is a cause without consent: `RUNS_WITHOUT` (it has
    /// been running without the dependency) if the resource keeps its node, otherwise `TARGET_UNSERVED` (the dependency
    /// can't come up where the resource should go).
    private Cause reviseIfUnused(Primitive resource, Cause cause) {
        Primitive next = cause.chain().get(1);
        boolean isUsed =
                cause.kind() == InterruptionCause.DEPENDENCY_DOWN
                        ? hasBeenUsed(resource, cause)
                        : !isServedByAnother(resource, next)
                                && !keepsAllItHas(resource, next)
                                && !staysUntouched(next);
        if (isUsed) return cause;
        boolean stays = assignment.node(resource).equals(situation.currentNode(resource));
        return new Cause(
                stays ? InterruptionCause.RUNS_WITHOUT : InterruptionCause.TARGET_UNSERVED,
                cause.chain());
    }

    /// Whether a healthy link of a chain keeps running where it is, as when something blocks its restart.
    private boolean staysUntouched(Primitive link) {
        return link.isUnique()
                && isHealthy(link)
                && effects.interruption(link).isEmpty()
                && !effects.has(link, Task.STOP)
                && assignment.isOn(link, it -> situation.isActiveOn(link, it));
    }

    private static boolean mayBePrevented(Cause cause) {
        return !cause.kind().isForced() && !cause.kind().isRequested();
    }

    /// Returns the cause of a dependency whose interruption can't be prevented. If there is one, holding other dependencies is
    /// useless. Members of a set of which enough others stay up are not considered.
    private Optional<Cause> inevitableCause(Primitive resource) {
        for (Primitive first : index.dependencies(resource)) {
            if ((first.top() instanceof Clone && !isFailedBeneath(resource, first))
                    || effects.interruption(first).isEmpty()
                    || isOneOfEnough(resource, first)) continue;
            var cause =
                    directCauses.of(first).map(kind -> new Cause(kind, List.of(resource, first)));
            if (cause.filter(found -> !mayBePrevented(found)).isPresent()) return cause;
            for (Primitive earlier : earlierMembers(first))
                if (earlier != resource
                        && effects.interruption(earlier).isPresent()
                        && directCauses.of(earlier).equals(Optional.of(InterruptionCause.FAILED)))
                    return Optional.of(
                            new Cause(InterruptionCause.FAILED, List.of(resource, first, earlier)));
        }
        return Optional.empty();
    }

    private static List<Primitive> earlierMembers(Primitive member) {
        return member.top() instanceof Group group && group.isOrdered()
                ? group.members().subList(0, group.members().indexOf(member))
                : List.of();
    }

    /// Whether the clone instance has failed on the node of a resource that can't migrate away from it.
    private boolean isFailedBeneath(Primitive resource, Primitive instance) {
        return !resource.isMigratable()
                && situation.of(instance).failed()
                && situation.shareNode(instance, resource);
    }

    /// Returns a cause if the last resource of the chain has no node because it must run with a resource that is stopped on
    /// request.
    private Optional<Cause> stoppedWithPrimary(List<Primitive> chain, Set<Primitive> seen) {
        Primitive last = chain.getLast();
        if (assignment.node(last).isPresent() || !seen.add(last)) return Optional.empty();
        var requested =
                directCauses
                        .of(last)
                        .filter(it ->
                                it == InterruptionCause.DISABLED
                                        || it == InterruptionCause.TICKET_LOST);
        if (requested.isPresent()) return Optional.of(new Cause(requested.get(), chain));
        var here = situation.of(last).active();
        return index.primaries(last).stream()
                .filter(it -> it.score().isInfinity() && it.dependentRole() != Role.PROMOTED)
                .flatMap(it -> it.primary().primitives().stream())
                .filter(it -> !Collections.disjoint(situation.of(it).active(), here))
                .map(it -> Stream.concat(chain.stream(), Stream.of(it)).toList())
                .flatMap(longer -> stoppedWithPrimary(longer, seen).stream())
                .findFirst();
    }

    /// Whether the resource has been using the next link of the chain, a dependency that can't start, on its current node. One that
    /// keeps running all the same, as an unmanaged one does, is not lost.
    ///
    /// Only a resource that can migrate, such as a VM, is believed to run without a dependency that is down. Of a clone,
    /// the instance on the resource's node counts; if the resource moves away, only a failed instance there does.
    private boolean hasBeenUsed(Primitive resource, Cause cause) {
        Primitive next = cause.chain().get(1);
        var here = situation.currentNode(resource);
        if (next.isUnique() && isHealthy(next) && !isDown(next)) return false;
        if (here.isEmpty() || !(next.top() instanceof Clone clone))
            return situation.of(next).isActive() || !resource.isMigratable();
        boolean stays = assignment.node(resource).equals(here);
        if (stays && !resource.isMigratable()) return true;
        return clone.primitives().stream()
                .map(situation::of)
                .anyMatch(it -> it.active().contains(here.get()) && (stays || it.failed()));
    }

    /// Whether another instance of the same clone serves the resource. If instances run on the resource's node, one of those must
    /// keep running, or be healthy and able to stay. Otherwise a healthy instance on another node must keep running.
    private boolean isServedByAnother(Primitive resource, Primitive instance) {
        if (!(instance.top() instanceof Clone)) return false;
        var dependencies = index.dependencies(resource);
        var instances =
                ServingInstances.interchangeableWith(instance).stream()
                        .filter(it -> it == instance || dependencies.contains(it))
                        .toList();
        var used = serving.among(instances, situation.of(resource).active());
        boolean isUsed = used.instances().contains(instance);
        for (Primitive other : used.instances()) {
            if (other == instance) continue;
            boolean lasts = effects.interruption(other).isEmpty();
            boolean mayStay = !isUsed && isHealthy(other) && directCauses.of(other).isEmpty();
            if (used.isLocal() ? lasts || mayStay : lasts && isHealthy(other)) return true;
        }
        return false;
    }

    /// Whether the resource needs only some members of a set or instances of a clone, and enough others stay up. That must hold
    /// for every mandatory ordering between the two. A colocation with a clone asks for the instance on the resource's node.
    private boolean isOneOfEnough(Primitive resource, Primitive member) {
        List<String> orderingIds = index.between(member, resource);
        if (member.top() instanceof Clone
                && (orderingIds.isEmpty() || !index.colocations(resource, member).isEmpty()))
            return false;
        long withEnoughMembers =
                index.all().orderings().stream()
                        .filter(it ->
                                it instanceof Ordering.AtLeast some
                                        && orderingIds.contains(some.constraintId())
                                        && hasEnough(some))
                        .count();
        return withEnoughMembers == orderingIds.size();
    }

    /// Whether the set has its minimum of members that are healthy and not interrupted.
    private boolean hasEnough(Ordering.AtLeast ordering) {
        return ordering.firsts().stream()
                        .filter(it ->
                                it.comesUp()
                                        && it.resource().primitives().stream()
                                                .allMatch(part -> isHealthy(part) && !isDown(part)))
                        .count()
                >= ordering.minimum();
    }

    /// Whether the resource is only colocated with the partner, without an ordering, and loses nothing by its failure: it has
    /// been running without the partner, or is a VM beside a partner that is blocked and so stays as it is.
    private boolean keepsAllItHas(Primitive resource, Primitive partner) {
        boolean isInOrderedGroup =
                resource.parent().orElse(null) instanceof Group group
                        && group.isOrdered()
                        && group.includes(partner);
        return !isInOrderedGroup
                && index.between(partner, resource).isEmpty()
                && !index.colocations(resource, partner).isEmpty()
                && ((resource.isMigratable() && situation.of(partner).blocked())
                        || !situation.shareNode(partner, resource));
    }

    private boolean isHealthy(Primitive resource) {
        var activity = situation.of(resource);
        return activity.isActive() && !activity.failed() && !activity.blocked();
    }

    /// Searches depth first for the resource where the cause lies. It follows the resources named in the reasons of the
    /// actions and, if the resource can't start, its dependencies that are down.
    ///
    /// @param chain the path from the interrupted resource so far; extended by this method
    private Optional<Cause> follow(Primitive resource, List<Primitive> chain, Set<Primitive> seen) {
        if (!seen.add(resource)) return Optional.empty();
        chain.add(resource);
        var itself = directCauses.of(resource).map(kind -> new Cause(kind, chain));
        // `couldLeave`: the node is evacuated, and the resource has a target. The loss of the host
        // is then the cause only if no other resource has prevented the live migration.
        boolean couldLeave = directCauses.couldLeave(resource);
        if (itself.isPresent() && !couldLeave) return itself;
        var next = new ArrayList<>(namedInActionReasons(resource));
        if (!couldLeave && cantStart(resource))
            for (Primitive first : index.dependencies(resource))
                if (isDown(first)
                        && !isServedByAnother(resource, first)
                        && !isOneOfEnough(resource, first)) next.add(first);
        // An instance that could stay is the cause rather than one whose node shuts down.
        next.sort(Comparator.comparing(it -> !it.isUnique() && situation.isOnLeavingNode(it)));
        for (Primitive culprit : next) {
            if (isOnlyDownElsewhere(culprit, resource, next)) continue;
            // A probe on a node beyond `clone-max` leaves such an instance. Its absence stops
            // nothing.
            if (culprit.isRemoved() && !situation.of(culprit).isActive()) continue;
            var found = follow(culprit, chain, seen);
            if (found.isPresent()) return found;
        }
        if (couldLeave) return directCauses.of(resource).map(kind -> new Cause(kind, chain));
        // No other resource has a cause. So a dependency (any link after the first) is the cause
        // itself if it is down, boots now, or gives its promoted role to another instance.
        if (chain.size() > 1 && isDown(resource))
            return Optional.of(new Cause(directCauses.fallback(resource), chain));
        if (chain.size() > 1 && !situation.of(resource).isActive() && !plan.probes(resource))
            return Optional.of(new Cause(InterruptionCause.DEPENDENCY_STARTS, chain));
        if (chain.size() > 1
                && effects.has(resource, Task.DEMOTE)
                && !effects.has(resource, Task.PROMOTE))
            return Optional.of(new Cause(InterruptionCause.RELOCATED, chain));
        chain.removeLast();
        return Optional.empty();
    }

    /// Whether the instance is on another node, while the clone goes down on the resource's own node, too. The cause then lies
    /// with the instance that the resource uses. For example, the shutdown of another node is no consent to its stop.
    private boolean isOnlyDownElsewhere(
            Primitive instance, Primitive resource, List<Primitive> suspects) {
        var here = situation.of(resource).active();
        return instance.top() instanceof Clone clone
                && Collections.disjoint(situation.of(instance).active(), here)
                && suspects.stream()
                        .anyMatch(it ->
                                clone.includes(it)
                                        && isDown(it)
                                        && !Collections.disjoint(situation.of(it).active(), here));
    }

    /// Whether the plan interrupts the resource, or the resource is stopped and can't start.
    private boolean isDown(Primitive resource) {
        return effects.interruption(resource).isPresent()
                || (!situation.of(resource).isActive() && cantStart(resource));
    }

    private boolean cantStart(Primitive resource) {
        return roleActions(resource).noneMatch(it -> it.is(Task.START) && plan.isRunnable(it));
    }

    // ---- From actions to primitives.

    /// Returns the primitives that the plan names as the reason for the resource's stop, start, demotion or promotion.
    private List<Primitive> namedInActionReasons(Primitive resource) {
        var seen = new HashSet<PlannedAction>();
        var culprits = roleActions(resource).flatMap(step -> plan.culprit(step).stream());
        return culprits.flatMap(it -> primitivesBehind(it, seen)).toList();
    }

    /// Returns the primitives that an action stands for: its own or, for a pseudo-action, those behind its reason,
    /// followed by the parts of its collective or the primitives behind its inputs.
    private Stream<Primitive> primitivesBehind(PlannedAction action, Set<PlannedAction> seen) {
        if (!seen.add(action)) return Stream.empty();
        if (action.primitive().isPresent()) return action.primitive().stream();
        return Stream.concat(
                plan.culprit(action).stream().flatMap(it -> primitivesBehind(it, seen)),
                action.resource()
                        .map(this::partsInterruptedFirst)
                        .orElseGet(() -> inputs(action).flatMap(it -> primitivesBehind(it, seen))));
    }

    /// Follows the unrunnable actions that `action` waits for, and returns the first primitives other than `asking` on
    /// each path.
    private Stream<Primitive> ownersOfImpossibleInputs(
            PlannedAction action, Primitive asking, Set<PlannedAction> seen) {
        if (plan.isRunnable(action) || !seen.add(action)) return Stream.empty();
        if (action.isOf(it -> it != asking)) return action.primitive().stream();
        var whole = action.resource().filter(it -> !asking.lineage().contains(it)).stream();
        return Stream.concat(
                inputs(action).flatMap(it -> ownersOfImpossibleInputs(it, asking, seen)),
                whole.flatMap(this::partsInterruptedFirst));
    }

    private Stream<PlannedAction> roleActions(Primitive resource) {
        var tasks = List.of(Task.STOP, Task.START, Task.DEMOTE, Task.PROMOTE);
        return plan.of(resource).stream().filter(it -> tasks.stream().anyMatch(it::is));
    }

    /// Returns the collective's primitives, the interrupted ones first.
    private Stream<Primitive> partsInterruptedFirst(Resource collective) {
        return collective.primitives().stream()
                .sorted(Comparator.comparing(it -> effects.interruption(it).isEmpty()));
    }

    private Stream<PlannedAction> inputs(PlannedAction action) {
        return plan.inputs(action).stream()
                .filter(it -> !it.isDisabled())
                .map(PlannedInput::action);
    }
}
