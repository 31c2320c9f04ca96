package io.systole.scheduler.facts.status;

import io.systole.cib.status.HistoryEntry;
import io.systole.model.Behavior;
import io.systole.model.ExitCode;
import io.systole.model.Policy;
import io.systole.scheduler.facts.alarm.StorageAnswer;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.storage.StorageOutage;
import java.util.List;

/// Applies the [StorageOutage]s to the histories of the storage itself, for [HistoryReader].
record StorageHistories(Policy policy, List<StorageOutage> outages) {
    boolean isAwaited(Primitive resource) {
        return outages.stream().anyMatch(it -> it.isOpen() && it.affects(resource));
    }

    /// Whether a probe has timed out that does not count, because a monitor is started in its place, or has been. Unlike a probe,
    /// a monitor recurs until the storage answers.
    ///
    /// @param entries oldest first
    boolean excusesProbe(Primitive resource, Node node, List<HistoryEntry> entries) {
        if (resource.isUnique()
                || !policy.has(Behavior.AWAIT_STORAGE)
                || entries.isEmpty()
                || !StorageAnswer.isSilentProbe(entries.getFirst())) return false;
        var later = entries.stream().dropWhile(StorageAnswer::isSilentProbe).toList();
        return later.isEmpty()
                ? outages.stream()
                        .anyMatch(it -> it.isOf(resource) && it.silent().contains(node.name()))
                : later.stream()
                        .allMatch(it -> it.isRecurring() && it.expectedExitCode() == ExitCode.OK);
    }

    /// Returns the monitors of healthy storage that are started again, because another host gets no answer.
    List<HistoryEntry> monitorsToRepeat(Primitive resource, List<HistoryEntry> entries) {
        for (StorageOutage it : outages)
            if (it.isOf(resource) && it.stage() == StorageOutage.Stage.ASKING)
                return entries.stream()
                        .filter(entry -> entry.isRecurring() && !entry.isLastFailure())
                        .toList();
        return List.of();
    }
}
