package io.systole.http;

import io.systole.control.access.UserRole;
import io.systole.http.api.User;
import java.util.Optional;

/// Knows the users of the cluster, and what they may do.
///
/// It is called by several threads at once, and may take its time.
public interface Authenticator {
    /// As this user the daemon of another host signs in.
    String DAEMON = User.DAEMON;

    /// Knows nobody.
    Authenticator NOBODY =
            new Authenticator() {
                @Override
                public Optional<UserRole> withPassword(String user, String password) {
                    return Optional.empty();
                }

                @Override
                public Optional<UserRole> ofThisHost(String user) {
                    return Optional.empty();
                }
            };

    /// Somebody who signs in from anywhere.
    ///
    /// @return empty if the password is wrong
    Optional<UserRole> withPassword(String user, String password);

    /// What a user may do now who has signed in, or calls through the UNIX socket and so needs no password. Asked for each request.
    ///
    /// @return empty if the user is not let in
    Optional<UserRole> ofThisHost(String user);
}
