package io.systole.http.api;

import io.systole.control.secret.Disclosure;
import java.util.Optional;

/// A request that has come in.
public interface ApiRequest {
    /// Empty if nobody is signed in.
    Optional<User> caller();

    default User user() {
        return caller().orElseThrow(Refusal::notSignedIn);
    }

    /// Where it comes from, to recognise those that try too much.
    String address();

    /// A part of the path that differs from call to call.
    String part(String name);

    Optional<String> query(String name);

    /// Whether the query says `true`.
    default boolean isSet(String name) {
        return query(name).filter("true"::equals).isPresent();
    }

    /// Why the user wants the change, to be kept with it.
    default Optional<String> reason() {
        return query(Route.REASON).filter(reason -> !reason.isBlank());
    }

    /// Whoever is let in may read the whole document, and so may ask for its secrets.
    default Disclosure disclosure() {
        return Disclosure.shownIf(isSet(Route.SECRETS));
    }

    Optional<String> header(String name);

    /// The token of the session, if there is one.
    Optional<String> token();

    String body();
}
