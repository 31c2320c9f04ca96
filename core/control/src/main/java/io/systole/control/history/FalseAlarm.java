package io.systole.control.history;

import io.systole.model.NodeName;
import java.time.Instant;

/// A monitor has failed, and the host, asked again, has found the resource running.
///
/// @param at      when the monitor failed
/// @param failure the agent's words, without secrets
public record FalseAlarm(Instant at, String resource, NodeName host, String failure) {

    public boolean concerns(String resourceOrHost) {
        return resource.equals(resourceOrHost) || host.isSame(resourceOrHost);
    }
}
