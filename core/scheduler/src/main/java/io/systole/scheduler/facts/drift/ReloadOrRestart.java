package io.systole.scheduler.facts.drift;

import io.systole.cib.config.OperationDefinition;
import io.systole.cib.status.HistoryEntry;
import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.facts.drift.Drift.SecretChange;
import io.systole.scheduler.facts.drift.Drift.Secrets;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.OperationDigests.Comparison;
import io.systole.scheduler.facts.situation.Situation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// Compares a recorded operation with its current configuration, and decides whether a change needs a reload, a restart, or only
/// a rescheduled or cancelled monitor.
final class ReloadOrRestart {
    private final Situation situation;
    private final Secrets secrets;
    private final List<SecretChange> secretChanges = new ArrayList<>();

    ReloadOrRestart(Situation situation, Secrets secrets) {
        this.situation = situation;
        this.secrets = secrets;
    }

    List<SecretChange> secretChanges() {
        return Collections.unmodifiableList(secretChanges);
    }

    static Difference.Cancel cancel(
            Primitive resource, Node node, HistoryEntry entry, String reason) {
        String callId = entry.attribute("call-id", "");
        return new Difference.Cancel(
                resource, node, entry.task(), entry.interval(), callId, reason);
    }

    /// Returns the entry's differences. If the operation has changed, also requests that any fail count is cleared.
    ///
    /// @param rescheduled the operation must be run again although nothing has changed
    /// @param address for the connection of a bundle, the name of the container's host; otherwise empty
    List<Difference> judge(
            Primitive resource,
            Node node,
            HistoryEntry entry,
            boolean rescheduled,
            Optional<String> address) {
        var found = new ArrayList<Difference>(0);
        if (addDifferences(resource, node, entry, rescheduled, address, found)
                && situation.ownFailCount(resource, node) > 0) {
            found.add(clear(resource, node, "action definition changed"));
        }
        return found;
    }

    /// Clears a recorded failure if the parameters have changed since.
    List<Difference> judgeFailure(
            Primitive resource, Node node, HistoryEntry entry, Optional<String> address) {
        return situation.digests().haveChanged(resource, node, entry, address)
                ? List.of(clear(resource, node, "resource parameters have changed"))
                : List.of();
    }

    /// Requests that the fail count is cleared. For a remote connection with a `reconnect_interval`, any fencing of the
    /// remote node comes first, as in Pacemaker.
    private Difference.ClearFailures clear(Primitive resource, Node node, String reason) {
        boolean afterFencing =
                resource.options().reconnectInterval().isPresent()
                        && situation.options().fencingEnabled();
        var remote = afterFencing ? resource.remoteNode() : Optional.<Node>empty();
        return new Difference.ClearFailures(resource, node, reason, remote);
    }

    /// Adds to `found` what resolves a change of the operation, and returns whether the operation has changed.
    private boolean addDifferences(
            Primitive resource,
            Node node,
            HistoryEntry entry,
            boolean rescheduled,
            Optional<String> address,
            List<Difference> found) {
        boolean recurring = entry.isRecurring();
        if (recurring && !isStillConfigured(resource, entry)) {
            if (situation.options().cancelRemoved())
                found.add(cancel(resource, node, entry, "removed"));
            return true;
        }
        var digests = situation.digests();
        var result = digests.compare(resource, node, entry, rescheduled, address);
        if (result == Comparison.SAME) return false;
        // Masked secrets always differ from the recorded ones, so they prove no change.
        if (secrets == Secrets.MASKED
                && digests.isSameButForSecrets(resource, node, entry, address)) {
            secretChanges.add(new SecretChange(resource, node, entry));
            return false;
        }
        if (result == Comparison.RESTART) {
            restart(resource, node, entry, found);
        } else if (recurring) {
            found.add(new Difference.Reschedule(resource, node, entry.task(), entry.interval()));
            unfence(resource, node, "Device parameters changed (reschedule)", found);
        } else if (entry.attribute("op-restart-digest").isPresent()) {
            // This digest covers the parameters that need a restart. It has not changed, so the
            // agent can reload the others.
            unfence(resource, node, "Device parameters changed (reload)", found);
            reload(resource, node, found);
        } else {
            restart(resource, node, entry, found);
        }
        return true;
    }

    private static boolean isStillConfigured(Primitive resource, HistoryEntry entry) {
        for (OperationDefinition operation : resource.operations()) {
            if (operation.isEnabled() && operation.is(entry.task(), entry.interval())) return true;
        }
        return false;
    }

    /// Requests that the operation is run again. A recurring operation is repeated itself, and any other by a new start.
    private static void restart(
            Primitive resource, Node node, HistoryEntry entry, List<Difference> found) {
        TaskName task = entry.isRecurring() ? entry.task() : Task.START;
        found.add(new Difference.RestartNeeded(resource, task, entry.interval()));
        unfence(resource, node, "Device parameters changed", found);
    }

    /// If the resource is a fence device, requests that the node is unfenced again with the new parameters.
    private static void unfence(
            Primitive resource, Node node, String reason, List<Difference> found) {
        if (resource.isFenceDevice()) found.add(new Difference.Unfence(resource, node, reason));
    }

    /// Requests a reload, unless the resource is unmanaged or has failed. As in Pacemaker, a resource whose start is still
    /// running is stopped instead.
    private void reload(Primitive resource, Node node, List<Difference> found) {
        var activity = situation.of(resource);
        if (!activity.managed() || activity.failed()) return;
        if (activity.startPending()) found.add(new Difference.StopNeeded(resource, node));
        else found.add(new Difference.ReloadNeeded(resource, node));
    }
}
