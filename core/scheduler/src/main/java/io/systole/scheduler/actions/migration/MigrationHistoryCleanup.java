package io.systole.scheduler.actions.migration;

import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.HistoryOrder;
import io.systole.model.AnnotatedStepNumber.Note;
import io.systole.model.Task;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.Necessity;
import io.systole.scheduler.actions.plan.PlanDraft;
import io.systole.scheduler.actions.probe.ProbeScope;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.OnDrain;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.OperationHistory;
import io.systole.scheduler.facts.situation.Situation;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;

/// Deletes the histories of live migrations that have failed or were aborted, once the resource's state is certain.
///
/// Pacemaker's controller keeps such histories until a clean-up. Until then Pacemaker's tools show the resource as failed, or as
/// running in several places, and Pacemaker's scheduler would restart the resource. After the deletion the resource is probed
/// again, and nothing is interrupted. All nodes delete their histories at once, because half of a migration would be misread.
///
/// Histories are deleted only if a probe follows, because otherwise a running VM would count as stopped.
///
/// With `on-change=keep`, a history is also deleted if its host remembers former parameters of the resource, with which it
/// would run the next stop ([RememberedParameters]).
public final class MigrationHistoryCleanup {
    private MigrationHistoryCleanup() {}

    /// Plans the deletions. Call this only when the cluster has nothing else to do.
    ///
    /// @return the deletions, and the monitors that [RememberedParameters] adds
    public static List<Action> planDeletions(PlanDraft draft, ProbeScope probeScope) {
        Situation situation = probeScope.situation();
        var deletions = new ArrayList<Action>();
        for (Resource resource : situation.inventory().topLevel())
            resource.forEachPrimitive(
                    primitive -> deletions.addAll(planDeletions(draft, probeScope, primitive)));
        return List.copyOf(deletions);
    }

    private static List<Action> planDeletions(
            PlanDraft draft, ProbeScope probeScope, Primitive resource) {
        Situation situation = probeScope.situation();
        var activity = situation.of(resource);
        // The histories are still needed while anything about the resource is open.
        boolean isSettled =
                activity.managed()
                        // No check of changed parameters is undecided.
                        && activity.change().doubt().isEmpty()
                        // The meta-attribute for failed service checks is up to date.
                        && !activity.health().isNoteStale()
                        && activity.pending().isEmpty()
                        // Only the record of the stop keeps such a VM off during a drain.
                        && (activity.isActive() || resource.onDrain() != OnDrain.STOP)
                        // Afterwards a leftover would look like the VM.
                        && activity.migrations().leftovers().isEmpty()
                        // No migration dictates the resource's node, and no target is in backoff.
                        && activity.requiredNode().isEmpty()
                        && activity.migrations().avoided().isEmpty();
        if (!isSettled || resource.isRemoved()) return List.of();
        var histories = situation.histories(resource);
        var remembered = new RememberedParameters(situation, resource, histories);
        var actions = new ArrayList<Action>();
        // The histories of an anonymous clone are kept, because it is unknown which instance has
        // migrated.
        List<Node> nodes =
                resource.isUnique()
                        ? nodesToForget(situation, histories, remembered.outdated())
                        : List.of();
        if (nodes.stream().allMatch(node -> probeScope.isProbed(resource, node)))
            for (Node node : nodes)
                actions.add(draft.obtain(resource, Task.DELETE, node, Necessity.REQUIRED));
        // A reminder is a monitor that only passes the current parameters to the resource's host.
        remembered.planReminder(draft, actions).ifPresent(actions::add);
        return List.copyOf(actions);
    }

    /// Returns the nodes whose histories are to be deleted: all that have recorded a migration or former parameters.
    /// Returns none if no history is misleading, or if one of these nodes can't delete its history now.
    private static List<Node> nodesToForget(
            Situation situation,
            List<OperationHistory> histories,
            List<Node> withFormerParameters) {
        boolean isMisleading = !withFormerParameters.isEmpty();
        var nodes = new LinkedHashSet<>(withFormerParameters);
        for (OperationHistory history : histories) {
            if (!hasMigration(history)) continue;
            nodes.add(history.node());
            nodes.addAll(targetsWithWrongFailureCount(history, histories));
            isMisleading |=
                    hasBrokenMigration(history.entries()) || isArrivalMissing(history, histories);
        }
        boolean canAllDelete =
                nodes.stream()
                        .map(situation::of)
                        .allMatch(node -> node.isClean() && !node.pending());
        return isMisleading && canAllDelete ? List.copyOf(nodes) : List.of();
    }

    /// Returns the target of an aborted migration, if its probe was planned before the report of the abort arrived. An
    /// abort is no failed attempt, but the note in that probe's step number counts it as one. The note would be believed
    /// once the source's history is gone.
    private static List<Node> targetsWithWrongFailureCount(
            OperationHistory source, List<OperationHistory> histories) {
        var targets = new ArrayList<Node>();
        for (HistoryEntry aborted : source.entries())
            if (aborted.wasAborted() && aborted.note() instanceof Note.MigrationFailures)
                for (OperationHistory other : histories)
                    if (other.node().name().isSame(aborted.attribute("migrate_target", ""))
                            && other.entries().stream()
                                    .anyMatch(
                                            it -> it.isProbe() && it.note().equals(aborted.note())))
                        targets.add(other.node());
        return targets;
    }

    private static boolean hasMigration(OperationHistory history) {
        for (HistoryEntry entry : history.entries()) if (entry.task().isMigration()) return true;
        return false;
    }

    /// Whether a step of a migration has failed, or a successful `migrate_to` lacks the stop that ends the migration.
    private static boolean hasBrokenMigration(List<HistoryEntry> entries) {
        for (HistoryEntry entry : entries) {
            if (!entry.task().isMigration() || entry.isPending()) continue;
            if (!entry.succeeded()) return true;
            if (entry.is(Task.MIGRATE_TO) && !isFinished(entry, entries)) return true;
        }
        return false;
    }

    /// Whether the target has a history of the resource, but no `migrate_from`. That happens if the target has lost its earlier
    /// history together with its controller.
    private static boolean isArrivalMissing(
            OperationHistory source, List<OperationHistory> histories) {
        return source.entries().stream()
                .filter(entry -> entry.is(Task.MIGRATE_TO))
                .flatMap(entry -> entry.attribute("migrate_target").stream())
                .flatMap(target -> histories.stream().filter(it -> it.node().name().isSame(target)))
                .map(history -> history.entries().stream().map(HistoryEntry::task))
                .anyMatch(tasks -> tasks.noneMatch(Task.MIGRATE_FROM::equals));
    }

    /// Whether the resource was stopped on the source after its migration, or has come back. Pacemaker's scheduler does not
    /// accept a probe result "not running" in place of that stop.
    private static boolean isFinished(HistoryEntry migrateTo, List<HistoryEntry> entries) {
        return entries.stream()
                .filter(entry -> HistoryOrder.isNewer(entry, migrateTo))
                .filter(HistoryEntry::succeeded)
                .anyMatch(entry ->
                        switch (entry.task()) {
                            case Task.STOP, Task.START, Task.MIGRATE_FROM -> true;
                            default -> false;
                        });
    }
}
