package io.systole.scheduler.order.ordering;

import io.systole.model.Task;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.actions.plan.OrderFlags;
import io.systole.scheduler.actions.plan.PlanDraft;
import io.systole.scheduler.actions.plan.Relation;
import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import java.util.List;
import java.util.Optional;

/// Applies the [OrderFlag]s of one relation to its two actions, in a fixed sequence, and passes their effects down to group
/// members and clone instances. [RequirementPropagation] calls it for each relation.
///
/// `first` is the relation's earlier action, and `then` the later one. This class selects the pairs of actions that a flag
/// concerns, and [OrderFlagEffects] has its effect on one pair. The rules and their sequence are Pacemaker's.
///
/// A *relation* is an order between two existing actions. `PULLS_` flags carry "required" or "not live" from one action to
/// the other, `GATE` flags carry "can't run", and `SHOWS_` flags only put an action into the graph. Two clones are
/// *interleaved* if each instance depends only on the other clone's instance on the same node.
final class OrderFlagRules {
    /// Which of the two actions has changed.
    record Change(boolean first, boolean then) {
        Change or(Change other) {
            return new Change(first || other.first, then || other.then);
        }
    }

    /// Flags with an effect of their own, in the order in which they are applied.
    private static final OrderFlag[] APPLICATION_ORDER = {
        OrderFlag.PULLS_THEN,
        OrderFlag.RESTART_PAIR,
        OrderFlag.PULLS_FIRST,
        OrderFlag.PULLS_PROMOTED,
        OrderFlag.GATE_COUNT,
        OrderFlag.REMOTE_PROBE_GATE,
        OrderFlag.GATE,
        OrderFlag.MIGRATION_CHAIN,
        OrderFlag.FALLBACK_REAL,
        OrderFlag.PLAIN,
        OrderFlag.SERIAL,
        OrderFlag.ONE_WAY,
        OrderFlag.SHOWS_THEN,
        OrderFlag.SHOWS_FIRST
    };

    /// Flags for which a clone's `first` action is judged only by its instances on the node of `then`.
    private static final OrderFlags PER_NODE =
            OrderFlags.of(
                    OrderFlag.PULLS_THEN,
                    OrderFlag.PULLS_THEN_ON_NODE,
                    OrderFlag.GATE,
                    OrderFlag.GATE_COUNT,
                    OrderFlag.REMOTE_PROBE_GATE,
                    OrderFlag.SHOWS_THEN);

    private final Situation situation;
    private final Assignment assignment;
    private final EffectiveAction.Calculator calculator;

    /// Applies all relations of an action again, after something has changed.
    private final RequirementPropagation propagation;

    private final InterleavedOrders interleaving;
    private final OrderFlagEffects rules;

    OrderFlagRules(
            PlanDraft draft,
            Situation situation,
            Assignment assignment,
            RequirementPropagation propagation) {
        this.situation = situation;
        this.assignment = assignment;
        this.calculator = new EffectiveAction.Calculator(draft, assignment);
        this.propagation = propagation;
        this.interleaving = new InterleavedOrders(draft, situation, assignment);
        this.rules = new OrderFlagEffects(situation, assignment);
    }

    /// Applies all flags of the relation, and returns which of its actions have changed.
    ///
    /// @param nodeOfFirst the node of `first`; for the start of a group, the node of its members. Likewise `nodeOfThen`
    Change apply(
            Relation relation,
            Action first,
            Action then,
            Optional<Node> nodeOfFirst,
            Optional<Node> nodeOfThen) {
        return new Application(relation, first, then, nodeOfFirst, nodeOfThen).run();
    }

    /// The state while one relation is applied.
    private final class Application {
        private final Relation relation;
        private final Action first;
        private final Action then;

        /// The properties that `first` counts as having. For a group, clone or bundle they are derived from its children.
        private final EffectiveAction seenFirst;

        /// The properties that `then` counts as having.
        private final EffectiveAction seenThen;

        /// If present, only the members and instances of `then` on this node are affected.
        private Optional<Node> node;

        private boolean firstChanged;
        private boolean thenChanged;

        Application(
                Relation relation,
                Action first,
                Action then,
                Optional<Node> nodeOfFirst,
                Optional<Node> nodeOfThen) {
            this.relation = relation;
            this.first = first;
            this.then = then;
            this.node = then.node();
            boolean perNode = relation.flags().hasAny(PER_NODE);
            this.seenFirst =
                    perNode ? calculator.seenFrom(nodeOfThen, first) : calculator.of(first);
            this.seenThen =
                    relation.has(OrderFlag.SHOWS_FIRST)
                            ? calculator.seenFrom(nodeOfFirst, then)
                            : calculator.of(then);
        }

