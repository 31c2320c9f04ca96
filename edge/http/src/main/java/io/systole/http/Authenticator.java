package io.systole.http;

import io.systole.control.cluster.access.UserRole;
import io.systole.http.api.User;
import java.time.Instant;
import java.util.Optional;

/// Verifies passwords and looks up the roles of users, for the [ApiServer].
///
/// It is called by several threads at once, and may block.
public interface Authenticator {
    /// The user name with which the daemon of another host signs in.
    String DAEMON = User.DAEMON;

    /// Rejects all users.
    Authenticator REJECT_ALL =
            new Authenticator() {
                @Override
                public Optional<UserRole> withPassword(String user, String password) {
                    return Optional.empty();
                }

                @Override
                public Optional<UserRole> roleOf(String user) {
                    return Optional.empty();
                }
            };

    /// Verifies the password of a user who signs in over the network, and returns the user's role.
    ///
    /// @return empty if the password is wrong
    Optional<UserRole> withPassword(String user, String password);

    /// Returns the present role of a user who has signed in, or who calls through the UNIX socket and so needs no password. It is
    /// called for each request.
    ///
    /// @return empty if the user is not let in
    Optional<UserRole> roleOf(String user);

    /// Returns when any password was last changed, if that is known. Sessions that are older end.
    default Instant lastPasswordChange() {
        return Instant.EPOCH;
    }
}
