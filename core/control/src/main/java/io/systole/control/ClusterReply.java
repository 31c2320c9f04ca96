package io.systole.control;

import java.util.Optional;
import java.util.function.Consumer;

/// The cluster's reply to a change, a fencing, a clean-up or a reboot: accepted, or refused with a reason.
public sealed interface ClusterReply {

    record Accepted() implements ClusterReply {}

    /// @param reason for the operator, to be used within a sentence
    record Refused(String reason) implements ClusterReply {}

    static ClusterReply accepted() {
        return new Accepted();
    }

    /// The refusal of a change that is based on a former configuration.
    static ClusterReply outdated() {
        return new Refused("the configuration has changed meanwhile");
    }

    default boolean isAccepted() {
        return this instanceof Accepted;
    }

    /// Passes the reason of a refusal to the action.
    default void ifRefused(Consumer<String> action) {
        if (this instanceof Refused(var reason)) action.accept(reason);
    }

    /// Returns the reason of a refusal, for callers that turn it into a message.
    default Optional<String> refusal() {
        return this instanceof Refused(var reason) ? Optional.of(reason) : Optional.empty();
    }
}
