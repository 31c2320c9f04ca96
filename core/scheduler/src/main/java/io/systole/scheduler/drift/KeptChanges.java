package io.systole.scheduler.drift;

import io.systole.cib.status.HistoryEntry;
import io.systole.model.ExecutionStatus;
import io.systole.model.Task;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.migrationhistory.ChangeCheck;
import io.systole.scheduler.situation.OperationHistory;
import io.systole.scheduler.situation.Situation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Puts a [ChangeCheck] in the place of the restart after a change of parameters, and reads its answer.
public final class KeptChanges {
    private static final int MOST_QUESTIONS = 3;

    private final Situation situation;

    KeptChanges(Situation situation) {
        this.situation = situation;
    }

    /// Whether it has `on-change=keep`. No monitor shows that a fence device, a connection or a container of a bundle
    /// fits its parameters.
    public static boolean areWantedFor(Primitive resource) {
        return resource.meta("on-change").filter("keep"::equalsIgnoreCase).isPresent()
                && !resource.isFenceDevice()
                && !resource.isConnection()
                && !resource.isBundled();
    }

    /// @param compare the differences of one entry by Pacemaker's rules
    List<Difference> differences(
            Primitive resource,
            OperationHistory history,
            Function<HistoryEntry, List<Difference>> compare) {
        Node node = history.node();
        List<HistoryEntry> entries = history.sinceStart();
        int asked = entries.size() - 1;
        while (asked >= 0 && !isAnswer(entries.get(asked))) asked--;
        var found = new ArrayList<Difference>(0);
        for (int at = 0; at < entries.size(); at++) {
            HistoryEntry entry = entries.get(at);
            if (at >= asked) found.addAll(compare.apply(entry));
            else if (entry.interval().isRecurring())
                found.addAll(renewed(resource, node, entry, compare.apply(entry)));
        }
        if (!found.isEmpty() && found.stream().anyMatch(KeptChanges::isRestart))
            // The recurring monitors go on with the old parameters until the answer is there.
            return mayKeep(resource) ? List.of(ask(resource, node, 1)) : found;
        if (asked < 0) return found;
        HistoryEntry answer = entries.get(asked);
        int question = ChangeCheck.question(answer);
        if (question == ChangeCheck.REMINDER || ChangeCheck.confirms(answer)) return found;
        if (answer.status() == ExecutionStatus.PENDING.code())
            return List.of(ask(resource, node, question));
        if (answer.status() == ExecutionStatus.TIMED_OUT.code())
            return List.of(ask(resource, node, question + 1));
        return List.of(new Difference.Replaced(resource, node));
    }

    private Difference ask(Primitive resource, Node node, int question) {
        return question <= MOST_QUESTIONS
                        && mayKeep(resource)
                        && !namesGuestOfAnother(resource, node)
                ? new Difference.CheckNeeded(resource, node, question)
                : new Difference.Replaced(resource, node);
    }

    private static boolean isAnswer(HistoryEntry entry) {
        return ChangeCheck.isResult(entry) || ChangeCheck.confirms(entry);
    }

    /// A recurring monitor keeps its place in the history, so one that is older than the check would fail unnoticed.
    private static List<Difference> renewed(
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

    boolean mayKeep(Primitive resource) {
        var activity = situation.of(resource);
        return switch (situation.inventory().policy()) {
            case PACEMAKER -> false;
            case CONTINUITY ->
                    areWantedFor(resource)
                            && activity.managed()
                            && !activity.failed()
                            && !activity.startPending();
        };
    }

    /// The host would find that guest running, and the former one would run on unwatched.
    private boolean namesGuestOfAnother(Primitive resource, Node node) {
        var own = guest(resource, node);
        return own.isPresent()
                && situation.runningOn(node).stream()
                        .filter(other -> other != resource)
                        .anyMatch(other -> guest(other, node).equals(own));
    }

    private Optional<String> guest(Primitive machine, Node node) {
        return machine.agent().guest(situation.parameters(machine, Optional.of(node)));
    }
}
