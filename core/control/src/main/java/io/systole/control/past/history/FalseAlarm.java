package io.systole.control.past.history;

import io.systole.model.NodeName;
import java.time.Instant;

/// A past monitor failure after which the repeated monitor found the resource running.
///
/// @param at      when the monitor failed
/// @param failure the agent's message, with secrets masked
public record FalseAlarm(Instant at, String resource, NodeName host, String failure) {

    public boolean concerns(String resourceOrHost) {
        return resource.equals(resourceOrHost) || host.isSame(resourceOrHost);
    }
}
