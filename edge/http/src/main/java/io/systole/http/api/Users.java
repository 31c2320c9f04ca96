package io.systole.http.api;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;

/// Signs users in by password, and recognizes them by their session cookie or basic authentication. It limits wrong passwords for
/// each address.
public final class Users {
    private static final int FAILURES_A_MINUTE = 10;

    /// A working day.
    private static final Duration LONGEST_COOKIE = Duration.ofHours(12);

    private static final Duration LONGEST_HEADER = Duration.ofMinutes(10);
    private static final String BASIC = "Basic ";

    /// Checks a password.
    @FunctionalInterface
    public interface Passwords {
        /// Returns the user, or empty if the password is wrong.
        ///
        /// @throws Refusal if the user may not see the cluster
        Optional<User> check(String user, String password);
    }

    private final Passwords passwords;
    private final Sessions sessions = new Sessions();
    private final RateLimit failures = new RateLimit(FAILURES_A_MINUTE);

    public Users(Passwords passwords) {
        this.passwords = passwords;
    }

    /// Returns the user for this cookie, or for the header `Authorization`, which programs send instead.
    public Optional<User> find(
            Optional<String> token, Optional<String> authorization, String address) {
        return token.flatMap(sessions::find)
                .or(() ->
                        authorization
                                .filter(header -> header.startsWith(BASIC))
                                .flatMap(header -> withHeader(header, address)));
    }

    /// Checking a password is slow, so after the first time the header serves as a session token.
    private Optional<User> withHeader(String header, String address) {
        Optional<User> known = sessions.find(header);
        if (known.isPresent()) return known;
        String[] parts = decoded(header.substring(BASIC.length())).split(":", 2);
        Optional<User> user =
                parts.length < 2 ? Optional.empty() : check(parts[0], parts[1], address);
        user.ifPresent(it -> sessions.open(header, it, LONGEST_HEADER));
        return user;
    }

    private static String decoded(String text) {
        try {
            return new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException malformed) {
            return "";
        }
    }

    Optional<User> check(String name, String password, String address) {
        failures.check(address, "Too many wrong passwords came from " + address + ".");
        Optional<User> user = passwords.check(name, password);
        if (user.isEmpty()) failures.count(address);
        return user;
    }

    /// @return the token for the cookie
    String signIn(User user) {
        return sessions.open(user, LONGEST_COOKIE);
    }

    void signOut(String token) {
        sessions.close(token);
    }
}
