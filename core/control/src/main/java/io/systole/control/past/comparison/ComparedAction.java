package io.systole.control.past.comparison;

import io.systole.model.InstanceName;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.model.TaskName;
import java.util.Optional;
import java.util.function.Function;

/// A step of a transition, reduced to what [PlanComparison] compares. Monitors, notifications and bookkeeping are left out.
///
/// @param subject the resource without its instance number, because schedulers may number differently; for a fencing, the host
/// @param target  where a migration goes
public record ComparedAction(String subject, Kind kind, NodeName host, Optional<NodeName> target) {
    /// The kinds of action, in the order in which they happen to one subject.
    public enum Kind {
        FENCE,
        UNFENCE,
        DEMOTE,
        MIGRATE,
        STOP,
        START,
        PROMOTE,
        RELOAD;

        /// Returns whether the action stops, demotes or moves a running resource, or calls a fence device.
        boolean disturbs() {
            return switch (this) {
                case FENCE, UNFENCE, DEMOTE, MIGRATE, STOP -> true;
                case START, PROMOTE, RELOAD -> false;
            };
        }
    }

    /// @param meta the step's meta-attributes by name
    static Optional<ComparedAction> of(
            TaskName task,
            Optional<String> resource,
            NodeName host,
            Function<String, Optional<String>> meta) {
        String subject = resource.map(InstanceName::base).orElse(host.value());
        Kind kind = kind(task, meta).orElse(null);
        if (kind == null) return Optional.empty();
        var target = meta.apply("migrate_target").filter(_ -> kind == Kind.MIGRATE);
        return Optional.of(new ComparedAction(subject, kind, host, target.map(NodeName::new)));
    }

    private static Optional<Kind> kind(TaskName task, Function<String, Optional<String>> meta) {
        return Optional.ofNullable(
                switch (task) {
                    case Task.FENCE ->
                            meta.apply("stonith_action").orElse("").equals("on")
                                    ? Kind.UNFENCE
                                    : Kind.FENCE;
                    case Task.DEMOTE -> Kind.DEMOTE;
                    case Task.MIGRATE_TO -> Kind.MIGRATE;
                    case Task.STOP -> Kind.STOP;
                    case Task.START -> Kind.START;
                    case Task.PROMOTE -> Kind.PROMOTE;
                    case Task.RELOAD -> Kind.RELOAD;
                    default -> null;
                });
    }

    boolean concernsHost() {
        return kind == Kind.FENCE || kind == Kind.UNFENCE;
    }
}
