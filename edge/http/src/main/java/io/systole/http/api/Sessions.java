package io.systole.http.api;

import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Supplier;

/// Maps session tokens to signed-in users. It keeps them in memory, so a restart ends all sessions. So does a change of any password.
final class Sessions {
    private static final Duration IDLE_TIMEOUT = Duration.ofHours(2);

    /// Beyond this number, the session that was used least recently ends.
    private static final int MAX_SESSIONS = 1000;

    private static final int TOKEN_BYTES = 32;

    /// @param end when the lifetime is over. Both times are values of [System#nanoTime]
    private record Session(User user, long end, long lastUsed) {
        boolean isOver() {
            long now = System.nanoTime();
            return now - lastUsed > IDLE_TIMEOUT.toNanos() || now - end > 0;
        }

        Session usedNow() {
            return new Session(user, end, System.nanoTime());
        }
    }

    private final SecureRandom random = new SecureRandom();

    /// Ordered by last use, the most recent at the end.
    private final SequencedMap<String, Session> sessions = new LinkedHashMap<>();

    private final Supplier<Instant> lastPasswordChange;
    private Instant knownChange;

    Sessions(Supplier<Instant> lastPasswordChange) {
        this.lastPasswordChange = lastPasswordChange;
        knownChange = lastPasswordChange.get();
    }

    private void endAfterPasswordChange() {
        Instant change = lastPasswordChange.get();
        if (!change.equals(knownChange)) sessions.clear();
        knownChange = change;
    }

    /// Opens a session with a random token.
    ///
    /// @param longest the session's maximum lifetime, after which the password must be checked again
    /// @return a new token
    String open(User user, Duration longest) {
        byte[] bytes = new byte[TOKEN_BYTES];
        random.nextBytes(bytes);
        String token = Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
        open(token, user, longest);
        return token;
    }

    /// Opens a session whose token the caller has chosen, such as an `Authorization` header that was just verified.
    synchronized void open(String token, User user, Duration longest) {
        endAfterPasswordChange();
        long now = System.nanoTime();
        sessions.putLast(token, new Session(user, now + longest.toNanos(), now));
        if (sessions.size() > MAX_SESSIONS) sessions.pollFirstEntry();
    }

    /// Returns the user of a session that has not expired, and restarts its idle timeout.
    synchronized Optional<User> find(String token) {
        endAfterPasswordChange();
        Session session = sessions.remove(token);
        if (session == null || session.isOver()) return Optional.empty();
        sessions.putLast(token, session.usedNow());
        return Optional.of(session.user());
    }

    synchronized void close(String token) {
        sessions.remove(token);
    }
}
