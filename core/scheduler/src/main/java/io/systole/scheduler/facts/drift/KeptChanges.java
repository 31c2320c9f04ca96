package io.systole.scheduler.facts.drift;

import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.HistoryOrder;
import io.systole.model.Behavior;
import io.systole.model.Interval;
import io.systole.model.Task;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.OperationOptions;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.migrationhistory.ChangeMonitor;
import io.systole.scheduler.facts.migrationhistory.InconclusiveChange;
import io.systole.scheduler.facts.situation.OperationHistory;
import io.systole.scheduler.facts.situation.Situation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Implements `on-change=keep`, which avoids the restart after a parameter change. The steps span several transitions:
///
/// - A [ChangeMonitor] tests whether the agent finds the resource running with the new parameters. If so, the change is
///   kept.
/// - A change monitor that times out is repeated, up to three attempts in all.
/// - If it does not find a VM, the agent may have failed before it looked. A recurring *confirmation* monitor then decides
///   ([InconclusiveChange]).
/// - In all other cases the resource counts as replaced, and is restarted.
public final class KeptChanges {
    private static final int MAX_ATTEMPTS = 3;

    private final Situation situation;

    KeptChanges(Situation situation) {
        this.situation = situation;
    }

    /// Returns the differences of one history, with a restart replaced by the next step of `on-change=keep` where that
    /// applies.
    ///
    /// @param compare returns the differences of one entry by Pacemaker's rules
    List<Difference> differences(
            Primitive resource,
            OperationHistory history,
            Function<HistoryEntry, List<Difference>> compare) {
        Node node = history.node();
        List<HistoryEntry> entries = history.sinceStart();
        // The answer is the newest change monitor, or probe that has found the resource with the
        // changed parameters. It supersedes the one-time operations before it, which still have
        // the former parameters.
        int answerIndex = entries.size() - 1;
        while (answerIndex >= 0 && !isAnswer(entries.get(answerIndex))) answerIndex--;
        var found = new ArrayList<Difference>(0);
        for (int at = 0; at < entries.size(); at++) {
            HistoryEntry entry = entries.get(at);
            if (at >= answerIndex) found.addAll(compare.apply(entry));
            else if (entry.isRecurring())
                found.addAll(withMonitorRestart(resource, node, entry, compare.apply(entry)));
        }
        // A change that no monitor has tested yet would cause a restart, so the first change
        // monitor is due instead.
        if (!found.isEmpty() && found.stream().anyMatch(KeptChanges::isRestart))
            // The other differences are dropped: the recurring monitors keep the old parameters
            // until the result arrives.
            return mayKeep(resource)
                    ? List.of(monitorOrReplace(resource, node, /* attempt= */ 1))
                    : found;
        // No change has been tested since the last start. If that start has replaced the guest, the
        // failure of the confirmation that led to it is still to be cleared.
        if (answerIndex < 0) {
            if (hasOnlyFailedConfirmation(resource, history))
                found.add(
                        new Difference.ClearFailures(resource, node, "the new guest has started"));
            return found;
        }
        HistoryEntry answer = entries.get(answerIndex);
        int attempt = ChangeMonitor.attemptOf(answer);
        // The change is accepted if the answer has found the resource, or is a *reminder*: a
        // monitor that only passes the parameters to the host, and whose result decides nothing.
        if (attempt == ChangeMonitor.REMINDER || ChangeMonitor.confirms(answer)) {
            found.addAll(endOfConfirmation(resource, history));
            return found;
        }
        return afterUnconfirmedChange(resource, node, answer, attempt);
    }

    /// Returns the next step after a change monitor that has not found the resource so far. A pending attempt is requested
    /// under the same number, and one that has timed out is followed by the next.
    private List<Difference> afterUnconfirmedChange(
            Primitive resource, Node node, HistoryEntry answer, int attempt) {
        if (answer.isPending()) return List.of(monitorOrReplace(resource, node, attempt));
        if (answer.hasTimedOut()) return List.of(monitorOrReplace(resource, node, attempt + 1));
        // The change monitor has not found the resource. `doubt` is present if that result is
        // inconclusive; otherwise the resource is replaced. If the confirmation has found the
        // resource since (WITHDRAWN), the change monitor is repeated.
        var doubt = situation.of(resource).change().doubt();
        if (doubt.isEmpty() || situation.of(resource).failed())
            return List.of(new Difference.Replaced(resource, node));
        if (doubt.get().stage() == InconclusiveChange.Stage.WITHDRAWN)
            return List.of(monitorOrReplace(resource, node, attempt + 1));
        return List.of(new Difference.Inconclusive(resource, node, doubt.get()));
    }

