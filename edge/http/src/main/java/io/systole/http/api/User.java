package io.systole.http.api;

import io.systole.control.cluster.access.UserRole;
import java.util.Optional;

/// An authenticated user of the API, who may at least see the cluster.
///
/// @param mayChange whether the user may also change the cluster
public record User(String name, boolean mayChange) {
    /// The user name of the daemons of other hosts.
    public static final String DAEMON = "@systoled";

    /// @throws Refusal if the user may not change the cluster
    public void checkMayChange() {
        whyNotChange()
                .ifPresent(reason -> {
                    throw Refusal.of(403, "Not allowed", reason, "Ask somebody who may.");
                });
    }

    Optional<String> whyNotChange() {
        return mayChange ? Optional.empty() : Optional.of(UserRole.whyNotChange(name));
    }
}
