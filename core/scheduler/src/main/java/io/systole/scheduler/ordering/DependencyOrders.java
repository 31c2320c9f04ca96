package io.systole.scheduler.ordering;

import io.systole.model.Task;
import io.systole.scheduler.constraint.Ordering;
import io.systole.scheduler.constraint.Ordering.Event;
import io.systole.scheduler.constraint.Ordering.Force;
import io.systole.scheduler.inventory.Bundle;
import io.systole.scheduler.inventory.Clone;
import io.systole.scheduler.inventory.Group;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.inventory.Resource;
import io.systole.scheduler.placement.Assignment;
import io.systole.scheduler.placement.InstanceHandover;
import io.systole.scheduler.plan.ActionOrder;
import io.systole.scheduler.plan.OrderFlag;
import io.systole.scheduler.plan.OrderFlags;
import io.systole.scheduler.plan.PlanDraft;
import io.systole.scheduler.situation.Situation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Orderings under `continuity`: a running resource depends only on the instances it uses.
///
/// Until it has left its node, it uses the instance there. Before it arrives on its target, it needs the instance
/// there. Instances on other nodes don't matter. Without an instance on its node, or if a minimum is enough, it depends
/// on the instances that stay up; if too few do, on the whole first resource, as under `pacemaker`. Members of a group
/// are treated separately.
///
/// A resource that doesn't run yet waits for the whole first resource, because nothing is interrupted by that. For
/// bundles see [ReplicaOrders].
final class DependencyOrders {
    /// What a dependant uses after the transition.
    private enum ServedBy {
        /// Nothing, because it will not run.
        NOTHING,
        /// The instances on its node.
        SAME_NODE,
        /// Instances on other nodes, which stay up.
        OTHER_NODES,
        /// The whole first resource, because too few instances stay up.
        ALL
    }

    private final PlanDraft draft;
    private final Situation situation;
    private final Assignment assignment;
    private final ServingInstances serving;
    private final InstanceHandover handover;
    private final KeptDuringMove keptDuringMove;
    private final RollingRestart rollingRestart;
    private final ReplicaOrders replicas;
    private final Map<String, List<Ordering.AtLeast>> minima = new HashMap<>();

    DependencyOrders(
            PlanDraft draft,
            Situation situation,
            Assignment assignment,
            KeptDuringMove keptDuringMove) {
        this.keptDuringMove = keptDuringMove;
        this.draft = draft;
        this.situation = situation;
        this.assignment = assignment;
        this.serving = new ServingInstances(situation, assignment);
        this.handover = new InstanceHandover(situation, assignment);
        this.replicas = new ReplicaOrders(situation, assignment);
        this.rollingRestart = new RollingRestart(draft, situation, assignment, serving, handover);
    }

    void add(List<Ordering> orderings) {
        for (Ordering ordering : orderings) {
            if (ordering instanceof Ordering.AtLeast atLeast)
                minima.computeIfAbsent(atLeast.constraintId(), _ -> new ArrayList<>()).add(atLeast);
        }
        for (Ordering ordering : orderings) {
            switch (ordering) {
                case Ordering.Pair pair -> add(pair);
                case Ordering.AtLeast atLeast -> add(atLeast);
            }
        }
    }

    private void add(Ordering.Pair pair) {
        Event first = pair.first();
        Event then = pair.then();
        var remaining = keptDuringMove.flags(pair);
        if (remaining.isPresent()) {
            order(first, then, remaining.get());
        } else if (isBundled(first.resource()) || isBundled(then.resource())) {
            addForBundle(pair);
        } else if (pair.force() == Force.LEAVE_BEFORE_COME) {
            for (Event leaving : parts(first))
                for (Event coming : parts(then))
                    order(leaving, coming, ConstraintOrders.flags(pair.force(), first.task()));
        } else if (comesUp(first) && comesUp(then)) {
            for (Event dependant : dependants(then)) orderArrival(pair, first, dependant);
        } else if (goesDown(first) && goesDown(then) && pair.force() != Force.MANDATORY) {
            for (Event dependant : dependants(first)) orderDeparture(pair, dependant, then);
        } else {
            order(first, then, ConstraintOrders.flags(pair.force(), first.task()));
        }
    }

