package io.systole.simulated;

import io.systole.cib.status.TransitionKey;
import io.systole.cib.xml.CibReader;
import io.systole.model.LenientParser;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.transition.MigrationLimit;
import io.systole.transition.Step;
import io.systole.transition.TransitionGraph;
import io.systole.transition.TransitionRun;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/// Simulates Pacemaker's controller on the DC: calls the scheduler, executes the transition, and calls the scheduler again.
///
/// Like the real controller, it starts nothing new after a failure or a change, but waits for the running steps and then calls
/// the scheduler again. Between two calls it remembers only the last graph's `recheck-by` time.
final class SimulatedController {
    /// Pacemaker's default of `cluster-recheck-interval`.
    private static final Duration RECHECK = Duration.ofMinutes(15);

    private static final class Transition {
        final TransitionKey key;
        final TransitionRun steps;
        final MigrationLimit migrations;

        /// The host that performs each running step, by step id.
        final Map<Integer, NodeName> performers = new HashMap<>();

        Transition(TransitionKey key, TransitionGraph graph) {
            this.key = key;
            this.steps = TransitionRun.of(graph);
            this.migrations = MigrationLimit.of(graph);
        }
    }

    private final SimulatedCluster cluster;
    private final HostOperations operations;
    private final SimulatedTime time;
    private final SchedulerCall scheduling;
    private Optional<NodeName> dc = Optional.empty();
    private Optional<Transition> transition = Optional.empty();
    private Optional<Instant> recheck = Optional.empty();
    private boolean isCallDue;

    /// Whether a change or a failure has occurred during the transition, so that the scheduler is called right after it.
    private boolean isOutdated;

    private int transitionNumber;
    private int elections;

    /// Counts the calls of the scheduler, so that a recheck timer can see that a later call has superseded it.
    private long calls;

    SimulatedController(
            SimulatedCluster cluster,
            HostOperations operations,
            SimulatedTime time,
            SchedulerCall scheduling) {
        this.cluster = cluster;
        this.operations = operations;
        this.time = time;
        this.scheduling = scheduling;
    }

    Optional<NodeName> coordinator() {
        return dc;
    }

    /// Handles the election of a DC. Each host's controller then writes its histories again from memory, as in Pacemaker.
    void elected(NodeName host) {
        dc = Optional.of(host);
        elections++;
        for (SimulatedHost member : cluster.hosts())
            if (member.isUp() && !cluster.isRemote(member.name())) rewriteHistories(member);
        callSchedulerSoon();
    }

    /// Rewrites the DC's histories, because the DC rejoins whenever a host joins. The entries of pending operations vanish, but
    /// the transition still waits for their steps.
    void hostJoined() {
        dc.map(cluster::host).ifPresent(this::rewriteHistories);
    }

    /// A real daemon reads the CIB between the two steps of a rewrite only now and then. Here it always does.
    private void rewriteHistories(SimulatedHost host) {
        operations.rewriteHistories(host, () -> cluster.updateDaemon(host));
    }

    /// Drops the running transition, which the next DC does not know.
    void coordinatorLost() {
        dc = Optional.empty();
        transition = Optional.empty();
        recheck = Optional.empty();
        isOutdated = false;
    }

    /// Whether there is a DC, no transition runs, and no call of the scheduler is due.
    boolean isIdle() {
        return transition.isEmpty() && !isCallDue && dc.isPresent();
    }

    /// Returns when the scheduler wants to be called again even if nothing changes.
    Optional<Instant> recheck() {
        return recheck;
    }

    int transitions() {
        return transitionNumber;
    }

    // ---- Calls of the scheduler.

    /// Reacts to a change that the plan depends on: aborts a running transition, and has the scheduler called again.
    void changed() {
        if (dc.isEmpty()) return;
        if (transition.isEmpty()) {
            callSchedulerSoon();
            return;
        }
        isOutdated = true;
        transition.get().steps.abort();
        advance();
    }

    /// Schedules a call at the present instant, so that several changes at that instant lead to a single call.
    private void callSchedulerSoon() {
        if (isCallDue) return;
        isCallDue = true;
        time.after(Duration.ZERO, this::callScheduler);
    }

    private void callScheduler() {
        isCallDue = false;
        if (dc.isEmpty() || transition.isPresent()) return;
        transitionNumber++;
        calls++;
        isOutdated = false;
        var cib = CibReader.fromTree(cluster.document());
        TransitionGraph graph = scheduling.decide(cib, time.now(), transitionNumber);
        recheck =
                graph.header("recheck-by")
                        .map(text -> Instant.ofEpochSecond(LenientParser.integer(text).orElse(0)));
        // While the cluster is idle, Systole's scheduler daemon corrects the fail counts after
        // false alarms.
        if (!graph.hasWork()) operations.correctFailCounts(cib);
        if (graph.steps().isEmpty()) {
            callSchedulerLater(recheck);
            return;
        }
        // The id of the DC in the transition keys differs after each election.
        String author = new UUID(elections, 0).toString();
        transition =
                Optional.of(
                        new Transition(
                                new TransitionKey(
                                        /* action= */ 0,
                                        transitionNumber,
                                        /* expectedExitCode= */ 0,
                                        author),
                                graph));
        advance();
    }

