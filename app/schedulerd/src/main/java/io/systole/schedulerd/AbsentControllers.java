package io.systole.schedulerd;

import io.systole.cib.document.Element;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Delays scheduling for up to 30 s after a host's Pacemaker controller has died, so that the host is not fenced.
///
/// Pacemaker restarts the controller within seconds, and the host's resources keep running. But the next DC may request a plan
/// before the restart, and any scheduler would then fence the host with all its healthy resources. A host that has left the
/// membership is not waited for.
final class AbsentControllers {
    private static final Duration MAX_WAIT = Duration.ofSeconds(30);

    private final Map<String, Instant> absentSince = new HashMap<>();

    /// Records since when each controller has been absent, and returns a host that scheduling should still wait for. Call
    /// it for each request.
    Optional<String> awaited(Element document, Instant now) {
        absentSince.keySet().retainAll(hostsIn(document));
        Optional<String> awaited = Optional.empty();
        for (Element state : document.child("status").map(Element::children).orElse(List.of())) {
            String host = state.attribute("uname", "");
            if (!isWithoutController(state)) {
                absentSince.remove(host);
                continue;
            }
            Instant since = absentSince.computeIfAbsent(host, _ -> now);
            if (now.isBefore(since.plus(MAX_WAIT))) awaited = Optional.of(host);
        }
        return awaited;
    }

    /// Returns whether a cluster node is in Corosync's membership (`in_ccm`) without a controller (`crmd`), although it has
    /// not asked to shut down (`expected`).
    private static boolean isWithoutController(Element state) {
        return state.is("node_state")
                && state.attribute("remote_node").isEmpty()
                && isYes(state.attribute("in_ccm", ""))
                && !isYes(state.attribute("crmd", ""))
                && state.attribute("expected", "").equals("member");
    }

    static List<String> hostsIn(Element document) {
        return document.grandchildren("status", "node_state")
                .map(it -> it.attribute("uname", ""))
                .toList();
    }

    /// Interprets `in_ccm` or `crmd`. Since Pacemaker 2.1.7 they hold a timestamp for true, and 0 for false.
    static boolean isYes(String value) {
        return switch (value) {
            case "", "0", "false", "offline" -> false;
            default -> true;
        };
    }
}
