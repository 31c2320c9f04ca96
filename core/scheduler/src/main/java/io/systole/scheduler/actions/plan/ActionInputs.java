package io.systole.scheduler.actions.plan;

import io.systole.model.Behavior;
import io.systole.model.Policy;
import io.systole.model.Task;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Resource;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Decides which of an action's [Relation]s become its inputs in the transition graph, that is, which earlier actions it really
/// has to wait for. As in [OrderFlag], `first` is the earlier action of a relation and `then` the later one. A relation is
/// *taken* once it has become an input, and *disabled* if it has no effect any more.
///
/// @param notBlocking a relation that has only these flags is ignored if its first action can't run
/// @param isUnrecoverable whether a resource has failed and is unmanaged
public record ActionInputs(OrderFlags notBlocking, Predicate<Resource> isUnrecoverable) {
    /// Returns the rules for a policy. In Pacemaker, an action waits forever for an unrunnable action if the two are
    /// serialized (`SERIAL`), or if their order was derived for a live migration (`YIELDS`, `FIRST_NOT_MIGRATING`). Under
    /// `continuity` such an order is ignored.
    public static ActionInputs under(Policy policy, Predicate<Resource> isUnrecoverable) {
        // These flags only put actions in sequence or into the graph, so they block under no
        // policy.
        var notBlocking =
                OrderFlags.of(OrderFlag.PLAIN, OrderFlag.SHOWS_FIRST, OrderFlag.SHOWS_THEN);
        if (policy.has(Behavior.RESOLVE_STUCK_ACTIONS))
            notBlocking =
                    notBlocking
                            .with(OrderFlag.SERIAL)
                            .with(OrderFlag.YIELDS)
                            .with(OrderFlag.FIRST_NOT_MIGRATING);
        return new ActionInputs(notBlocking, isUnrecoverable);
    }

    /// Whether `then` has to wait for the earlier action of this relation. As a side effect, disables a relation that doesn't
    /// apply to the nodes of its actions.
    public boolean accepts(Relation relation, Action then) {
        if (relation.isTaken()) return true;
        if (relation.isDisabled()) return false;
        Action first = relation.other();
        if (!first.isRunnable()) {
            // `first` is a migration that won't happen. `then` waits for that resource's stop
            // instead.
            if (relation.has(OrderFlag.LEAVES_FIRST) && first.task().isMigration()) return false;
            if (relation.flags().isWithin(notBlocking)) return false;
            // A migration leaves its VM up, so it need not wait for a dependant that can't be
            // stopped.
            if (then.task().isMigration()
                    && relation.flags().isWithin(notBlocking.with(OrderFlag.SAME_NODE)))
                return false;
            // `then` needs only some of its earlier actions (`GATE_COUNT`), or `first` is a step of
            // a live migration that was given up (`MIGRATION_CHAIN`). The propagation of orders has
            // already decided whether `then` can run without `first`.
            if (relation.has(OrderFlag.GATE_COUNT) || relation.has(OrderFlag.MIGRATION_CHAIN))
                return false;
        }
        // A "migratable" action is part of a live migration, or lets dependants migrate live. Two
        // resources that both migrate live stay up, so neither waits for the other.
        if (relation.has(OrderFlag.LEAVES_FIRST) && first.isMigratable() && then.isMigratable())
            return false;
        if (relation.has(OrderFlag.FIRST_NOT_MIGRATING) && first.isMigratable()) return false;
        // As in Pacemaker, a mere sequence doesn't wait for a stop that belongs to a live
        // migration.
        if (relation.flags().isJust(OrderFlag.PLAIN) && first.isMigratable() && isStop(first))
            return false;
        if (relation.flags().isJust(OrderFlag.SAME_NODE_OR_TARGET))
            return acceptsCapacity(relation, first, then);
        // Such an order applies only if `first` is required and on the same node.
        if (relation.flags().isJust(OrderFlag.REQUIRED_SAME_NODE)) {
            boolean apart =
                    first.node().isPresent()
                            && then.node().isPresent()
                            && !first.node().equals(then.node());
            if (!apart && first.isRequired()) return true;
            relation.disable();
            return false;
        }
        if (isImpossibleStop(first, then)) return false;
        // `then` can only wait for an action that is in the graph.
        return first.isRequired() || first.isShown();
    }

    /// Whether `then` waits for `target`, directly or indirectly, through this relation.
    public boolean leadsTo(Action target, Relation relation, Action then) {
        return accepts(relation, then) && waitsFor(relation.other(), target, _ -> true);
    }

    /// Whether `waiting` is `target`, or waits for it through a chain of relations that pass the filter `counts`.
    public boolean waitsFor(Action waiting, Action target, Predicate<Relation> counts) {
        return waitsFor(waiting, target, counts, new HashSet<>());
    }

    private boolean waitsFor(
            Action waiting, Action target, Predicate<Relation> counts, Set<Action> seen) {
        if (waiting == target) return true;
        if (!seen.add(waiting)) return false;
        for (Relation earlier : waiting.before()) {
            boolean waits = counts.test(earlier) && accepts(earlier, waiting);
            if (waits && waitsFor(earlier.other(), target, counts, seen)) return true;
        }
        return false;
    }

    /// Whether `then` waits for `first` to free capacity: `first` must be on the node of `then`, or on its migration target.
    /// Otherwise the relation is disabled.
    private static boolean acceptsCapacity(Relation relation, Action first, Action then) {
        boolean migrates = then.is(Task.MIGRATE_TO) && then.resource().isPresent();
        boolean applies =
                migrates
                        ? first.node()
                                .map(Node::name)
                                .map(Object::toString)
                                .equals(Optional.ofNullable(then.meta().get("migrate_target")))
                        : first.node().equals(then.node()) && first.isRequired();
        if (!applies) relation.disable();
        return applies;
    }

    private static boolean isStop(Action action) {
        return action.key().endsWith("_stop_0");
    }

    /// Whether `then` belongs to a clone, and `first` stops a failed, unmanaged resource. The cluster can't run that stop,
    /// and as in Pacemaker, the clone doesn't wait for it.
    private boolean isImpossibleStop(Action first, Action then) {
        return first.resource().isPresent()
                && then.resource().orElse(null) instanceof Clone
                && !first.isOfSameResourceAs(then)
                && isStop(first)
                && isUnrecoverable.test(first.resource().get());
    }
}
