package io.systole.http.api;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/// Maps session tokens to signed-in users. It keeps them in memory, so a restart ends all sessions.
final class Sessions {
    private static final Duration LONGEST_SILENCE = Duration.ofHours(2);

    private static final int MOST = 1000;
    private static final int TOKEN_BYTES = 32;

    private record Session(User user, long end, long lastUsed) {
        boolean isOver() {
            long now = System.nanoTime();
            return now - lastUsed > LONGEST_SILENCE.toNanos() || now - end > 0;
        }

        Session usedNow() {
            return new Session(user, end, System.nanoTime());
        }
    }

    private final SecureRandom random = new SecureRandom();

    /// Ordered by last use, the most recent at the end.
    private final SequencedMap<String, Session> sessions = new LinkedHashMap<>();

    /// @param longest the session's maximum lifetime, after which the password must be checked again
    /// @return a new token
    String open(User user, Duration longest) {
        byte[] bytes = new byte[TOKEN_BYTES];
        random.nextBytes(bytes);
        String token = Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
        open(token, user, longest);
        return token;
    }

    synchronized void open(String token, User user, Duration longest) {
        long now = System.nanoTime();
        sessions.putLast(token, new Session(user, now + longest.toNanos(), now));
        if (sessions.size() > MOST) sessions.pollFirstEntry();
    }

    synchronized Optional<User> find(String token) {
        Session session = sessions.remove(token);
        if (session == null || session.isOver()) return Optional.empty();
        sessions.putLast(token, session.usedNow());
        return Optional.of(session.user());
    }

    synchronized void close(String token) {
        sessions.remove(token);
    }
}
