package io.systole.control.text;

import io.systole.control.quorum.QuorumLoss;
import io.systole.control.quorum.ShutdownSafety;
import io.systole.model.NodeName;
import java.util.List;
import java.util.Optional;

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
        return host + verdict + note(host, shutdown).map(it -> " " + it).orElse("");
    }

    /// Returns a phrase such as `may be shut down`.
    public static String brief(ShutdownSafety shutdown) {
        return switch (shutdown) {
            case ShutdownSafety.Harmless _ -> "may be shut down";
            case ShutdownSafety.CostsQuorum _ -> "must stay on for the quorum";
            case ShutdownSafety.Tie(), ShutdownSafety.Unknown() -> "may be needed for the quorum";
        };
    }

    /// Returns why the host must stay on, or a warning for the time that it is off.
    public static Optional<String> note(NodeName host, ShutdownSafety shutdown) {
        return switch (shutdown) {
            case ShutdownSafety.Harmless(var waitsForAll) ->
                    waitsForAll
                            ? Optional.of(
                                    "While %s is off, restart no other host: it may wait for %s before it runs anything (wait_for_all)."
                                            .formatted(host, host))
                            : Optional.empty();
            case ShutdownSafety.CostsQuorum cost -> Optional.of(count(host, cost));
            case ShutdownSafety.Tie() ->
                    Optional.of(
                            "Without %s half of the votes are left, and auto_tie_breaker_node in corosync.conf decides."
                                    .formatted(host));
            case ShutdownSafety.Unknown() ->
                    Optional.of(
                            "Corosync has not reported its votes. Count them as root on a host: corosync-quorumtool -s");
        };
    }

    private static String count(NodeName host, ShutdownSafety.CostsQuorum cost) {
        if (cost.isOnlyForSbd())
            return "Without %s the other host would reset: SBD has no disk, and Corosync has two_node. First add a quorum device or an SBD disk."
                    .formatted(host);
        List<String> others = cost.others().stream().map(NodeName::value).toList();
        return "Without %s%s the cluster has %d %s and needs %d: %s. First bring %s back into service."
                .formatted(
                        host,
                        others.isEmpty() ? "" : " and " + String.join(", ", others),
                        cost.left(),
                        cost.left() == 1 ? "vote" : "votes",
                        cost.needed(),
                        consequence(cost.then()),
                        others.isEmpty() ? "what is missing" : String.join(" or ", others));
    }

    /// Describes the effect of losing the quorum.
    public static String consequence(QuorumLoss then) {
        return switch (then) {
            case STOP -> "all VMs would be stopped";
            case FREEZE -> "no VM would be recovered any more";
            case FENCE -> "the other hosts would be fenced";
            case RESET -> "the other hosts would reset (SBD without a disk)";
            case IGNORE -> "the other hosts would keep running";
        };
    }
}
