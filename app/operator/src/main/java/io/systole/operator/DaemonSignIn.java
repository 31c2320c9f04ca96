package io.systole.operator;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.control.access.UserRole;
import io.systole.http.SignIn;
import io.systole.operator.peer.Peer;
import java.security.MessageDigest;
import java.util.Optional;

/// Lets in the daemons of the other hosts, besides the users of this one.
///
/// @param secret by which this daemon knows the others
record DaemonSignIn(SignIn users, String secret) implements SignIn {
    @Override
    public Optional<UserRole> withPassword(String user, String password) {
        if (!user.equals(Peer.USER)) return users.withPassword(user, password);
        return MessageDigest.isEqual(password.getBytes(UTF_8), secret.getBytes(UTF_8))
                ? Optional.of(UserRole.VIEWER)
                : Optional.empty();
    }

    @Override
    public Optional<UserRole> ofThisHost(String user) {
        return user.equals(Peer.USER) ? Optional.of(UserRole.VIEWER) : users.ofThisHost(user);
    }
}