    /// An order after a cloned group, or after a bundle with notifications, would wait only for its beginning.
    private void awaitEnd(Event first, Event then) {
        if (first.resource() instanceof Primitive || !comesUp(first) || !comesUp(then)) return;
        var end = first.task().equals(Task.START) ? Task.RUNNING : Task.PROMOTED;
        order(new Event(first.resource(), end), then, OrderFlag.PLAIN, OrderFlag.YIELDS);
    }

    private void addForBundle(Ordering.Pair pair) {
        Event first = pair.first();
        Event then = pair.then();
        OrderFlags flags = ConstraintOrders.flags(pair.force(), first.task());
        if (first.resource() instanceof Bundle && first.resource().options().notifies())
            awaitEnd(first, then);
        if (comesUp(first) && comesUp(then) && !isBundled(then.resource())) {
            for (Event dependant : dependants(then)) {
                var reliedOn = replicas.reliedOn(first, dependant);
                if (reliedOn.isEmpty()) order(first, dependant, flags);
                for (Event event : reliedOn) order(event, dependant, flags);
            }
        } else if (goesDown(first) && goesDown(then) && !isBundled(first.resource())) {
            for (Event dependant : dependants(first)) {
                var reliedOn = replicas.reliedOn(then, dependant);
                if (reliedOn.isEmpty()) {
                    order(dependant, then, flags);
                    continue;
                }
                for (Event event : reliedOn) order(dependant, event, flags);
                for (Primitive part : replicas.leftBy(then, dependant))
                    order(
                            dependant,
                            new Event(part, Task.STOP),
                            OrderFlag.PLAIN,
                            OrderFlag.LEAVES_FIRST);
            }
        } else {
            order(first, then, flags);
        }
    }

    /// Orders the start or arrival of the dependant after the instances it will use.
    private void orderArrival(Ordering.Pair pair, Event supplier, Event dependant) {
        OrderFlags flags = withYield(ConstraintOrders.flags(pair.force(), supplier.task()), pair);
        if (!(dependant.resource() instanceof Primitive runs) || !isRunning(runs)) {
            order(supplier, dependant, flags);
            awaitIncompleteInstance(supplier, dependant);
            // A group that is being stopped can count as started.
            if (supplier.resource() instanceof Group group && flags.has(OrderFlag.GATE))
                for (Primitive member : group.members())
                    if (assignment.node(member).isEmpty())
                        order(new Event(member, supplier.task()), dependant, flags);
            return;
        }
        switch (servedBy(supplier, runs)) {
            case NOTHING -> {}
            case OTHER_NODES -> awaitLeavingInstances(supplier, runs);
            case ALL -> order(supplier, dependant, flags);
            case SAME_NODE -> {
                Node to = assignment.node(runs).orElseThrow();
                for (Primitive server : serving.then(supplier.resource(), supplier.task(), to)) {
                    boolean dispensable = isDispensable(supplier, server, runs, to);
                    order(
                            new Event(server, supplier.task()),
                            dependant,
                            dispensable ? OrderFlags.of(OrderFlag.PLAIN, OrderFlag.YIELDS) : flags);
                    // It may go on without, but not start without, should something else restart
                    // it.
                    if (dispensable
                            && flags.has(OrderFlag.GATE)
                            && !(supplier.resource() instanceof Clone)
                            && situation.of(runs).active().equals(List.of(to)))
                        order(new Event(server, supplier.task()), dependant, OrderFlag.ONE_WAY);
                    if (arrivesFromElsewhere(supplier, server, runs))
                        order(
                                new Event(server, Task.MIGRATE_FROM),
                                new Event(runs, Task.MIGRATE_TO),
                                OrderFlag.PLAIN);
                }
            }
        }
    }

