package io.systole.cib.status;

import io.systole.model.LenientParser;
import java.util.Optional;

/// The `transition-key` of a history entry, `ACTION:TRANSITION:EXPECTED:UUID`. It identifies the action and the transition that
/// the operation belonged to, and has the expected exit code.
public record TransitionKey(long action, long transition, int expectedExitCode, String uuid) {
    public static Optional<TransitionKey> parse(String text) {
        int first = text.indexOf(':');
        int second = text.indexOf(':', first + 1);
        int third = text.indexOf(':', second + 1);
        if (first < 0 || second < 0 || third < 0 || third == text.length() - 1)
            return Optional.empty();
        var action = LenientParser.integer(text, 0, first);
        var transition = LenientParser.integer(text, first + 1, second);
        var expected = LenientParser.integer(text, second + 1, third);
        if (action.isEmpty() || transition.isEmpty() || expected.isEmpty()) return Optional.empty();
        return Optional.of(
                new TransitionKey(
                        action.getAsLong(),
                        transition.getAsLong(),
                        (int) expected.getAsLong(),
                        text.substring(third + 1)));
    }

    /// Reads the key from a `transition-magic`: `STATUS:RC;KEY`.
    public static Optional<TransitionKey> ofMagic(String magic) {
        int at = magic.indexOf(';');
        return at < 0 ? Optional.empty() : parse(magic.substring(at + 1));
    }

    @Override
    public String toString() {
        return action + ":" + transition + ":" + expectedExitCode + ":" + uuid;
    }
}
