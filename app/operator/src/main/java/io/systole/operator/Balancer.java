package io.systole.operator;

import io.systole.cib.document.Element;
import io.systole.control.Cluster;
import io.systole.control.balance.AutoBalance;
import io.systole.control.balance.BalanceMove;
import io.systole.control.view.ClusterView;
import io.systole.control.view.Snapshot;
import io.systole.model.Policy;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// `balance=auto`: on the DC, requests the move that relieves a full host.
record Balancer(
        Cluster cluster,
        Predicate<Element> isCoordinator,
        InstantSource clock,
        Consumer<String> log) {
    /// @return why the cluster has refused a move, if it has
    Optional<String> step() {
        Element document = cluster.document();
        if (!AutoBalance.isOn(document) || !isCoordinator.test(document)) return Optional.empty();
        var now =
                new Snapshot(
                        document,
                        clock.instant(),
                        named -> named.orElse(Policy.PACEMAKER),
                        cluster.reports());
        Optional<BalanceMove> move = AutoBalance.due(ClusterView.of(now));
        Optional<String> refusal =
                move.flatMap(it -> cluster.change(document, it.in(now, Optional.empty())));
        if (refusal.isEmpty())
            move.ifPresent(it -> log.accept("Load balancing moves %s.".formatted(it.sentence())));
        return refusal;
    }
}