        Change run() {
            // This flag is PULLS_THEN, limited to the members and instances on the node of `first`.
            if (relation.has(OrderFlag.PULLS_THEN_ON_NODE)) {
                relation.replace(OrderFlag.PULLS_THEN_ON_NODE, OrderFlag.PULLS_THEN);
                node = first.node();
            }
            for (OrderFlag flag : APPLICATION_ORDER) if (relation.has(flag)) applyFlag(flag);
            blockThenIfStopIsBlocked();
            return new Change(firstChanged, thenChanged);
        }

        private void applyFlag(OrderFlag flag) {
            switch (flag) {
                // These flags change no action, but interleaved instances need their own relations.
                case PLAIN, SERIAL -> {
                    if (InterleavedOrders.applies(first, then)) applyDownwards(flag);
                }
                case GATE_COUNT -> countRunnableFirst();
                case REMOTE_PROBE_GATE -> applyRemoteProbeGate();
                case SHOWS_THEN -> {
                    if (first.isRunnable() && seenFirst.required()) then.show();
                }
                case SHOWS_FIRST -> {
                    if (seenThen.required()) first.show();
                }
                default -> {
                    if (then.resource().isPresent()) applyDownwards(flag);
                    else recordChange(trackChanges(first, then, () -> applyToClusterAction(flag)));
                }
            }
        }

        /// Applies a flag to `then` and to its children. `PULLS_FIRST` reaches the children only if `first` is an action of
        /// a clone or bundle itself, not of an instance.
        private void applyDownwards(OrderFlag flag) {
            boolean onlyItself =
                    flag == OrderFlag.PULLS_FIRST && !InterleavedOrders.isOfCloneOrBundle(first);
            recordChange(
                    onlyItself
                            ? applyToPair(flag, first, then, seenFirst)
                            : applyToResource(flag, first, then, node, seenFirst));
        }

        private void recordChange(Change change) {
            firstChanged |= change.first();
            thenChanged |= change.then();
        }

        /// Applies [OrderFlag#GATE_COUNT]: `then` becomes runnable as soon as enough of its earlier actions are.
        private void countRunnableFirst() {
            if (then.resource().isPresent() || !seenFirst.runnable()) return;
            then.setRunnableFirsts(then.runnableFirsts() + 1);
            if (then.runnableFirsts() >= then.minimumRunnable() && !then.isRunnable()) {
                then.setRunnable(true);
                thenChanged = true;
            }
        }

        /// Applies [OrderFlag#REMOTE_PROBE_GATE], where `first` is the start of a bundle's container and `then` the probe
        /// of its connection. The probe needs a running container. So a start that can't run blocks the probe only if the
        /// container is not running already.
        private void applyRemoteProbeGate() {
            boolean active =
                    first.resource().map(situation::of).map(a -> a.isActive()).orElse(false);
            if (!seenFirst.runnable() && active) relation.disable();
            else if (then.resource().isPresent()) applyDownwards(OrderFlag.GATE);
        }

        /// Applies a flag if `then` has no resource, such as a fencing. Most flags have no effect then.
        private void applyToClusterAction(OrderFlag flag) {
            switch (flag) {
                case PULLS_THEN -> {
                    if (seenFirst.required()) then.require();
                }
                case GATE -> {
                    if (!seenFirst.runnable()) then.setRunnable(false);
                }
                case PULLS_FIRST -> rules.apply(flag, first, then, seenFirst);
                default -> {}
            }
        }

        /// Makes `then` unrunnable if it needs `first`, and `first` is the stop of a blocked, unmanaged resource, which
        /// can't happen.
        private void blockThenIfStopIsBlocked() {
            boolean needsStop =
                    relation.has(OrderFlag.PULLS_THEN)
                            || relation.has(OrderFlag.PULLS_FIRST)
                            || relation.has(OrderFlag.LEAVES_FIRST)
                            || relation.has(OrderFlag.RESTART_PAIR);
            // LEAVES_FIRST forbids only a real stop: the resource of `then` may still migrate live.
            if (relation.has(OrderFlag.LEAVES_FIRST) && then.isMigratable()) return;
            if (!needsStop
                    || !first.is(Task.STOP)
                    || first.isRunnable()
                    || first.resource().isEmpty()) return;
            Resource resource = first.resource().get();
            if (assignment.isManaged(resource) || !assignment.isBlocked(resource)) return;
            // A resource in doubt is blocked only until it is found, so its own actions stay
            // runnable.
            boolean isInDoubt = situation.of(resource).isLocationUncertain();
            if (isInDoubt && then.isOfSameResourceAs(first)) return;
            recordChange(trackChanges(first, then, () -> then.setRunnable(false)));
        }

