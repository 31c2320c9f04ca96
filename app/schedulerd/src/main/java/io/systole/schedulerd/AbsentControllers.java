package io.systole.schedulerd;

import io.systole.cib.document.Element;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Gives a host whose controller has died a while to have it back.
///
/// Pacemaker starts the controller again within seconds, and the host's resources keep running. But the next coordinator may ask
/// before that, and then any scheduler takes the host for lost: it would be fenced with all that runs well there. A host that
/// has left the membership is another matter: it is not waited for.
final class AbsentControllers {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Map<String, Instant> absentSince = new HashMap<>();

    /// A host that is worth waiting for now.
    Optional<String> awaited(Element document, Instant now) {
        Optional<String> awaited = Optional.empty();
        for (Element state : document.child("status").map(Element::children).orElse(List.of())) {
            String host = state.attribute("uname", "");
            if (!isWithoutController(state)) {
                absentSince.remove(host);
                continue;
            }
            Instant since = absentSince.computeIfAbsent(host, _ -> now);
            if (now.isBefore(since.plus(PATIENCE))) awaited = Optional.of(host);
        }
        return awaited;
    }

    private static boolean isWithoutController(Element state) {
        return state.is("node_state")
                && state.attribute("remote_node").isEmpty()
                && isYes(state.attribute("in_ccm", ""))
                && !isYes(state.attribute("crmd", ""))
                && state.attribute("expected", "").equals("member");
    }

    /// Since 2.1.7 both attributes hold the time since when it is so, or 0.
    static boolean isYes(String value) {
        return switch (value) {
            case "", "0", "false", "offline" -> false;
            default -> true;
        };
    }
}
