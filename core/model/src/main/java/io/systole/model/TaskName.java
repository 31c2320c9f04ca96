package io.systole.model;

import java.util.Optional;

/// The name of an operation: a known {@link Task}, or any other name found in a CIB. `toString` returns it as the CIB spells
/// it.
public sealed interface TaskName permits Task, OtherTask {
    /// Returns the [Task] of this name if there is one, else a wrapper of the text.
    static TaskName of(String text) {
        Task known = Task.BY_TEXT.get(text);
        return known == null ? new OtherTask(text) : known;
    }

    /// Whether this is either half of a live migration.
    default boolean isMigration() {
        return this == Task.MIGRATE_TO || this == Task.MIGRATE_FROM;
    }

    /// Whether the task changes where or in which role a resource runs. A monitor does not.
    default boolean changesState() {
        return switch (this) {
            case Task.START, Task.STOP, Task.PROMOTE, Task.DEMOTE -> true;
            default -> isMigration();
        };
    }

    /// Returns the event that all instances of a group or clone have completed the task: `running` for `start`. A task without
    /// such an event returns itself.
    default TaskName completion() {
        return switch (this) {
            case Task.START -> Task.RUNNING;
            case Task.STOP -> Task.STOPPED;
            case Task.PROMOTE -> Task.PROMOTED;
            case Task.DEMOTE -> Task.DEMOTED;
            case Task.NOTIFY -> Task.NOTIFIED;
            default -> this;
        };
    }

    /// Returns the task of each instance that leads to this event: `start` for `running`. Any other task returns itself.
    default TaskName atomic() {
        return switch (this) {
            case Task.RUNNING -> Task.START;
            case Task.STOPPED -> Task.STOP;
            case Task.PROMOTED -> Task.PROMOTE;
            case Task.DEMOTED -> Task.DEMOTE;
            case Task.NOTIFIED -> Task.NOTIFY;
            default -> this;
        };
    }

    /// Returns the opposite task, if there is one.
    default Optional<TaskName> inverse() {
        return switch (this) {
            case Task.START -> Optional.of(Task.STOP);
            case Task.STOP -> Optional.of(Task.START);
            case Task.PROMOTE -> Optional.of(Task.DEMOTE);
            case Task.DEMOTE -> Optional.of(Task.PROMOTE);
            case Task.RUNNING -> Optional.of(Task.STOPPED);
            case Task.STOPPED -> Optional.of(Task.RUNNING);
            case Task.PROMOTED -> Optional.of(Task.DEMOTED);
            case Task.DEMOTED -> Optional.of(Task.PROMOTED);
            default -> Optional.empty();
        };
    }
}
