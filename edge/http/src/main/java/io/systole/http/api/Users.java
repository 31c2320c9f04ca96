package io.systole.http.api;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/// Signs users in by password, and recognizes them by their session cookie or basic authentication. It limits wrong passwords for
/// each address.
public final class Users {
    private static final int FAILURES_A_MINUTE = 10;

    /// The most passwords that may wait for their check, which is done one at a time. An address can fill only half of this
    /// queue, because a waiting password counts against its limit of failures.
    private static final int MOST_WAITING = 2 * FAILURES_A_MINUTE;

    /// How long a session cookie is valid: a working day.
    private static final Duration LONGEST_COOKIE = Duration.ofHours(12);

    /// How long an `Authorization` header is accepted before its password is checked again.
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
    private final Sessions sessions;
    private final RateLimit failures = new RateLimit(FAILURES_A_MINUTE);
    private final Semaphore waiting = new Semaphore(MOST_WAITING);

    /// The headers that are being checked. The parallel requests of a script share one check.
    private final Map<String, CompletableFuture<Optional<User>>> checks = new ConcurrentHashMap<>();

    public Users(Passwords passwords, Supplier<Instant> lastPasswordChange) {
        sessions = new Sessions(lastPasswordChange);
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
        var own = new CompletableFuture<Optional<User>>();
        var running = checks.putIfAbsent(header, own);
        // Wait for the parallel check of the same header. If it finds no user, check again, so that
        // this request gets its own refusal.
        if (running != null) return running.join().or(() -> checkHeader(header, address));
        Optional<User> user = Optional.empty();
        try {
            user = checkHeader(header, address);
            return user;
        } finally {
            own.complete(user);
            checks.remove(header, own);
        }
    }

    private Optional<User> checkHeader(String header, String address) {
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
        // A password counts as wrong until it is checked, so that parallel attempts can't exceed
        // the limit.
        failures.take(address, "Too many wrong passwords came from " + address + ".");
        boolean isWrong = false;
        try {
            Optional<User> user = checkInTurn(name, password);
            isWrong = user.isEmpty();
            return user;
        } finally {
            if (!isWrong) failures.giveBack(address);
        }
    }

    private Optional<User> checkInTurn(String name, String password) {
        if (!waiting.tryAcquire())
            throw Refusal.of(
                    429,
                    "Too many requests",
                    "Too many passwords are waiting to be checked.",
                    "Try again in a few seconds.");
        try {
            return passwords.check(name, password);
        } finally {
            waiting.release();
        }
    }

    /// @return the token for the cookie
    String signIn(User user) {
        return sessions.open(user, LONGEST_COOKIE);
    }

    void signOut(String token) {
        sessions.close(token);
    }
}
