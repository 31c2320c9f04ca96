package io.systole.scheduler.facts.migrationhistory;

import io.systole.cib.status.HistoryEntry;
import io.systole.model.AnnotatedStepNumber.Note;
import io.systole.model.LenientParser;
import io.systole.model.Task;
import io.systole.scheduler.facts.inventory.Primitive;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// The settings of an extra monitor that runs after a live migration, and helpers that find its results in a history. A VM's
/// service may not have survived the migration, and `migrate_from` can't detect that. Only the policy `continuity` uses it.
///
/// | meta-attribute | default | meaning |
/// |---|---|---|
/// | `migration-check` | none | OCF check level of a monitor that runs once after each live migration |
/// | `on-migration-check-fail` | `alert` | `alert`: the failure is reported and nothing is stopped; `restart`: the resource is recovered |
///
/// The operation is a `monitor` with the meta-attribute `migration_check`. Its result is distinguished from that of a probe by
/// the step number ([AnnotatedStepNumber]). The result "not running" counts like that of any other monitor.
///
/// The monitor also runs if no arrival was recorded, but probes find the resource on the target and not on the source. The probes
/// give the same answers if a failed migration has left a paused domain on the target, and the guest then died on the source.
/// Only this monitor can distinguish the two cases.
///
/// @param level  the OCF check level, greater than 0
/// @param answer what happens if the monitor fails
public record ArrivalMonitor(int level, Answer answer) {
    /// The meta-attribute that enables the monitor and sets its level.
    public static final String NAME = "migration-check";

    /// The values of `on-migration-check-fail`.
    public enum Answer {
        ALERT,
        RESTART;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// Returns empty unless a level greater than 0 is set.
    public static Optional<ArrivalMonitor> of(Primitive resource) {
        int level = (int) LenientParser.integer(resource.meta(NAME).orElse("")).orElse(0);
        return level > 0
                ? Optional.of(new ArrivalMonitor(level, answerOf(resource)))
                : Optional.empty();
    }

    /// Returns the response to a failure of the monitor, even if `migration-check` is no longer configured.
    public static Answer answerOf(Primitive resource) {
        return resource.meta("on-migration-check-fail")
                        .filter(Answer.RESTART.name()::equalsIgnoreCase)
                        .isPresent()
                ? Answer.RESTART
                : Answer.ALERT;
    }

    /// Whether the entry is the result of an arrival monitor.
    public static boolean isResult(HistoryEntry entry) {
        return entry.note() instanceof Note.ArrivalCheck;
    }

    /// Returns the entries without the results of arrival monitors.
    public static List<HistoryEntry> withoutResults(List<HistoryEntry> entries) {
        for (HistoryEntry entry : entries)
            if (isResult(entry)) return entries.stream().filter(it -> !isResult(it)).toList();
        return entries;
    }

    /// Whether the resource has arrived on the node and no arrival monitor has completed since, for example because the
    /// transition was interrupted.
    ///
    /// @param entries of one node, oldest first
    public static boolean isDue(List<HistoryEntry> entries) {
        boolean due = false;
        for (HistoryEntry entry : entries) {
            if (entry.isPending()) continue;
            due =
                    switch (entry.task()) {
                        case Task.MIGRATE_FROM -> entry.succeeded();
                        case Task.START, Task.STOP, Task.MIGRATE_TO -> false;
                        // The monitor that follows a change of parameters (`on-change=keep`) counts
                        // as the check, too.
                        case Task.MONITOR ->
                                due && !isResult(entry) && !ChangeMonitor.isResult(entry);
                        default -> due;
                    };
        }
        return due;
    }
}
