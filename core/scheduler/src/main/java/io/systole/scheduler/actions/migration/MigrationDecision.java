package io.systole.scheduler.actions.migration;

import io.systole.model.Behavior;
import io.systole.model.Role;
import io.systole.scheduler.actions.plan.MoveKind;
import io.systole.scheduler.actions.plan.MoveKind.Hindrance;
import io.systole.scheduler.facts.drift.Drift;
import io.systole.scheduler.facts.inventory.MultipleActive;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Requires;
import io.systole.scheduler.facts.migrationhistory.MigrationState;
import io.systole.scheduler.facts.situation.ResourceActivity;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import java.util.Optional;

/// Decides whether a resource moves, and whether it can migrate live.
///
/// As in Pacemaker, changed parameters alone do not prevent a live migration. They do if [Drift] finds that they may name
/// another guest, and so does a change of the agent. The state of the target prevents it only if the target is unclean.
public record MigrationDecision(Situation situation, Assignment assignment) {
    /// Returns how the resource gets to its assigned node: not at all, `Live`, or `Cold`, which is by a stop and a start. A
    /// *half done* migration, whose `migrate_to` has succeeded, is resumed if possible.
    public MoveKind of(Primitive resource, Drift drift) {
        ResourceActivity activity = situation.of(resource);
        Optional<Node> from = situation.currentNode(resource);
        Optional<Node> to = assignment.node(resource);
        boolean stays =
                from.isEmpty()
                        || to.isEmpty()
                        || from.get() == to.get()
                        || assignment.nextRole(resource) == Role.STOPPED;
        if (stays) return MoveKind.NONE;
        var hindrance = hindrance(resource, activity, from.get(), to.get(), drift);
        if (hindrance.isPresent()) return new MoveKind.Cold(from.get(), to.get(), hindrance.get());
        return activity.halfDone()
                .map(partial -> resume(activity, partial, from.get(), to.get()))
                .orElseGet(() -> new MoveKind.Live(from.get(), to.get(), /* resumed= */ false));
    }

    /// An unfinished migration is resumed only to its original target, and only if the resource is active on no other
    /// node.
    private static MoveKind resume(
            ResourceActivity activity, MigrationState.AwaitingArrival partial, Node from, Node to) {
        boolean canResume =
                activity.active().size() == 2 && from == partial.source() && to == partial.target();
        return canResume
                ? new MoveKind.Live(from, to, /* resumed= */ true)
                : new MoveKind.Cold(from, to, Hindrance.PARTIAL_ELSEWHERE);
    }

    /// Returns the first thing that rules out a live migration, if any.
    private Optional<Hindrance> hindrance(
            Primitive resource, ResourceActivity activity, Node from, Node to, Drift drift) {
        if (!resource.isMigratable()) return Optional.of(Hindrance.NOT_CONFIGURED);
        if (!activity.migratable())
            return Optional.of(
                    isGivenUp(from) ? Hindrance.GIVEN_UP : Hindrance.FORBIDDEN_BY_HISTORY);
        if (!assignment.isManaged(resource)) return Optional.of(Hindrance.UNMANAGED);
        if (activity.failed()) return Optional.of(Hindrance.FAILED);
        if (activity.startPending()) return Optional.of(Hindrance.START_PENDING);
        if (keepsCopyOn(to, resource, activity)) return Optional.of(Hindrance.ACTIVE_TWICE);
        // The changed parameters may name another guest than the running one.
        if (drift.isReplaced(resource)) return Optional.of(Hindrance.REPLACED);
        if (drift.agentChanged(resource)) return Optional.of(Hindrance.AGENT_CHANGED);
        if (activity.halfDone().isPresent() && mustStopWithoutQuorum(resource))
            return Optional.of(Hindrance.NO_QUORUM);
        if (!activity.canMigrateTo(to)) return Optional.of(Hindrance.INCOMPATIBLE);
        var source = assignment.of(from);
        if (source.unclean() && !source.isBeingEvacuated())
            return Optional.of(Hindrance.SOURCE_UNCLEAN);
        if (assignment.of(to).unclean() && !isArrivingOnEvacuatedNode(activity, to))
            return Optional.of(Hindrance.TARGET_UNCLEAN);
        return Optional.empty();
    }

    /// Pacemaker would stop a half-migrated VM only on its source. If that host then leaves, no history shows the guest on the target.
    private boolean mustStopWithoutQuorum(Primitive resource) {
        return !situation.quorate()
                && situation.options().stopsWithoutQuorum()
                && resource.options().requires() != Requires.NOTHING
                && situation.follows(Behavior.PROBE_AFTER_FAILED_MIGRATION);
    }

    /// Whether the resource is already active on the target, and stays so. Pacemaker would plan a migration to the target all the
    /// same.
    private boolean keepsCopyOn(Node to, Primitive resource, ResourceActivity activity) {
        return situation.follows(Behavior.RESPECT_STRAY_GUESTS)
                && resource.options().multipleActive() == MultipleActive.STOP_UNEXPECTED
                && activity.active().contains(to)
                && activity.halfDone().isEmpty();
    }

    /// Whether a resource that is marked as not migratable counts as given up. `continuity` sets that mark when migrations
    /// keep failing while the source shuts down, so that the resource is stopped instead.
    private boolean isGivenUp(Node from) {
        return situation.follows(Behavior.PROBE_AFTER_FAILED_MIGRATION)
                && situation.of(from).shuttingDown();
    }

    /// A migration that is already under way to a node is finished before that node is evacuated and fenced.
    private boolean isArrivingOnEvacuatedNode(ResourceActivity activity, Node to) {
        return assignment.of(to).isBeingEvacuated()
                && activity.halfDone().filter(move -> move.target() == to).isPresent();
    }
}
