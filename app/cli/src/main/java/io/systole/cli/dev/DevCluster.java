package io.systole.cli.dev;

import static io.systole.control.cluster.workflow.MaintenanceRun.State.WORKING;

import io.systole.cib.document.Element;
import io.systole.control.ClusterReply;
import io.systole.control.assessment.why.PlacementExplainer;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.HostState;
import io.systole.control.cluster.workflow.MaintenanceRun;
import io.systole.control.cluster.workflow.PendingChanges;
import io.systole.control.request.balance.AutoBalance;
import io.systole.control.request.balance.BalanceMove;
import io.systole.control.request.execution.OperatedCluster;
import io.systole.control.request.execution.OperatedCluster.Event;
import io.systole.control.text.format.WhyText;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.simulated.SimulatedCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/// The simulated cluster of `systole dev`. It records events, and acts by itself in three ways: it makes the follow-up changes of
/// operators' requests, reboots the hosts of a maintenance run, and balances the load.
final class DevCluster {
    /// The cluster does not count as idle if the scheduler has asked to run again within this time.
    private static final Duration SOON = Duration.ofMinutes(5);

    private final SimulatedCluster cluster;
    private final InjectedFaults faults = new InjectedFaults();

    /// The hosts of a maintenance run that were booted again, and whose work is not yet recorded as done.
    private final Set<NodeName> rebooted = new HashSet<>();

    private final OperatedCluster operated;

    DevCluster(Element document, long seed) {
        cluster = new SimulatedCluster(document, SimulatedCluster.Setup.usual(seed).with(faults));
        operated =
                new OperatedCluster(
                        cluster,
                        new SimulatedClusterTime(cluster),
                        named -> named.orElse(Policy.CONTINUITY));
        cluster.startDaemons();
        cluster.powerOn();
    }

    /// Adds a sentence to the events that the user sees.
    void announce(String sentence) {
        operated.announce(sentence);
    }

    /// Returns the cluster as the `systole` commands see it.
    OperatedCluster operated() {
        return operated;
    }

    /// Returns the simulation itself: the hosts, and what really runs on them.
    SimulatedCluster cluster() {
        return cluster;
    }

    InjectedFaults faults() {
        return faults;
    }

    /// Returns all events after the first `known` ones.
    List<Event> eventsAfter(int known) {
        return operated.eventsAfter(known);
    }

    // ---- Time.

    Instant now() {
        return cluster.now();
    }

    Instant nextEvent() {
        return cluster.nextEvent();
    }

    /// Advances to the next event.
    void step() {
        cluster.step();
        followUp();
    }

    /// Advances to this time event by event, so that the follow-up changes are made as soon as they are due.
    void runTo(Instant when) {
        cluster.runTo(now());
        followUp();
        while (!nextEvent().isAfter(when) && nextEvent().isAfter(now())) step();
        cluster.runTo(when);
        followUp();
    }

    /// Makes the changes that the cluster makes by itself, one at a time, for as long as it is idle and one is due.
    private void followUp() {
        while (cluster.isIdle() && (operated.followUp() || rebootDrainedHost() || balance()))
            cluster.runTo(now());
    }

    /// Requests the next move of `balance=auto`, and returns whether one was due and accepted.
    private boolean balance() {
        Optional<BalanceMove> move = dueMove();
        if (move.isEmpty()) return false;
        announce("Load balancing moves %s.".formatted(move.get().sentence()));
        return change(_ -> move.get().in(operated.snapshot(), /* remark= */ Optional.empty()))
                .isAccepted();
    }

    private Optional<BalanceMove> dueMove() {
        return AutoBalance.isOn(cluster.document()) ? AutoBalance.due(view()) : Optional.empty();
    }

    /// Takes the next step in rebooting the host that a maintenance run has emptied: shuts the host down, boots it, or
    /// records that its work is done.
    ///
    /// @return whether there was anything to do
    private boolean rebootDrainedHost() {
        Optional<NodeName> host =
                MaintenanceRun.current(cluster.document())
                        .filter(it -> MaintenanceRun.of(cluster.document()).get(it) == WORKING);
        if (host.isEmpty()) return false;
        switch (view().host(host.get())) {
            case HostState.Empty _ -> {
                // The host is empty twice: before its shutdown, and again after its boot.
                if (rebooted.remove(host.get()))
                    change(document -> MaintenanceRun.worked(document, host.get(), now()));
                else {
                    announce("Work on " + host.get() + " begins.");
                    cluster.membership().shutDown(host.get());
                }
            }
            case HostState.Off _ -> {
                rebooted.add(host.get());
                cluster.membership().boot(host.get());
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    // ---- Requests and queries.

    ClusterReply change(UnaryOperator<Element> request) {
        return operated.change(request);
    }

    ClusterView view() {
        return operated.view();
    }

    /// Explains why the resource runs where it does, or where it would go.
    String why(String resource) {
        return WhyText.render(PlacementExplainer.why(operated.snapshot(), resource));
    }

    /// Returns whether the cluster is idle, and will not act soon on its own. The scheduler's timer for its next run
    /// (`recheck`) is ignored in the two cases in which that timer is always set.
    boolean isIdle() {
        return cluster.isIdle()
                && view().isSettled()
                && PendingChanges.due(view()).isEmpty()
                && dueMove().isEmpty()
                && (isRemoteNodeBroken()
                        || hasOnlyStrays()
                        || cluster.recheck().filter(now().plus(SOON)::isAfter).isEmpty());
    }

    /// Returns whether there are stray guests and no retry is pending. The host fact about a stray guest expires, and the
    /// scheduler sets its timer for that moment. But the host renews the fact before then, so the timer can be ignored.
    private boolean hasOnlyStrays() {
        return !view().awaitsRetry() && !view().snapshot().observe().strays().isEmpty();
    }

    /// Returns whether a remote node is broken, in which case the cluster tries to reconnect forever.
    private boolean isRemoteNodeBroken() {
        return cluster.hosts().stream()
                .anyMatch(it -> it.isBroken() && CibValues.isRemote(cluster.document(), it.name()));
    }
}
