package io.systole.control.cluster.report;

import io.systole.model.NodeName;
import java.time.Instant;

/// What one host has found in its regular checks of one service.
///
/// @param result      of the latest attempt
/// @param isConfirmed whether [#CONFIRMATIONS] attempts in a row have passed, or have not
/// @param hasReached  whether this host is known to have had a way to the service from outside. Only then does its failure count against another host's VM
/// @param since       when the first of the attempts in a row began
public record ServiceObservation(
        NodeName host, CheckResult result, boolean isConfirmed, boolean hasReached, Instant since) {
    public static final int CONFIRMATIONS = 3;

    /// Returns a pass as other hosts see it: without what would change from attempt to attempt.
    public static ServiceObservation passing(NodeName host) {
        return new ServiceObservation(
                host,
                CheckResult.PASSED,
                /* isConfirmed= */ true,
                /* hasReached= */ true,
                Instant.EPOCH);
    }

    public boolean passes() {
        return result.hasPassed();
    }
}
