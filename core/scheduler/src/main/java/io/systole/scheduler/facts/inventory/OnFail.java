package io.systole.scheduler.facts.inventory;

import io.systole.model.Task;
import io.systole.model.TaskName;
import java.util.Locale;
import java.util.Optional;

/// The values of `on-fail`: the responses to a failed operation, in rising severity. The most severe of several failures counts.
public enum OnFail {
    IGNORE,
    DEMOTE,
    RESTART,
    /// Reconnect to the remote node, and fence it if necessary.
    RESET_REMOTE,
    /// Restart the VM or container that contains the failed resource.
    RESTART_CONTAINER,
    /// Move the resource off this node.
    BAN,
    /// Do nothing until an administrator intervenes.
    BLOCK,
    STOP,
    /// Move all resources off this node.
    STANDBY,
    FENCE;

    /// Returns the default response. A resource that can't be stopped is stopped by fencing its node; without fencing nothing can
    /// be done about it.
    static OnFail defaultFor(TaskName task, boolean fencingEnabled) {
        if (!task.equals(Task.STOP)) return RESTART;
        return fencingEnabled ? FENCE : BLOCK;
    }

    /// Parses a configured value; empty if it is invalid.
    static Optional<OnFail> parse(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "ignore", "nothing" -> Optional.of(IGNORE);
            case "demote" -> Optional.of(DEMOTE);
            case "restart" -> Optional.of(RESTART);
            case "restart-container" -> Optional.of(RESTART_CONTAINER);
            case "migrate" -> Optional.of(BAN);
            case "block" -> Optional.of(BLOCK);
            case "stop" -> Optional.of(STOP);
            case "standby" -> Optional.of(STANDBY);
            case "fence" -> Optional.of(FENCE);
            default -> Optional.empty();
        };
    }

    public boolean isMoreSevereThan(OnFail other) {
        return compareTo(other) > 0;
    }

    public OnFail orMoreSevere(OnFail other) {
        return isMoreSevereThan(other) ? this : other;
    }
}
