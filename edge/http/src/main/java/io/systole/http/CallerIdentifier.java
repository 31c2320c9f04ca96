package io.systole.http;

import io.javalin.http.Context;
import io.systole.control.cluster.access.UserRole;
import io.systole.http.api.Refusal;
import io.systole.http.api.User;
import io.systole.http.api.Users;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.Optional;
import jdk.net.ExtendedSocketOptions;
import org.eclipse.jetty.ee10.servlet.ServletContextRequest;
import org.eclipse.jetty.io.SocketChannelEndPoint;
import org.eclipse.jetty.server.ConnectionMetaData;
import org.eclipse.jetty.server.Request;

/// Identifies the user of an HTTP request: by the peer of the UNIX socket, by a session cookie, or by basic authentication.
record CallerIdentifier(Authenticator signIn, Users users) {
    static final String COOKIE = "systole";

    private static final String ROOT = "root";

    /// Returns the user, or empty unless the caller is signed in and may see the cluster.
    Optional<User> of(Context context) {
        return switch (Connectors.kind(connection(context).getConnector())) {
            // The loopback port serves only a simulated cluster, where everybody may do everything.
            case LOOPBACK ->
                    Optional.of(new User(System.getProperty("user.name"), /* mayChange= */ true));
            case UNIX_SOCKET -> localUser(peer(connection(context)));
            case TLS ->
                    users.find(
                                    Optional.ofNullable(context.cookie(COOKIE)),
                                    Optional.ofNullable(context.header("Authorization")),
                                    context.ip())
                            .flatMap(known -> localUser(known.name()));
        };
    }

    /// Whether a user who was let in a while ago may still see the cluster.
    boolean mayStillSee(Context context, User user) {
        try {
            return switch (Connectors.kind(connection(context).getConnector())) {
                case LOOPBACK -> true;
                case UNIX_SOCKET -> localUser(user.name()).isPresent();
                case TLS -> localUser(user.name()).isPresent() && !isOlderThanAPassword(context);
            };
        } catch (Refusal excluded) {
            return false;
        }
    }

    private boolean isOlderThanAPassword(Context context) {
        Instant change = signIn.lastPasswordChange();
        long began =
                Request.getTimeStamp(ServletContextRequest.getServletContextRequest(context.req()));
        return change.toEpochMilli() > began && !change.isAfter(Instant.now());
    }

    static ConnectionMetaData connection(Context context) {
        return ServletContextRequest.getServletContextRequest(context.req())
                .getConnectionMetaData();
    }

    /// Looks up the present role of a user of this host. Root may always change the cluster.
    private Optional<User> localUser(String name) {
        return name.equals(ROOT)
                ? Optional.of(new User(name, /* mayChange= */ true))
                : signIn.roleOf(name).map(role -> user(name, role));
    }

    /// @throws Refusal if the user may not see the cluster
    static User user(String name, UserRole role) {
        return switch (role) {
            case OPERATOR -> new User(name, /* mayChange= */ true);
            case VIEWER -> new User(name, /* mayChange= */ false);
            case EXCLUDED ->
                    throw Refusal.of(403, "Not allowed", UserRole.whyNotSee(name), UserRole.REMEDY);
        };
    }

    /// Returns the name of the user at the other end of the UNIX socket, as the kernel reports it.
    private static String peer(ConnectionMetaData connection) {
        var end = (SocketChannelEndPoint) connection.getConnection().getEndPoint();
        try {
            return end.getChannel().getOption(ExtendedSocketOptions.SO_PEERCRED).user().getName();
        } catch (IOException gone) {
            throw new UncheckedIOException("The caller has gone", gone);
        }
    }
}
