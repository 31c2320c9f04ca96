package io.systole.http.api;

import io.systole.http.api.ApiResponse.Data;
import io.systole.http.api.Route.Access;
import io.systole.http.api.Route.Content;
import io.systole.http.api.Route.Verb;
import io.systole.model.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/// The API routes that sign in, sign out, and show the present user's rights.
final class SessionRoutes {
    private static final String PATH = "/v1/session";

    public record Credentials(String user, String password) {}

    /// @param reason why the user may change nothing
    /// @param host   the host that answers
    /// @param version that of Systole on this host
    public record Session(
            String user,
            boolean mayChange,
            Optional<String> reason,
            Optional<NodeName> host,
            String version) {}

    private SessionRoutes() {}

    static List<Route> of(Users users, Supplier<Optional<NodeName>> host, String version) {
        Function<User, Session> session =
                user ->
                        new Session(
                                user.name(),
                                user.mayChange(),
                                user.whyNotChange(),
                                host.get(),
                                version);
        return List.of(
                Route.get(
                        PATH,
                        Session.class,
                        "Who is signed in",
                        call -> Data.of(session.apply(call.user()))),
                new Route(
                        Verb.POST,
                        PATH,
                        Access.EVERYBODY,
                        "Sign in. The answer sets a cookie",
                        /* queries= */ List.of(),
                        new Content.Data(Credentials.class),
                        new Content.Data(Session.class),
                        call -> signIn(users, call, Route.read(call, Credentials.class), session)),
                new Route(
                        Verb.DELETE,
                        PATH,
                        Access.EVERYBODY,
                        "Sign out",
                        /* queries= */ List.of(),
                        new Content.Nothing(),
                        new Content.Nothing(),
                        call -> {
                            call.token().ifPresent(users::signOut);
                            // An empty token deletes the cookie.
                            return new ApiResponse.Session(/* token= */ "", new ApiResponse.Done());
                        }));
    }

    private static ApiResponse signIn(
            Users users,
            ApiRequest call,
            Credentials credentials,
            Function<User, Session> session) {
        User user =
                users.check(credentials.user(), credentials.password(), call.address())
                        .orElseThrow(() ->
                                Refusal.of(
                                        401,
                                        "Not signed in",
                                        "User and password do not fit.",
                                        "Users of this host in the group haclient may sign in."));
        return new ApiResponse.Session(users.signIn(user), Data.of(session.apply(user)));
    }
}
