package io.systole.scheduler.hold;

import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.OnDrain;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.inventory.Resource;
import io.systole.scheduler.migrationhistory.RequiredNode.Because;
import io.systole.scheduler.placement.Hold;
import io.systole.scheduler.placement.Hold.Strength;
import io.systole.scheduler.placement.HoldReason;
import io.systole.scheduler.situation.Situation;
import java.util.ArrayList;
import java.util.List;

/// Holds that do not depend on a plan:
///
/// - Resources with `on-drain=stay` on a drained node.
/// - Resources that migrate to a node which is to be emptied and fenced, or have just done so. The migration is
///   completed and cleaned up before they leave.
final class StandingHolds {

    private final Situation situation;
    private final NodeShutdowns shutdowns;
    private final RunningResources running;

    StandingHolds(Situation situation, NodeShutdowns shutdowns, RunningResources running) {
        this.running = running;
        this.situation = situation;
        this.shutdowns = shutdowns;
    }

    List<Hold> find() {
        var holds = new ArrayList<Hold>();
        for (Resource resource : situation.inventory().all()) {
            if (!(resource instanceof Primitive primitive)) continue;
            if (isToBeTidiedUp(primitive) && !mayWaitInACircle(primitive))
                holds.add(
                        hold(
                                primitive,
                                Strength.KEEP_NODE,
                                new HoldReason.Migration(Because.CLEAN_UP)));
            if (isArriving(primitive))
                holds.add(
                        hold(
                                primitive,
                                Strength.KEEP_RUNNING,
                                new HoldReason.Migration(Because.HALF_DONE)));
            if (primitive.onDrain() != OnDrain.STAY || !running.canBeHeld(primitive)) continue;
            Node node = running.node(primitive);
            if (situation.of(node).isDrained() && !shutdowns.isShuttingDown(node))
                holds.add(hold(primitive, Strength.KEEP_NODE, HoldReason.Plain.DRAIN_STAY));
        }
        return holds;
    }

    private Hold hold(Primitive resource, Strength strength, HoldReason reason) {
        return new Hold(resource, running.node(resource), strength, reason);
    }

    /// Two nodes must not wait for each other's fencing. The first of them goes without waiting.
    private boolean mayWaitInACircle(Primitive resource) {
        Node node = running.node(resource);
        return situation.of(resource).danglingSources().stream()
                .filter(source -> source.index() > node.index())
                .flatMap(source -> situation.runningOn(source).stream())
                .anyMatch(this::isToBeTidiedUp);
    }

    private boolean isToBeTidiedUp(Primitive resource) {
        var activity = situation.of(resource);
        return resource.isMigratable()
                && !activity.danglingSources().isEmpty()
                && activity.active().size() == 1
                && activity.managed()
                && !activity.failed()
                && situation.of(activity.active().getFirst()).isBeingEvacuated();
    }

    /// It migrates to a node that is to be emptied and fenced. It must arrive there before it can leave.
    private boolean isArriving(Primitive resource) {
        var activity = situation.of(resource);
        return resource.isMigratable()
                && activity.managed()
                && !activity.failed()
                && activity.active().size() == 2
                && activity.partialMigration()
                        .filter(move -> answers(move.source()))
                        .filter(move -> situation.of(move.target()).isBeingEvacuated())
                        .isPresent();
    }

    private boolean answers(Node node) {
        var condition = situation.of(node);
        return condition.isClean() || condition.isBeingEvacuated();
    }
}
