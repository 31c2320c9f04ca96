package io.systole.cib.status;

import io.systole.model.ExitCode;
import io.systole.model.Task;
import java.util.List;

/// What the latest result in one node's history says about a VM's domain on that node.
public enum RecordedPresence {
    /// There is no result.
    UNKNOWN,

    /// The VM was stopped, was not found, or has migrated away, or the node lacks its agent.
    GONE,

    /// An agent has found a domain, or has failed. That may be the paused copy of a migration.
    FOUND,

    /// The VM was started or has arrived there, and has not been probed since.
    PLACED;

    /// @param entries of one resource on one node
    public static RecordedPresence of(List<HistoryEntry> entries) {
        if (entries.isEmpty()) return UNKNOWN;
        RecordedPresence presence = UNKNOWN;
        for (HistoryEntry entry : HistoryOrder.withLateFailureLast(HistoryOrder.sorted(entries)))
            if (entry.isCompleted()) presence = presence.after(entry);
        return presence;
    }

    private RecordedPresence after(HistoryEntry entry) {
        return switch (entry.task()) {
            case Task.STOP, Task.MIGRATE_TO -> entry.succeeded() ? GONE : FOUND;
            case Task.START, Task.MIGRATE_FROM -> entry.succeeded() ? PLACED : FOUND;
            case Task.MONITOR -> {
                if (entry.exitCode() == ExitCode.NOT_RUNNING
                        || (entry.isProbe() && entry.exitCode() == ExitCode.NOT_INSTALLED))
                    yield GONE;
                yield entry.isProbe() || this != PLACED ? FOUND : PLACED;
            }
            default -> this;
        };
    }

    /// Whether the VM may be on the node.
    public boolean isActive() {
        return this == FOUND || this == PLACED;
    }
}
