package io.systole.scheduler.actions.notification;

import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.facts.inventory.Resource;

/// The four phases of clone notifications: `pre` before an operation and `post` after it, and a confirmation of each. A
/// confirmation is reached when all instances have been notified.
enum NotificationPhase {
    PRE("pre"),
    PRE_CONFIRMED("confirmed-pre"),
    POST("post"),
    POST_CONFIRMED("confirmed-post");

    private final String word;

    NotificationPhase(String word) {
        this.word = word;
    }

    String word() {
        return word;
    }

    boolean isPost() {
        return this == POST || this == POST_CONFIRMED;
    }

    /// Returns the phase in which all instances have answered this notification.
    NotificationPhase confirmation() {
        return isPost() ? POST_CONFIRMED : PRE_CONFIRMED;
    }

    TaskName task() {
        return this == PRE || this == POST ? Task.NOTIFY : Task.NOTIFIED;
    }

    /// Returns the key of this phase's action for the task, such as `db_post_notify_running_0` for a start. It names the task
    /// itself before the operation, and its completion afterwards.
    String key(Resource resource, TaskName task) {
        return keyFor(resource, isPost() ? task.completion() : task);
    }

    String keyFor(Resource resource, TaskName operation) {
        return resource.id() + "_" + word + "_notify_" + operation + "_0";
    }
}