    /// The start of a clone does not wait for an instance of which only some members can start.
    private void awaitIncompleteInstance(Event supplier, Event dependant) {
        if (!(supplier.resource() instanceof Clone clone)) return;
        var node = assignment.location(dependant.resource());
        for (Resource instance : clone.children()) {
            if (node.isEmpty()
                    || !(instance instanceof Group group)
                    || group.members().stream().allMatch(it -> assignment.node(it).isPresent()))
                continue;
            for (Primitive member : group.members())
                if (assignment.node(member).equals(node))
                    order(
                            new Event(member, supplier.task()),
                            dependant,
                            OrderFlag.PLAIN,
                            OrderFlag.YIELDS);
        }
    }

    /// It must not begin to use an instance on its target that is about to go.
    private void awaitLeavingInstances(Event supplier, Primitive runs) {
        Node to = assignment.node(runs).orElseThrow();
        if (isOn(runs, to)) return;
        for (Primitive server : serving.now(supplier.resource(), supplier.task(), List.of(to)))
            for (Task arrival : List.of(Task.MIGRATE_TO, Task.START))
                order(
                        new Event(server, supplier.task().inverse().orElseThrow()),
                        new Event(runs, arrival),
                        OrderFlag.PLAIN,
                        OrderFlag.YIELDS);
    }

    /// A VM that runs without the first resource keeps running if that stays down, and is not restarted when it comes
    /// up. Nor is a resource restarted because an instance starts on its node, or is blocked there, while other instances
    /// stay up.
    private boolean isDispensable(Event supplier, Primitive server, Primitive runs, Node to) {
        if (!canGoOn(runs)) return false;
        boolean ofClone = supplier.resource() instanceof Clone;
        if (ofClone && !isOn(runs, to)) return false;
        if (runs.isMigratable() && !serving.isUp(server, supplier.task())) return true;
        // An unmanaged resource goes on, whatever becomes of its own dependencies.
        if (!situation.of(server).managed()
                && serving.isUp(server, supplier.task())
                && canGoOn(server)) return true;
        return ofClone
                && (!isOn(server, to) || situation.of(server).blocked())
                && serving.staysUp(supplier.resource(), supplier.task());
    }

    private boolean canGoOn(Primitive runs) {
        var activity = situation.of(runs);
        return !activity.failed()
                && activity.active().stream()
                        .map(assignment::of)
                        .anyMatch(it -> it.isClean() || it.isBeingEvacuated());
    }

    /// An instance that moves to the dependant's target from a node other than the dependant's.
    private boolean arrivesFromElsewhere(Event supplier, Primitive server, Primitive runs) {
        return supplier.resource() instanceof Clone
                && isUpElsewhere(server, runs)
                && !isOn(runs, assignment.node(server).orElseThrow());
    }

    private boolean isUpElsewhere(Primitive server, Primitive runs) {
        return situation.of(server).isActive()
                && Collections.disjoint(situation.of(server).active(), situation.of(runs).active());
    }

    private boolean isOn(Primitive runs, Node node) {
        return situation.of(runs).active().contains(node);
    }