    private void callSchedulerLater(Optional<Instant> wanted) {
        Instant latest = time.now().plus(RECHECK);
        Instant when = wanted.filter(latest::isAfter).orElse(latest);
        long callsBefore = calls;
        time.at(
                when,
                () -> {
                    if (calls == callsBefore && isIdle()) callSchedulerSoon();
                });
    }

    // ---- The transition.

    /// Begins all steps that are ready, and finishes the transition if none is ready or running.
    private void advance() {
        while (transition.isPresent()) {
            Transition running = transition.get();
            Optional<Step> next = running.steps.next(running.migrations::admits);
            if (next.isEmpty()) {
                if (running.performers.isEmpty()) finish();
                return;
            }
            running.migrations.take(next.get());
            begin(running, next.get());
        }
    }

    private void finish() {
        transition = Optional.empty();
        if (isOutdated) callSchedulerSoon();
        else callSchedulerLater(recheck);
    }

    private void begin(Transition running, Step step) {
        switch (step.kind()) {
            case PSEUDO -> running.steps.confirm(step.id());
            case CLUSTER -> performClusterStep(running, step);
            case RESOURCE -> {
                NodeName performer = performer(step);
                // A step on a host that has left fails at once. Only a step of highest priority,
                // such as a notification, gets here, because it begins even after the abort.
                if (isOutdated && !cluster.membership().isMember(performer)) {
                    running.steps.fail(step.id());
                    return;
                }
                running.performers.put(step.id(), performer);
                var key =
                        new TransitionKey(
                                step.id(),
                                running.key.transition(),
                                step.expectedExitCode(),
                                running.key.uuid());
                operations.perform(performer, key, step, this);
            }
        }
    }

    /// Returns the host that performs a step, which is normally its target. A target with a router is a remote node or a
    /// guest node. Only remote nodes are simulated as hosts, so the router performs the steps of a guest node.
    private NodeName performer(Step step) {
        var target = new NodeName(step.target().orElseThrow().name());
        return step.router()
                .filter(_ -> !cluster.isRemote(target))
                .map(NodeName::new)
                .orElse(target);
    }

    /// Executes a step that the controller performs itself, such as a fencing or shutdown.
    private void performClusterStep(Transition running, Step step) {
        NodeName node = new NodeName(step.target().orElseThrow().name());
        running.performers.put(step.id(), dc.orElseThrow());
        Runnable whenDone = () -> ended(running.key, step, /* succeeded= */ true);
        switch (step.operation()) {
            case Task.FENCE -> {
                if (step.isUnfencing()) whenDone.run();
                else
                    cluster.membership()
                            .fence(
                                    node,
                                    step.meta("stonith_action").orElse("reboot"),
                                    succeeded -> ended(running.key, step, succeeded));
            }
            case Task.SHUTDOWN -> cluster.membership().leave(node, whenDone);
            case Task.CLEAR_FAILCOUNT -> {
                operations.forgetFailures(step);
                whenDone.run();
            }
            default -> whenDone.run();
        }
    }

    /// Handles the result of a step. If a former DC started the step, the result only counts as a change.
    void ended(TransitionKey key, Step step, boolean succeeded) {
        var current =
                transition.filter(running ->
                        running.key.transition() == key.transition()
                                && running.key.uuid().equals(key.uuid())
                                && running.performers.containsKey(step.id()));
        if (current.isEmpty()) {
            changed();
            return;
        }
        Transition running = current.get();
        running.performers.remove(step.id());
        running.migrations.ended(step, succeeded);
        if (succeeded) running.steps.confirm(step.id());
        else {
            running.steps.fail(step.id());
            isOutdated = true;
        }
        advance();
    }

    /// Handles the clean shutdown of a host. Steps that still run there fail, as on a lost host. Such a step may be the
    /// start of a recurring monitor, for which a shutdown doesn't wait.
    void left(NodeName host) {
        if (transition.filter(it -> it.performers.containsValue(host)).isPresent()) lost(host);
    }

    /// Fails the steps that run on a lost host, because they will never report a result.
    void lost(NodeName host) {
        if (transition.isEmpty()) {
            changed();
            return;
        }
        Transition running = transition.get();
        for (Map.Entry<Integer, NodeName> step : List.copyOf(running.performers.entrySet())) {
            if (!step.getValue().equals(host)) continue;
            running.performers.remove(step.getKey());
            running.steps.fail(step.getKey());
        }
        changed();
    }
}
