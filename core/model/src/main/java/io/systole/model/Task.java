package io.systole.model;

import java.util.HashMap;
import java.util.Map;

/// The operations and events that the scheduler and Pacemaker's executors know, such as `start` and `monitor`.
public enum Task implements TaskName {
    START("start"),

    /// The milestone of a collective whose start has completed. `STOPPED`, `PROMOTED`, `DEMOTED` and `NOTIFIED` are alike.
    RUNNING("running"),
    STOP("stop"),
    STOPPED("stopped"),
    PROMOTE("promote"),
    PROMOTED("promoted"),
    DEMOTE("demote"),
    DEMOTED("demoted"),
    MIGRATE_TO("migrate_to"),
    MIGRATE_FROM("migrate_from"),
    MONITOR("monitor"),
    /// Heartbeat's name for a monitor.
    ASYNC_MONITOR("asyncmon"),
    /// Cancels a recurring operation.
    CANCEL("cancel"),
    /// Makes the agent read changed parameters without a restart.
    RELOAD("reload-agent"),
    DELETE("delete"),
    FORGET_HISTORY("lrm_delete"),
    CLEAR_FAILCOUNT("clear_failcount"),
    NOTIFY("notify"),
    NOTIFIED("notified"),
    FENCE("stonith"),
    SHUTDOWN("do_shutdown"),
    /// Tells remote nodes that their maintenance state has changed.
    MAINTENANCE_NODES("maintenance_nodes");

    static final Map<String, Task> BY_TEXT = new HashMap<>();

    static {
        for (Task task : values()) BY_TEXT.put(task.text, task);
    }

    private final String text;

    Task(String text) {
        this.text = text;
    }

    @Override
    public String toString() {
        return text;
    }
}
