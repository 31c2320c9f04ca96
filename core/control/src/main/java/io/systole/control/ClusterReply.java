package io.systole.control;

import java.util.Optional;
import java.util.function.Consumer;

/// The cluster's reply to a change, a fencing, a clean-up or a reboot: accepted, refused with a reason, or outdated.
public sealed interface ClusterReply {

    record Accepted() implements ClusterReply {}

    /// @param reason for the operator, to be used within a sentence
    record Refused(String reason) implements ClusterReply {}

    /// The refusal of a change that is based on a former configuration. [CibStore#update] derives such a change again.
    record Outdated() implements ClusterReply {
        public static final String REASON = "the configuration has changed meanwhile";
    }

    static ClusterReply accepted() {
        return new Accepted();
    }

    default boolean isAccepted() {
        return this instanceof Accepted;
    }

    /// Passes the reason of a refusal to the action.
    default void ifRefused(Consumer<String> action) {
        refusal().ifPresent(action);
    }

    /// Returns the reason of a refusal, for callers that turn it into a message.
    default Optional<String> refusal() {
        return switch (this) {
            case Accepted _ -> Optional.empty();
            case Refused(var reason) -> Optional.of(reason);
            case Outdated _ -> Optional.of(Outdated.REASON);
        };
    }
}
