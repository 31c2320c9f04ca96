package io.systole.scheduler.placement.preference;

import io.systole.model.Interval;
import io.systole.model.LenientParser;
import io.systole.model.Score;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.RecoveryNeed;
import io.systole.scheduler.facts.situation.ResourceActivity.Lock;
import io.systole.scheduler.placement.decision.ScoreContribution.Cause;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Implements `shutdown-lock`: if a node was shut down cleanly, its resources are banned from all other nodes, and wait for the
/// node's return.
final class ShutdownLocks {
    private final ScoreTableBuilder builder;
    private final Map<Resource, Lock> held = new LinkedHashMap<>();
    private final List<RecoveryNeed> obsolete = new ArrayList<>();

    private ShutdownLocks(ScoreTableBuilder builder) {
        this.builder = builder;
    }

    /// @param held the locks in force
    /// @param obsolete the histories to delete, because they have a lock although their resource runs again
    record Outcome(Map<Resource, Lock> held, List<RecoveryNeed> obsolete) {}

    static Outcome apply(ScoreTableBuilder builder) {
        var locks = new ShutdownLocks(builder);
        if (builder.inventory().options().shutdownLock()) {
            for (Resource resource : builder.inventory().topLevel()) {
                if (resource instanceof Primitive primitive) locks.consider(primitive);
                else if (resource instanceof Group group) group.members().forEach(locks::consider);
            }
        }
        return new Outcome(locks.held, locks.obsolete);
    }

    /// Enforces the recorded lock of the resource, or a new one if its node is shutting down. As in Pacemaker, fence
    /// devices and connections are never locked.
    private void consider(Primitive primitive) {
        if (primitive.isFenceDevice() || primitive.isConnection()) return;
        var activity = builder.situation().of(primitive);
        var lock = activity.lock();
        if (lock.isPresent() && activity.isActive()) {
            obsolete.add(new RecoveryNeed.HistoryObsolete(primitive, lock.get().node()));
            return;
        }
        if (lock.isEmpty() && activity.active().size() == 1)
            lock = newLock(activity.active().getFirst());
        lock.ifPresent(found -> enforce(primitive, found));
    }

    /// Returns a lock to the node if it is shutting down cleanly. The attribute `shutdown` has the time of the request.
    private Optional<Lock> newLock(Node node) {
        var condition = builder.situation().of(node);
        if (!condition.shuttingDown() || condition.unclean()) return Optional.empty();
        long since =
                node.attribute("shutdown")
                        .map(text -> LenientParser.integer(text).orElse(0))
                        .filter(time -> time != 0)
                        .orElse(builder.inventory().now().getEpochSecond());
        return Optional.of(new Lock(node, since));
    }

    private void enforce(Primitive primitive, Lock lock) {
        held.put(primitive, lock);
        Interval limit = builder.inventory().options().shutdownLockLimit();
        // Have the scheduler run again just after the lock expires. A limit of zero means never.
        if (!limit.equals(Interval.ONCE)) {
            builder.situation()
                    .changes()
                    .at(
                            Instant.ofEpochSecond(lock.since())
                                    .plus(limit.toDuration())
                                    .plusSeconds(1));
        }
        for (Node node : builder.inventory().nodes())
            if (node != lock.node())
                builder.add(
                        primitive,
                        node,
                        Score.MINUS_INFINITY,
                        Cause.SHUTDOWN_LOCK,
                        lock.node().name().value());
    }
}
