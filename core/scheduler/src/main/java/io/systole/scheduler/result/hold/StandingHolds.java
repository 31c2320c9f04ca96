package io.systole.scheduler.result.hold;

import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.OnDrain;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.migrationhistory.MigrationState;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.facts.transfer.CancelledMigrations;
import io.systole.scheduler.placement.decision.Hold;
import io.systole.scheduler.placement.decision.Hold.Strength;
import io.systole.scheduler.placement.decision.HoldReason;
import io.systole.scheduler.result.replanning.RunningResources;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Finds the holds that apply before the first plan is made:
///
/// - Resources on a drained node that have `on-drain=stay`, or whose migration was cancelled.
/// - VMs whose agent may reject their changed parameters: they could neither migrate nor start.
/// - Resources that must run with a VM that can't move for now.
/// - Resources that are migrating, or have just migrated, to a node that is to be evacuated and fenced. That migration is
///   completed and cleaned up before they leave the node again.
record StandingHolds(Situation situation, RunningResources running) {
    List<Hold> find() {
        var holds = new ArrayList<Hold>();
        for (Primitive primitive : situation.primitives()) {
            var activity = situation.of(primitive);
            MigrationState migration = activity.migration();
            if (mustCleanUpBeforeLeaving(primitive) && !mayWaitInACircle(primitive)) {
                HoldReason reason =
                        migration instanceof MigrationState.Arrived
                                ? new HoldReason.Migration(migration)
                                : new HoldReason.CleanUp(activity.migrations().leftovers());
                holds.add(running.hold(primitive, reason));
            }
            // A VM that is in doubt or has used up its migration attempts is tied to its node, so
            // the resources that must run with it are held there.
            if (activity.migrations().decidesNode() && migration.isWaiting())
                holds.addAll(new ColocatedHolds(running).queuedBehind(primitive, migration));
            if (migratesToEvacuatedNode(primitive))
                holds.add(
                        running.hold(
                                primitive,
                                Strength.KEEP_RUNNING,
                                new HoldReason.Migration(migration)));
            if (hasInconclusiveChange(primitive))
                holds.add(running.hold(primitive, HoldReason.Plain.CHANGE_IN_DOUBT));
            staysInDrain(primitive).ifPresent(reason -> holds.add(running.hold(primitive, reason)));
        }
        return holds;
    }

    /// Whether the VM is held because a monitor could not show that its changed parameters work. On a node that shuts down,
    /// the VM is held only if the next monitor result will decide that: a shutdown does not wait for an operator.
    private boolean hasInconclusiveChange(Primitive vm) {
        return situation
                .of(vm)
                .change()
                .doubt()
                .filter(it -> mayStay(vm) || (it.endsByItself() && running.canBeHeld(vm)))
                .isPresent();
    }

    /// Returns why the resource stays on its drained node: `on-drain=stay`, or `systole cancel`. A cancellation does not
    /// count on a node that is about to be fenced.
    private Optional<HoldReason> staysInDrain(Primitive resource) {
        if (!mayStay(resource) || !situation.of(running.node(resource)).isDrained())
            return Optional.empty();
        if (resource.onDrain() == OnDrain.STAY) return Optional.of(HoldReason.Plain.DRAIN_STAY);
        Node node = running.node(resource);
        boolean isCancelled =
                CancelledMigrations.includes(node, resource)
                        && !situation.of(node).isBeingEvacuated();
        return isCancelled ? Optional.of(HoldReason.Plain.CANCELLED) : Optional.empty();
    }

    /// Whether the resource is healthy and meant to run, and its node is not shutting down.
    private boolean mayStay(Primitive resource) {
        return running.canBeHeld(resource) && !situation.of(running.node(resource)).shuttingDown();
    }

    /// Whether holding the resource could make two nodes wait for each other's fencing. For example, both nodes are being
    /// evacuated, and each has a VM with a leftover on the other. Then the node with the lower index is fenced without
    /// waiting.
    private boolean mayWaitInACircle(Primitive resource) {
        Node node = running.node(resource);
        return situation.of(resource).migrations().leftovers().stream()
                .filter(source -> source.index() > node.index())
                .flatMap(source -> situation.runningOn(source).stream())
                .anyMatch(this::mustCleanUpBeforeLeaving);
    }

    /// Whether the VM runs on a node that is being evacuated, and a leftover on another node has yet to be stopped.
    private boolean mustCleanUpBeforeLeaving(Primitive resource) {
        var activity = situation.of(resource);
        return resource.isMigratable()
                && !activity.migrations().leftovers().isEmpty()
                && activity.active().size() == 1
                && activity.managed()
                && !activity.failed()
                && situation.of(activity.active().getFirst()).isBeingEvacuated();
    }

    /// Whether the resource migrates to a node that is to be evacuated and fenced. It must arrive there before it can leave.
    private boolean migratesToEvacuatedNode(Primitive resource) {
        var activity = situation.of(resource);
        return resource.isMigratable()
                && activity.managed()
                && !activity.failed()
                && activity.active().size() == 2
                && activity.halfDone()
                        .filter(move -> situation.of(move.source()).isReachable())
                        .filter(move -> situation.of(move.target()).isBeingEvacuated())
                        .isPresent();
    }
}
