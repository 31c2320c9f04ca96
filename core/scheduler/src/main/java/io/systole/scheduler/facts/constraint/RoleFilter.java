package io.systole.scheduler.facts.constraint;

import io.systole.model.Role;
import java.util.Optional;

/// Reads the roles in constraints. UNKNOWN means any role, an empty result an invalid one.
final class RoleFilter {
    private RoleFilter() {}

    /// Like [#read], but `Unpromoted` also means any role, as it does in the location constraints of Pacemaker.
    static Optional<Role> forLocation(Optional<String> text) {
        return read(text).map(role -> role == Role.UNPROMOTED ? Role.UNKNOWN : role);
    }

    /// Reads a role. A missing role and `Started` both mean any role.
    static Optional<Role> read(Optional<String> text) {
        if (text.isEmpty() || text.get().equalsIgnoreCase("Unknown"))
            return Optional.of(Role.UNKNOWN);
        return switch (Role.parse(text.get())) {
            case UNKNOWN -> Optional.empty();
            case STARTED -> Optional.of(Role.UNKNOWN);
            case Role role -> Optional.of(role);
        };
    }
}
