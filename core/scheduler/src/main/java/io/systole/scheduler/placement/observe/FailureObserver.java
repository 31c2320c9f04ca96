package io.systole.scheduler.placement.observe;

import io.systole.cib.status.HistoryEntry;
import io.systole.model.ExecutionStatus;
import io.systole.model.ExitCode;
import io.systole.model.Score;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.situation.FailedOperation;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.observe.FailureSummary.Detail;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Builds the [FailureSummary]: the fail counts and failed operations for display.
final class FailureObserver {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("EEE MMM ppd HH:mm:ss yyyy", Locale.ROOT)
                    .withZone(ZoneOffset.UTC);

    private final Situation situation;

    FailureObserver(Situation situation) {
        this.situation = situation;
    }

    FailureSummary observe() {
        // A masked failure is a probe that only found the resource not to be installed.
        var operations =
                situation.failedOperations().stream()
                        .filter(failed -> !failed.masked())
                        .map(FailureObserver::operation)
                        .toList();
        return new FailureSummary(counts(), operations);
    }

    private List<FailureSummary.OnNode> counts() {
        var byNode = new LinkedHashMap<Node, List<FailureSummary.Count>>();
        for (var history : situation.histories()) {
            if (!situation.of(history.node()).online()) continue;
            int failures = situation.ownFailCount(history.resource(), history.node());
            if (failures <= 0) continue;
            byNode.computeIfAbsent(history.node(), _ -> new ArrayList<>())
                    .add(
                            new FailureSummary.Count(
                                    history.record().id(),
                                    new Score(history.resource().options().migrationThreshold()),
                                    new Score(failures),
                                    history.node()
                                            .lastFailure(history.resource().baseId())
                                            .map(TIME::format)));
        }
        return byNode.entrySet().stream()
                .map(entry -> new FailureSummary.OnNode(entry.getKey().name(), entry.getValue()))
                .toList();
    }

    /// Describes a failed operation, with the details and the wording of Pacemaker's status display.
    private static FailureSummary.Operation operation(FailedOperation failed) {
        var entry = failed.entry();
        var details = new ArrayList<Detail>();
        details.add(new Detail("call", Long.toString(entry.callId()), /* quoted= */ false));
        String status =
                ExecutionStatus.of(entry.status())
                        .map(ExecutionStatus::toString)
                        .orElse("UNKNOWN!");
        details.add(new Detail("status", status, /* quoted= */ true));
        entry.attribute("exit-reason")
                .filter(reason -> !reason.isEmpty())
                .ifPresent(reason ->
                        details.add(new Detail("exitreason", reason, /* quoted= */ true)));
        if (entry.lastChange() > 0)
            details.add(new Detail("last-rc-change", time(entry.lastChange()), /* quoted= */ true));
        duration(entry, "queue-time")
                .ifPresent(ms -> details.add(new Detail("queued", ms, /* quoted= */ false)));
        duration(entry, "exec-time")
                .ifPresent(ms -> details.add(new Detail("exec", ms, /* quoted= */ false)));
        return new FailureSummary.Operation(
                entry.key(),
                failed.node().name().value(),
                ExitCode.text(entry.exitCode()),
                entry.exitCode(),
                details);
    }

    private static Optional<String> duration(HistoryEntry entry, String attribute) {
        return entry.attribute(attribute).map(millis -> millis + "ms");
    }

    private static String time(long epochSeconds) {
        return TIME.format(Instant.ofEpochSecond(epochSeconds));
    }
}