    /// Orders the stop or departure of the dependant before the stops of the instances it uses. If it needs one of them
    /// on arrival, too, and that can't run on both nodes, the dependant can't move live.
    private void orderDeparture(Ordering.Pair pair, Event dependant, Event supplier) {
        OrderFlags flags = ConstraintOrders.flags(pair.force(), dependant.task());
        if (!(dependant.resource() instanceof Primitive runs) || !isRunning(runs)) {
            order(dependant, supplier, flags);
            return;
        }
        var minimum = mirroredMinimum(pair);
        if (minimum != null && keptDuringMove.isKept(minimum, runs)) return;
        if (supplier.task().equals(Task.DEMOTE)) precedeRecoveries(dependant, supplier.resource());
        ServedBy servedBy = minimum == null ? servedBy(supplier, runs) : servedBy(minimum, runs);
        var leaving =
                serving.now(supplier.resource(), supplier.task(), situation.of(runs).active());
        if (servedBy == ServedBy.ALL || (servedBy == ServedBy.NOTHING && leaving.isEmpty())) {
            order(dependant, supplier, flags);
            return;
        }
        var arriving =
                servedBy == ServedBy.NOTHING
                        ? Set.<Primitive>of()
                        : serving.then(
                                supplier.resource(),
                                supplier.task(),
                                assignment.node(runs).orElseThrow());
        var bothEnds =
                flags.has(OrderFlag.PULLS_FIRST) ? flags.with(OrderFlag.LEAVES_FIRST) : flags;
        boolean startsAfterOthers = startsAfterOthers(supplier, arriving);
        for (Primitive server : leaving) {
            // A failed instance can't be held, so what stays on top of it restarts, and then uses
            // another.
            boolean restarts =
                    servedBy == ServedBy.OTHER_NODES
                            && minimum == null
                            && pair.force() == Force.MANDATORY_INVERSE
                            && situation.of(server).failed()
                            && isOn(runs, assignment.node(runs).orElseThrow());
            if (restarts)
                order(
                        new Event(server, supplier.task()),
                        new Event(runs, dependant.task().inverse().orElseThrow()),
                        OrderFlag.PLAIN,
                        OrderFlag.PULLS_THEN);
            boolean servesOnTarget =
                    startsAfterOthers
                            || (arriving.contains(server) && !handover.startsBeforeStop(server));
            if (servesOnTarget && servedBy == ServedBy.OTHER_NODES) continue;
            if (!servesOnTarget && supplier.resource() instanceof Clone)
                order(
                        new Event(runs, Task.MIGRATE_FROM),
                        new Event(server, Task.MIGRATE_TO),
                        OrderFlag.PLAIN);
            order(
                    dependant,
                    new Event(server, supplier.task()),
                    servesOnTarget
                            ? bothEnds
                            : withYield(
                                    OrderFlags.of(OrderFlag.PLAIN, OrderFlag.LEAVES_FIRST), pair));
        }
    }

    /// An instance whose probe has failed may be promoted, although no demotion is planned for it.
    private void precedeRecoveries(Event dependant, Resource supplier) {
        for (Primitive server :
                serving.now(supplier, Task.STOP, situation.of(dependant.resource()).active()))
            if (situation.of(server).failed() && !serving.isUp(server, Task.DEMOTE))
                order(dependant, new Event(server, Task.STOP), OrderFlag.PLAIN, OrderFlag.YIELDS);
    }

    /// An optional order is dropped where it can't be kept.
    private static OrderFlags withYield(OrderFlags flags, Ordering.Pair pair) {
        return pair.force() == Force.OPTIONAL ? flags.with(OrderFlag.YIELDS) : flags;
    }

    /// Whether an instance on the target can start only after others have stopped.
    private boolean startsAfterOthers(Event supplier, Set<Primitive> arriving) {
        if (!(supplier.resource() instanceof Clone clone) || handover.needsNoSequence(clone))
            return false;
        for (Primitive server : arriving) if (!serving.isUp(server, supplier.task())) return true;
        return false;
    }

    private Ordering.@org.jspecify.annotations.Nullable AtLeast mirroredMinimum(
            Ordering.Pair inverse) {
        for (Ordering.AtLeast atLeast : minima.getOrDefault(inverse.constraintId(), List.of())) {
            boolean mirrors =
                    names(atLeast.thens(), inverse.first().resource())
                            && names(atLeast.firsts(), inverse.then().resource());
            if (mirrors) return atLeast;
        }
        return null;
    }

    private static boolean names(List<Event> events, Resource resource) {
        for (Event event : events) {
            Resource named = event.resource();
            if (named == resource || resource.isAncestorOf(named)) return true;
        }
        return false;
    }

    /// If enough instances stay up, a running dependant waits only for an instance that starts on its target. If the
    /// order is optional, a missing minimum doesn't stop it.
    private void add(Ordering.AtLeast ordering) {
        var waiting = new ArrayList<Event>();
        var kept = new ArrayList<Event>();
        boolean needsRollingRestart = false;
        for (Event then : ordering.thens()) {
            for (Event dependant : dependants(then)) {
                boolean relies =
                        dependant.resource() instanceof Primitive runs
                                && isRunning(runs)
                                && (ordering.force() != Force.MANDATORY
                                        || servedBy(ordering, runs) != ServedBy.ALL);
                if (relies) awaitInstanceOnTarget(ordering, dependant);
                else if (keptDuringMove.isKept(ordering, dependant.resource())) kept.add(dependant);
                else waiting.add(dependant);
                needsRollingRestart |= relies && !enoughStayUp(ordering);
            }
        }
        if (needsRollingRestart) rollingRestart.add(ordering);
        if (!waiting.isEmpty())
            ConstraintOrders.addGate(
                    draft,
                    ordering,
                    ordering.firsts().stream().map(this::weakestPart).toList(),
                    waiting);
        for (Event dependant : waiting)
            for (Event first : ordering.firsts()) awaitEnd(first, dependant);
        for (Event dependant : kept)
            for (Event first : ordering.firsts()) order(first, dependant, OrderFlag.PLAIN);
    }

