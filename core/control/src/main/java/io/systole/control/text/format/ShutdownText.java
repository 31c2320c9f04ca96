package io.systole.control.text.format;

import io.systole.control.cluster.quorum.ShutdownSafety;
import io.systole.model.NodeName;

/// Describes in sentences whether a host can be shut down without losing the quorum.
public final class ShutdownText {
    private ShutdownText() {}

    /// Returns the verdict for a host on which nothing runs.
    public static String ofEmpty(NodeName host, ShutdownSafety shutdown) {
        String verdict =
                switch (shutdown) {
                    case ShutdownSafety.Harmless _ ->
                            " is empty. Shut it down: when it has left the cluster, it is safe to power off.";
                    case ShutdownSafety.CostsQuorum _ ->
                            " is empty, but must stay on for the quorum.";
                    case ShutdownSafety.Tie(), ShutdownSafety.Unknown() ->
                            " is empty, but it is not known whether the quorum holds without it.";
                };
        return host + verdict + shutdown.note(host).map(it -> " " + it).orElse("");
    }

    /// Returns a phrase such as `may be shut down`.
    public static String brief(ShutdownSafety shutdown) {
        return switch (shutdown) {
            case ShutdownSafety.Harmless _ -> "may be shut down";
            case ShutdownSafety.CostsQuorum _ -> "must stay on for the quorum";
            case ShutdownSafety.Tie(), ShutdownSafety.Unknown() -> "may be needed for the quorum";
        };
    }
}
