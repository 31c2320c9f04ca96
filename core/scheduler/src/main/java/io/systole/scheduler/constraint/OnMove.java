package io.systole.scheduler.constraint;

import io.systole.cib.config.ConstraintDefinition.OrderDefinition;
import io.systole.scheduler.inventory.Resource;
import java.util.Optional;

/// The values of `on-move`: what happens to the dependent resource of an ordering while the first one moves and can't migrate
/// live. Configured by the ordering's attribute `on-move`, or by a meta-attribute of the dependent resource, because Pacemaker's
/// tools reject unknown attributes of orderings.
public enum OnMove {
    /// Not configured.
    UNSPECIFIED,
    /// The dependent resource restarts.
    RESTART,
    /// The dependent resource keeps running.
    KEEP;

    public static final String NAME = "on-move";

    static OnMove of(OrderDefinition order) {
        return named(order.attribute(NAME));
    }

    static OnMove of(Resource then) {
        return named(then.meta(NAME));
    }

    private static OnMove named(Optional<String> text) {
        return switch (text.orElse("")) {
            case "restart" -> RESTART;
            case "keep" -> KEEP;
            default -> UNSPECIFIED;
        };
    }
}