    /// A group can count as started although a member has no node.
    private Event weakestPart(Event first) {
        if (!(first.resource() instanceof Group) || !comesUp(first)) return first;
        return parts(first).stream()
                .filter(it -> assignment.location(it.resource()).isEmpty())
                .findFirst()
                .orElse(first);
    }

    private void awaitInstanceOnTarget(Ordering.AtLeast ordering, Event dependant) {
        Primitive runs = (Primitive) dependant.resource();
        var to = assignment.node(runs);
        if (to.isEmpty() || isOn(runs, to.get())) return;
        for (Event first : ordering.firsts()) {
            if (!(first.resource().parent().orElse(null) instanceof Clone)) continue;
            first.resource()
                    .forEachPrimitive(server -> {
                        boolean comes =
                                assignment.node(server).equals(to)
                                        && !serving.isUp(server, first.task());
                        if (comes)
                            order(new Event(server, first.task()), dependant, OrderFlag.PLAIN);
                    });
        }
    }

    private ServedBy servedBy(Event supplier, Primitive runs) {
        var to = assignment.node(runs);
        if (to.isEmpty()) return ServedBy.NOTHING;
        var beside = serving.then(supplier.resource(), supplier.task(), to.get());
        boolean lacksMember =
                supplier.resource() instanceof Clone clone
                        && clone.children().stream()
                                .anyMatch(it -> beside.size() < it.children().size());
        if (!beside.isEmpty() && !lacksMember) return ServedBy.SAME_NODE;
        if (!serving.staysUp(supplier.resource(), supplier.task())) return ServedBy.ALL;
        return beside.isEmpty() ? ServedBy.OTHER_NODES : ServedBy.SAME_NODE;
    }

    private ServedBy servedBy(Ordering.AtLeast ordering, Primitive runs) {
        if (assignment.node(runs).isEmpty()) return ServedBy.NOTHING;
        return enoughStayUp(ordering) || rollingRestart.meetsMinimum(ordering)
                ? ServedBy.OTHER_NODES
                : ServedBy.ALL;
    }

    private boolean enoughStayUp(Ordering.AtLeast ordering) {
        int stayingUp = 0;
        for (Event first : ordering.firsts())
            if (serving.staysUp(first.resource(), first.task())) stayingUp++;
        return stayingUp >= ordering.minimum();
    }

    /// The parts of a dependant, separately if any of them runs.
    private List<Event> dependants(Event event) {
        return situation.of(event.resource()).isActive() ? parts(event) : List.of(event);
    }

    private static List<Event> parts(Event event) {
        var parts = new ArrayList<Event>();
        event.resource().forEachPrimitive(part -> parts.add(new Event(part, event.task())));
        return parts;
    }

    private boolean isRunning(Primitive primitive) {
        return situation.of(primitive).isActive();
    }

    private void order(Event first, Event then, OrderFlag flag, OrderFlag... more) {
        order(first, then, OrderFlags.of(flag, more));
    }

    private void order(Event first, Event then, OrderFlags flags) {
        draft.order(
                ActionOrder.side(first.resource(), first.task()),
                ActionOrder.side(then.resource(), then.task()),
                flags);
    }

    private static boolean comesUp(Event event) {
        return event.task().equals(Task.START) || event.task().equals(Task.PROMOTE);
    }

    private static boolean goesDown(Event event) {
        return event.task().equals(Task.STOP) || event.task().equals(Task.DEMOTE);
    }

    private static boolean isBundled(Resource resource) {
        return resource.topIncludingBundle() instanceof Bundle;
    }
}
