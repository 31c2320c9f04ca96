package io.systole.scheduler.facts.constraint;

import io.systole.cib.config.ConstraintDefinition.OrderDefinition;
import io.systole.scheduler.facts.inventory.Resource;
import java.util.Optional;

/// The values of `on-move`: what happens to the `then` resource of an ordering when its `first` resource moves by a stop and a
/// start. The value is an attribute of the ordering. It can also be a meta-attribute of the dependent (`then`) resource, because
/// Pacemaker's tools reject unknown attributes of orderings.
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
