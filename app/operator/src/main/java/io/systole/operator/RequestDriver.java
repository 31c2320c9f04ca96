package io.systole.operator;

import io.systole.cib.document.Element;
import io.systole.control.Cluster;
import io.systole.control.ClusterReply;
import io.systole.control.cluster.report.TaskStatus;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.PendingChanges;
import io.systole.model.Policy;
import java.time.InstantSource;
import java.util.function.Predicate;

/// The task of `systoled` that drives operator requests to completion: it advances maintenance runs, and removes location rules
/// and notes that have served their purpose.
///
/// A request's progress is in the CIB, so any host could continue the request, but only the DC does. While the DC changes, two
/// hosts may try for a moment. Then the CIB change of the slower host is refused.
///
/// @param isDc whether this host is the DC according to a CIB
record RequestDriver(
        Cluster cluster, Predicate<Element> isDc, InstantSource clock, TaskStatus status) {
    /// Takes the next step, if one is due. To be called after each change, and from time to time.
    void step() {
        if (takeStep() instanceof ClusterReply.Refused(var reason))
            status.failed(
                    "The next step for an operator request was refused (%s).".formatted(reason),
                    "It will be retried; `systole maintenance status` shows where a run stands.");
        else status.succeeded();
    }

    /// Returns the reply to the change of the CIB. If no change is due, the reply is "accepted", too.
    private ClusterReply takeStep() {
        Element document = cluster.document();
        if (!isDc.test(document) || !PendingChanges.hasUnfinishedRequests(document))
            return ClusterReply.accepted();
        var view =
                ClusterView.of(
                        new Snapshot(
                                document,
                                clock.instant(),
                                /* choice= */ named -> named.orElse(Policy.PACEMAKER),
                                cluster.reports()));
        return PendingChanges.due(view)
                .map(due -> cluster.change(document, due))
                .orElse(ClusterReply.accepted());
    }
}
