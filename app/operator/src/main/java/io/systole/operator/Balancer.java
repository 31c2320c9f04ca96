package io.systole.operator;

import io.systole.cib.document.Element;
import io.systole.control.Cluster;
import io.systole.control.ClusterReply;
import io.systole.control.cluster.report.TaskStatus;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.request.balance.AutoBalance;
import io.systole.control.request.balance.BalanceMove;
import io.systole.model.Policy;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// The task of `systoled` for `balance=auto`: on the DC, it requests a migration that relieves an overloaded host.
record Balancer(
        Cluster cluster,
        Predicate<Element> isDc,
        InstantSource clock,
        TaskStatus status,
        Consumer<String> log) {
    /// Requests a move, if one is due.
    void step() {
        if (requestMove() instanceof ClusterReply.Refused(var reason))
            status.failed(
                    "The cluster has refused a move for load balancing (%s).".formatted(reason),
                    "It is retried every minute; `systole balance --plan` shows it.");
        else status.succeeded();
    }

    /// Returns the reply to the request. If there is nothing to request, the reply is "accepted", too.
    private ClusterReply requestMove() {
        Element document = cluster.document();
        if (!AutoBalance.isOn(document) || !isDc.test(document)) return ClusterReply.accepted();
        var now =
                new Snapshot(
                        document,
                        clock.instant(),
                        /* choice= */ named -> named.orElse(Policy.PACEMAKER),
                        cluster.reports());
        Optional<BalanceMove> move = AutoBalance.due(ClusterView.of(now));
        if (move.isEmpty()) return ClusterReply.accepted();
        ClusterReply reply =
                cluster.change(document, move.get().in(now, /* remark= */ Optional.empty()));
        if (reply.isAccepted())
            log.accept("Load balancing moves %s.".formatted(move.get().sentence()));
        return reply;
    }
}
