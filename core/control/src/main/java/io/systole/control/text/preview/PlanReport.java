package io.systole.control.text.preview;

import io.systole.control.assessment.risk.ClusterStatus;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.request.change.ChangePlan.Verdict;
import io.systole.control.request.plan.WhatIf;
import io.systole.model.NodeName;
import java.util.List;
import java.util.Optional;

/// The simulated outcome of a [WhatIf], with estimated times: the plan as the API reports it.
///
/// @param takes     estimated seconds until all is done
/// @param refusals  why the requests would be refused, as sentences. The obstacles of a drain are in `blockers` instead
/// @param cancelled the resources that stay on their host, because an undrain ends the drain before they have left
/// @param pinned    the resources that leave the host to which they are pinned
/// @param notes     what else the operator should know, as sentences
/// @param command   the command line that makes these requests, if there is one
/// @param after     the cluster when all is done
/// @param changes   for a rollback: the changes to the configuration, line by line
public record PlanReport(
        Verdict verdict,
        String summary,
        long takes,
        List<PlannedStep> steps,
        List<PlannedOutage> outages,
        List<Blocker> blockers,
        List<String> refusals,
        List<String> cancelled,
        List<String> pinned,
        List<String> notes,
        List<String> changes,
        Optional<String> command,
        ClusterStatus after) {

    public enum Manner {
        LIVE,
        RESTART,
        START,
        STOP
    }

    /// @param starts estimated seconds from the beginning
    /// @param takes  estimated seconds
    /// @param fails  a simulated failure: the VM stays where it is, unless an outage follows. A later step has the next attempt
    /// @param reason a chain of sentences, in which each explains the one before
    public record PlannedStep(
            String vm,
            Optional<NodeName> from,
            Optional<NodeName> to,
            Manner how,
            long starts,
            long takes,
            boolean fails,
            List<String> reason) {}

    /// @param seconds the estimated downtime; empty if the VM stays down
    public record PlannedOutage(
            String vm,
            NodeName from,
            Optional<NodeName> to,
            Optional<Long> seconds,
            String reason,
            List<String> remedies) {}

    /// A resource that stays where it is although it should leave.
    ///
    /// @param kind an opaque key, which is equal for reasons of the same kind
    public record Blocker(
            String vm, NodeName host, String reason, List<String> remedies, String kind) {}

    public static PlanReport of(Snapshot cluster, WhatIf whatIf) {
        return new WhatIfPlanner(cluster, whatIf).make();
    }
}