    /// Whether the only remaining failure is that of the confirmation monitor. A stop has ended this monitor, but its "not
    /// running" would stay in `crm_mon`.
    private boolean hasOnlyFailedConfirmation(Primitive resource, OperationHistory history) {
        return history.record().entries().stream()
                        .anyMatch(it -> it.isLastFailure() && InconclusiveChange.isConfirmation(it))
                && situation.ownFailCount(resource, history.node()) == 0;
    }

    /// Cancels the confirmation monitor and clears its failure. Pacemaker's tools and scheduler would mistake that for a failure
    /// of the VM.
    private static List<Difference> endOfConfirmation(
            Primitive resource, OperationHistory history) {
        String reason = "the changed parameters are accepted";
        var entries =
                history.record().entries().stream()
                        .filter(InconclusiveChange::isConfirmation)
                        .toList();
        // A monitor whose first run has failed has no regular entry, only that of its failure.
        boolean hasOnlyFailed = entries.stream().allMatch(HistoryEntry::isLastFailure);
        var steps = new ArrayList<Difference>(0);
        for (HistoryEntry entry : HistoryOrder.sorted(entries).reversed()) {
            var cancel = ReloadOrRestart.cancel(resource, history.node(), entry, reason);
            steps.add(hasOnlyFailed ? new Difference.FailedConfirmation(cancel) : cancel);
            if (entry.isLastFailure())
                steps.add(new Difference.ClearFailures(resource, history.node(), reason));
        }
        return steps;
    }

    /// Requests this attempt of the change monitor if it is allowed; otherwise the resource counts as replaced.
    private Difference monitorOrReplace(Primitive resource, Node node, int attempt) {
        return attempt <= MAX_ATTEMPTS && mayKeep(resource) && !namesGuestOfAnother(resource, node)
                ? new Difference.CheckNeeded(resource, node, attempt)
                : new Difference.Replaced(resource, node);
    }

    private static boolean isAnswer(HistoryEntry entry) {
        return ChangeMonitor.isResult(entry) || ChangeMonitor.confirms(entry);
    }

    /// Restarts a recurring monitor that is older than the change monitor. Its entry keeps its place in the history, before the
    /// change monitor's result, so a later failure would go unnoticed.
    private static List<Difference> withMonitorRestart(
            Primitive resource, Node node, HistoryEntry monitor, List<Difference> found) {
        return found.isEmpty() && !monitor.isLastFailure()
                ? List.of(
                        new Difference.Reschedule(
                                resource, node, monitor.task(), monitor.interval()))
                : found;
    }

    private static boolean isRestart(Difference difference) {
        return difference instanceof Difference.RestartNeeded restart
                && restart.task().equals(Task.START);
    }

    /// Whether the resource may keep running after a parameter change, with a change monitor instead of a restart.
    boolean mayKeep(Primitive resource) {
        var activity = situation.of(resource);
        return situation.follows(Behavior.KEEP_AFTER_CHANGE)
                && ChangeMonitor.isWantedFor(resource)
                && activity.active().stream()
                        .allMatch(node -> isMonitorHarmless(situation, resource, node))
                && activity.managed()
                && !activity.failed()
                && !activity.startPending();
    }

    /// Whether a change monitor has no side effects, whatever it finds. It must not overwrite the new definition file with
    /// that of the running guest (`sync_config_on_stop`), and its failure must not make SBD reset the host.
    public static boolean isMonitorHarmless(Situation situation, Primitive resource, Node node) {
        var inventory = situation.inventory();
        return !resource.agent()
                        .overwritesDefinition(situation.parameters(resource, Optional.of(node)))
                && !OperationOptions.of(
                                inventory, resource, Task.MONITOR, Interval.ONCE, Optional.of(node))
                        .failureResetsHost(inventory.options());
    }

    /// Whether the new parameters name another resource's guest. The host would find that guest running, and the former guest
    /// would keep running unmonitored.
    private boolean namesGuestOfAnother(Primitive resource, Node node) {
        var own = guest(resource, node);
        return own.isPresent()
                && situation.runningOn(node).stream()
                        .filter(other -> other != resource)
                        .anyMatch(other -> guest(other, node).equals(own));
    }

    private Optional<String> guest(Primitive vm, Node node) {
        return vm.agent().guest(situation.parameters(vm, Optional.of(node)));
    }
}