        /// Applies a flag to `to`, and to the actions of the same task of its members or instances. Here and below, `from`
        /// and `to` are an earlier and a later action: `first` and `then`, or actions of their children.
        ///
        /// @param where if present, only the primitives' actions on this node are affected
        /// @param seen the properties that `from` counts as having
        private Change applyToResource(
                OrderFlag flag,
                Action from,
                Action to,
                Optional<Node> where,
                EffectiveAction seen) {
            return switch (to.resource().orElseThrow()) {
                case Primitive _ -> applyToPair(flag, from, to, seen);
                case Group group -> {
                    var change = applyToPair(flag, from, to, seen);
                    for (Resource member : group.children()) {
                        var own = calculator.find(member, to.task(), where);
                        if (own.isPresent())
                            change = change.or(applyToResource(flag, from, own.get(), where, seen));
                    }
                    yield change;
                }
                case Clone clone ->
                        applyToInstances(flag, from, to, assignment.instances(clone), where, seen);
                case Bundle bundle ->
                        applyToInstances(
                                flag,
                                from,
                                to,
                                EffectiveAction.instancesOf(bundle, to.task()),
                                where,
                                seen);
            };
        }

        /// Applies a flag to these two actions only, not to those of their children.
        private Change applyToPair(OrderFlag flag, Action from, Action to, EffectiveAction seen) {
            return trackChanges(from, to, () -> rules.apply(flag, from, to, seen));
        }

        /// Runs `change`, and returns which of the two actions it has changed. If `to` has changed and belongs to a
        /// member of a collective, it is updated at once, because the collective's state is derived from its members.
        private Change trackChanges(Action from, Action to, Runnable change) {
            var fromBefore = RequirementPropagation.Stored.of(from);
            var toBefore = RequirementPropagation.Stored.of(to);
            change.run();
            boolean toChanged = toBefore.differsFrom(to);
            boolean fromChanged = fromBefore.differsFrom(from);
            if (toChanged && to.resource().flatMap(Resource::parent).isPresent())
                propagation.update(to);
            return new Change(fromChanged, toChanged);
        }

        /// Applies a flag to the action of an instance, and immediately updates the actions that follow.
        private Change applyToInstance(
                OrderFlag flag,
                Action from,
                Action own,
                Optional<Node> where,
                EffectiveAction seen) {
            var change = applyToResource(flag, from, own, where, seen);
            if (change.then()) propagation.updateAfter(own);
            return change;
        }

        /// Applies a flag to the action of a clone or bundle, and to those of its instances that can run.
        private Change applyToInstances(
                OrderFlag flag,
                Action from,
                Action to,
                List<Resource> instances,
                Optional<Node> where,
                EffectiveAction seen) {
            if (InterleavedOrders.applies(from, to)) return applyInterleaved(flag, from, to);
            var change = applyToPair(flag, from, to, seen);
            for (Resource instance : instances) {
                var own = calculator.find(instance, to.task(), where);
                if (own.isPresent() && calculator.of(own.get()).runnable()) {
                    change = change.or(applyToInstance(flag, from, own.get(), where, seen));
                }
            }
            return change;
        }

        /// Relates the instances of two interleaved clones node by node, and applies the flag to each such pair. Both
        /// actions count as changed if a relation was added, or an instance without a partner was kept from running.
        private Change applyInterleaved(OrderFlag flag, Action from, Action to) {
            boolean related =
                    interleaving.relate(
                            from,
                            to,
                            flag,
                            (earlier, later) -> {
                                var change =
                                        applyToInstance(
                                                flag,
                                                earlier,
                                                later,
                                                later.node(),
                                                calculator.seenFrom(later.node(), earlier));
                                if (change.first()) {
                                    propagation.updateAfter(earlier);
                                    propagation.update(earlier);
                                }
                            });
            return new Change(related, related);
        }
    }
}
