package io.systole.control.text;

import io.systole.control.ClusterView;
import io.systole.control.Drain;
import io.systole.control.HostState;
import io.systole.model.NodeName;
import java.util.ArrayList;

/// The state of hosts, in words.
public final class HostStateText {
    private HostStateText() {}

    /// The state of a host and its reason, in a sentence.
    public static String why(ClusterView view, NodeName host) {
        String reason = Drain.reason(view.document(), host).map(it -> " (" + it + ")").orElse("");
        return switch (view.host(host)) {
            case HostState.Active() -> host + " is in service.";
            case HostState.Refilling(var missing) ->
                    "%s is back in service. Still on the way back: %s."
                            .formatted(host, String.join(", ", missing));
            case HostState.Draining(var remaining) ->
                    "%s is being drained%s. Still there: %s."
                            .formatted(host, reason, String.join(", ", remaining));
            case HostState.Blocked blocked -> blocked(host, blocked);
            case HostState.Empty(), HostState.Off() when !view.shutdown(host).isHarmless() ->
                    ShutdownText.ofEmpty(host, view.shutdown(host));
            case HostState.Empty() -> "%s is drained%s, and empty.".formatted(host, reason);
            case HostState.Off() ->
                    "%s has left the cluster in good order%s: it is safe to power off."
                            .formatted(host, reason);
            case HostState.Lost() ->
                    host
                            + " is lost: the other hosts can't reach it, or Pacemaker was never started there.";
        };
    }

    /// `xen1 can NOT be emptied: web stays, for …`
    public static String blocked(NodeName host, HostState.Blocked blocked) {
        var reasons = new ArrayList<String>();
        for (HostState.Remaining remaining : blocked.remaining())
            reasons.add(
                    "%s stays, for %s%s"
                            .formatted(
                                    remaining.resource(),
                                    remaining.because(),
                                    remaining.remedy().isEmpty()
                                            ? ""
                                            : ", and " + remaining.remedy()));
        return "%s can NOT be emptied: %s.".formatted(host, String.join("; ", reasons));
    }
}
