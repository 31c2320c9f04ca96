package io.systole.operator;

import io.systole.control.cluster.access.UserRole;
import io.systole.http.Authenticator;
import io.systole.operator.peer.Peer;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;

/// Authenticates the daemons of the other hosts, as viewers, and delegates all other users of the API to `users`.
///
/// @param isProof whether a password shows that the caller is such a daemon
record PeerAuthenticator(Authenticator users, Predicate<String> isProof) implements Authenticator {
    @Override
    public Optional<UserRole> withPassword(String user, String password) {
        if (!user.equals(Peer.USER)) return users.withPassword(user, password);
        return isProof.test(password) ? Optional.of(UserRole.VIEWER) : Optional.empty();
    }

    @Override
    public Optional<UserRole> roleOf(String user) {
        return user.equals(Peer.USER) ? Optional.of(UserRole.VIEWER) : users.roleOf(user);
    }

    @Override
    public Instant lastPasswordChange() {
        return users.lastPasswordChange();
    }
}
