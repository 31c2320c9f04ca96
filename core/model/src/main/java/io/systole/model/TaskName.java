package io.systole.model;

import java.util.Optional;

/// The name of a task: a known {@link Task}, or any other name in a document. Its text is the name as written
/// in documents.
public sealed interface TaskName permits Task, OtherTask {
    static TaskName of(String text) {
        Task known = Task.BY_TEXT.get(text);
        return known == null ? new OtherTask(text) : known;
    }

    /// Either half of a live migration.
    default boolean isMigration() {
        return this == Task.MIGRATE_TO || this == Task.MIGRATE_FROM;
    }

    /// Whether it changes where or in which role a resource runs, as a monitor does not.
    default boolean changesState() {
        return switch (this) {
            case Task.START, Task.STOP, Task.PROMOTE, Task.DEMOTE -> true;
            default -> isMigration();
        };
    }

    /// The event that all instances of a group or clone have completed the task: `running` for `start`. A task
    /// without such an event returns itself.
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

    /// The task of each instance that leads to this event: `start` for `running`. Any other task returns
    /// itself.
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

    /// The opposite task, if there is one.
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
