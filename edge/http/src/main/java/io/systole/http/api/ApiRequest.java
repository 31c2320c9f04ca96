package io.systole.http.api;

import io.systole.control.cluster.secret.Disclosure;
import java.util.Optional;

/// An HTTP request as the handler of a [Route] sees it, independent of the server library.
public interface ApiRequest {
    /// Returns the user, or empty if nobody is signed in.
    Optional<User> caller();

    /// Returns the user, or throws a [Refusal] if nobody is signed in.
    default User user() {
        return caller().orElseThrow(Refusal::notSignedIn);
    }

    /// Returns the client's address, for rate limiting.
    String address();

    /// Returns a path parameter, such as `id` in `/v1/resources/{id}`.
    String pathParameter(String name);

    /// Returns a query parameter.
    Optional<String> query(String name);

    /// Whether the query parameter is `true`.
    default boolean isSet(String name) {
        return query(name).filter("true"::equals).isPresent();
    }

    /// Returns the user's reason for the change, which is stored with it.
    default Optional<String> reason() {
        return query(Route.REASON).filter(reason -> !reason.isBlank());
    }

    /// Returns whether secrets are shown, or throws a [Refusal] if a viewer asks for them. A fence device's password would let a
    /// viewer switch hosts off.
    default Disclosure disclosure() {
        if (isSet(Route.SECRETS) && !user().mayChange())
            throw Refusal.of(
                    403,
                    "Not allowed",
                    "%s may see the cluster, but not its secrets.".formatted(user().name()),
                    "Ask without them, or ask somebody who may change the cluster.");
        return Disclosure.shownIf(isSet(Route.SECRETS));
    }

    Optional<String> header(String name);

    /// Returns the session token, if there is one.
    Optional<String> token();

    /// Returns the body, or throws a [Refusal] if it has the wrong type or is too long.
    String body();
}
