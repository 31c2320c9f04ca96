package io.systole.scheduler.notification;

import io.systole.model.TaskName;
import io.systole.scheduler.inventory.Resource;
import io.systole.scheduler.plan.Action;
import io.systole.scheduler.plan.PlanDraft;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/// The pseudo-actions (`points`) that mark the [NotificationPhase]s around one operation of a clone. A phase is missing if
/// the draft has no action for it.
record NotificationPhases(Map<NotificationPhase, Action> points) {
    NotificationPhases {
        points = new EnumMap<>(points);
    }

    /// Looks up the pseudo-actions around a task of this resource.
    static NotificationPhases around(PlanDraft draft, Resource resource, TaskName task) {
        var points = new EnumMap<NotificationPhase, Action>(NotificationPhase.class);
        for (NotificationPhase phase : NotificationPhase.values()) {
            draft.named(resource, phase.key(resource, task))
                    .ifPresent(point -> points.put(phase, point));
        }
        return new NotificationPhases(points);
    }

    Optional<Action> at(NotificationPhase phase) {
        return Optional.ofNullable(points.get(phase));
    }
}
