package io.systole.simulated;

import io.systole.cib.Cib;
import io.systole.cib.document.Element;
import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.ResourceHistory;
import io.systole.cib.status.TransitionKey;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.CibValues;
import io.systole.model.ExecutionStatus;
import io.systole.model.ExitCode;
import io.systole.model.LenientParser;
import io.systole.model.NodeName;
import io.systole.model.OperationKey;
import io.systole.model.Policy;
import io.systole.model.Task;
import io.systole.scheduler.Scheduler;
import io.systole.scheduler.placement.observe.ConfiguredResources;
import io.systole.scheduler.placement.observe.UnconfirmedFailureState;
import io.systole.simulator.AgentResult;
import io.systole.simulator.NodeStateEditor;
import io.systole.simulator.RecordedOperation;
import io.systole.transition.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// Executes the resource steps of a transition on the simulated hosts for [SimulatedController], and records their results and
/// fail counts in the CIB.
final class HostOperations {
    private final Function<NodeName, SimulatedHost> hosts;
    private final SimulatedCibManager cibManager;
    private final SimulatedTime time;
    private final ConfiguredResources resources;
    private final AgentAttributes attributes;

    /// Whether a failed monitor was ever repeated. Until then there can be no false alarm, so [#correctFailCounts] has no
    /// work.
    private boolean hasRetriedMonitor;

    HostOperations(
            Function<NodeName, SimulatedHost> hosts,
            SimulatedCibManager cibManager,
            SimulatedTime time,
            ConfiguredResources resources,
            AgentAttributes attributes) {
        this.attributes = attributes;
        this.hosts = hosts;
        this.cibManager = cibManager;
        this.time = time;
        this.resources = resources;
    }

    /// Begins a step on the host `performer`. A step with a *router* is for a remote or guest node, and its result is
    /// recorded for that node.
    ///
    /// @param controller is notified when the step ends, and when a recurring monitor that the step has started fails later
    void perform(
            NodeName performer, TransitionKey key, Step planned, SimulatedController controller) {
        SimulatedHost host = hosts.apply(performer);
        // Like Pacemaker's controller, the host runs a stop with the parameters that it remembers.
        Step step = host.memory().appliedTo(historyId(planned), planned);
        NodeRef node =
                step.router().isEmpty()
                        ? cibManager.node(performer)
                        : new NodeRef(
                                new NodeName(step.target().orElseThrow().name()),
                                step.target().orElseThrow().id());
        if (!host.isUp()) return; // The controller will notice its loss.
        boolean isAgentCall =
                !step.operation().equals(Task.CANCEL) && !step.operation().equals(Task.DELETE);
        // A cancellation or deletion calls no agent, and succeeds after a moment.
        if (!isAgentCall) {
            if (step.operation().equals(Task.DELETE) && step.router().isEmpty())
                host.forget(historyId(step));
            if (step.operation().equals(Task.CANCEL))
                host.cancelMonitor(historyId(step), Duration.ofMillis(step.intervalMillis()));
            time.after(
                    Duration.ofMillis(100),
                    () ->
                            record(
                                    node,
                                    key,
                                    step,
                                    AgentResult.atOnce(
                                            key.expectedExitCode(), /* reason= */ "", time.now()),
                                    controller));
        } else callAgent(host, node, key, step, controller);
    }

    /// Calls the resource agent after the step's `start-delay`. A recurring monitor keeps running after its first result.
    private void callAgent(
            SimulatedHost host,
            NodeRef node,
            TransitionKey key,
            Step step,
            SimulatedController controller) {
        hasRetriedMonitor |= step.monitorRetry().isPresent();
        AgentCall call = AgentCall.of(step);
        if (step.meta("record_pending").map(LenientParser::isTrue).orElse(true))
            write(node, key, step, AgentResult.pending(time.now()));
        if (step.intervalMillis() > 0)
            host.cancelMonitor(historyId(step), Duration.ofMillis(step.intervalMillis()));
        var delay =
                Duration.ofMillis(LenientParser.atLeast(step.meta("start_delay").orElse("0"), 0));
        host.call(
                call,
                delay,
                result -> {
                    if (result.isAsExpected(key.expectedExitCode()))
                        host.memory().remember(historyId(step), step);
                    // Later results of a recurring monitor are recorded under this call id.
                    long callId = cibManager.nextCall(node);
                    if (step.intervalMillis() > 0)
                        host.monitor(
                                call,
                                Duration.ofMillis(step.intervalMillis()),
                                result,
                                later -> recordMonitor(node, key, step, callId, later, controller));
                    record(node, key, step, result, controller);
                });
    }

    /// Writes the step's result and its effects on the CIB, and reports it to the controller. A notification never counts
    /// as failed.
    private void record(
            NodeRef node,
            TransitionKey key,
            Step step,
            AgentResult result,
            SimulatedController controller) {
        boolean succeeded =
                result.isAsExpected(key.expectedExitCode()) || step.operation().equals(Task.NOTIFY);
        write(node, key, step, result);
        boolean isFoundRunning =
                step.operation().equals(Task.MONITOR)
                        && (result.isAsExpected(ExitCode.OK)
                                || result.isAsExpected(ExitCode.PROMOTED));
        if (succeeded || isFoundRunning) setPromotionScore(node, step, isFoundRunning);
        if (succeeded) {
            updateRemoteNode(step);
        } else if (!step.meta("on_fail").orElse("").equals("ignore")) countFailure(node, step);
        controller.ended(key, step, succeeded);
    }

    private void write(NodeRef node, TransitionKey key, Step step, AgentResult result) {
        write(node, key, step, cibManager.nextCall(node), result);
    }

    private void write(NodeRef node, TransitionKey key, Step step, long call, AgentResult result) {
        var operation = RecordedOperation.of(step);
        var history = operation.emptyHistory();
        switch (step.operation()) {
            case Task.CANCEL ->
                    cibManager.change(node, it -> it.removeEntry(history, cancelledEntryId(step)));
            case Task.DELETE -> cibManager.change(node, it -> it.removeHistory(historyId(step)));
            default -> {
                var entries = operation.entries(node.name().value(), key, call, result);
                remember(node, step, entries, key, result);
                cibManager.change(node, it -> it.replaceEntries(history, entries));
            }
        }
    }

    /// Stores a result in the host's [ControllerMemory], if it is of a kind that Pacemaker's controller keeps.
    private void remember(
            NodeRef node, Step step, List<Element> entries, TransitionKey key, AgentResult result) {
        boolean succeeded = result.isAsExpected(key.expectedExitCode());
        boolean isKept =
                step.router().isEmpty()
                        && result.status() != ExecutionStatus.PENDING
                        && !step.operation().equals(Task.NOTIFY)
                        && !(succeeded && step.intervalMillis() > 0);
        if (isKept)
            hosts.apply(node.name()).memory().rememberResult(historyId(step), entries, succeeded);
    }

    /// Replaces the histories of a host by what its controller remembers. Pending operations and cancelled monitors
    /// vanish, and an entry that a failure has replaced comes back. As in Pacemaker, one change of the CIB deletes the
    /// histories, and another writes them.
    ///
    /// @param inBetween is run while the host has no histories
    void rewriteHistories(SimulatedHost host, Runnable inBetween) {
        List<Element> histories =
                CibValues.nodeState(cibManager.current(), host.name())
                        .map(ResourceHistory::elementsIn)
                        .orElse(List.of());
        if (histories.isEmpty()) return;
        cibManager.change(host.name(), NodeStateEditor::removeHistorySection);
        inBetween.run();
        cibManager.change(
                host.name(),
                state -> {
                    state.addHistorySection();
                    for (Element history : histories)
                        state.replaceEntries(
                                history.withChildren(List.of()), remembered(host, history));
                });
    }

    /// Returns the entries of a rewritten history: the remembered results, and the monitors that still run. A monitor's entry
    /// has its operation key as its id, unless it records a failure. The call id -1 marks a pending operation.
    private static List<Element> remembered(SimulatedHost host, Element history) {
        var entries = new ArrayList<>(host.memory().results(history.id()));
        for (Element entry : history.children()) {
            long interval = LenientParser.atLeast(entry.attribute("interval", "0"), 0);
            boolean isRunningMonitor =
                    entry.id().equals(entry.attribute("operation_key", ""))
                            && !entry.attribute("call-id", "").equals("-1")
                            && host.watches(history.id(), Duration.ofMillis(interval));
            if (isRunningMonitor) entries.add(entry);
        }
        return entries.stream()
                .map(it -> it.with("crm-debug-origin", HistoryEntry.REWRITTEN))
                .toList();
    }

    private static String cancelledEntryId(Step step) {
        String task = step.meta("operation").orElse("monitor");
        return historyId(step) + "_" + task + "_" + step.intervalMillis();
    }

    /// Returns the resource's id in the histories.
    private static String historyId(Step step) {
        return step.resource().orElseThrow().id();
    }

    /// Records a changed result of a recurring monitor. The monitor keeps the call id of its first run.
    private void recordMonitor(
            NodeRef node,
            TransitionKey key,
            Step step,
            long call,
            AgentResult result,
            SimulatedController controller) {
        write(node, key, step, call, result);
        if (!result.isAsExpected(key.expectedExitCode())) countFailure(node, step);
        controller.changed();
    }

    /// Raises the fail count. Like Pacemaker, it does not count failures of probes and live migrations.
    private void countFailure(NodeRef node, Step step) {
        boolean isProbe = step.operation().equals(Task.MONITOR) && step.intervalMillis() == 0;
        if (isProbe || step.operation().isMigration()) return;
        var operation = new OperationKey(historyId(step), step.operation(), step.intervalMillis());
        boolean isFatal =
                step.operation().equals(Task.STOP)
                        || (step.operation().equals(Task.START) && isStartFailureFatal());
        cibManager.change(
                node, it -> it.countFailure(operation, isFatal, time.now(), /* log= */ _ -> {}));
    }

    private boolean isStartFailureFatal() {
        return CibValues.option(cibManager.current(), "start-failure-is-fatal")
                .map(LenientParser::isTrue)
                .orElse(true);
    }

    /// Sets the promotion score after a start, restores it in a monitor and removes it after a stop, as the agent of a promotable clone would.
    private void setPromotionScore(NodeRef node, Step step, boolean isFoundRunning) {
        String resource = historyId(step);
        if (!resources.promotable().contains(resource)) return;
        String name = AgentAttributes.SCORE + resource;
        if (step.operation().equals(Task.START)
                || (isFoundRunning
                        && CibValues.transientAttribute(cibManager.current(), node.name(), name)
                                .isEmpty()))
            attributes
                    .promotionScore(node.name(), resource)
                    .ifPresent(
                            score -> cibManager.change(node, it -> it.setAttribute(name, score)));
        else if (step.operation().equals(Task.STOP)
                && attributes.promotionScore(node.name(), resource).isPresent())
            cibManager.change(node, it -> it.removeAttribute(name));
    }

    /// Records the effect of a successful step on a remote node, which is online while its connection, the resource of the
    /// same name, runs.
    private void updateRemoteNode(Step step) {
        var resource = step.resource().orElseThrow();
        if (!resource.provider().equals("pacemaker") || !resource.type().equals("remote")) return;
        var node = new NodeRef(new NodeName(resource.id()), resource.id());
        if (step.operation().equals(Task.START))
            cibManager.change(
                    node,
                    it -> attributes.restore(node.name(), connected(it, /* isConnected= */ true)));
        // The stop on the source after a live migration of the connection doesn't disconnect.
        if (step.operation().equals(Task.STOP) && !runsElsewhere(resource.id()))
            cibManager.change(node, it -> connected(it, /* isConnected= */ false));
    }

    /// Records that a remote node is connected or disconnected. Either way, it is then unknown which resources run there.
    private static NodeStateEditor connected(NodeStateEditor node, boolean isConnected) {
        return node.forget()
                .set("remote_node", "true")
                .set("in_ccm", Boolean.toString(isConnected));
    }

    private boolean runsElsewhere(String connection) {
        return CibValues.clusterNodes(cibManager.current()).keySet().stream()
                .anyMatch(it -> ActiveOnHost.on(cibManager.current(), it).contains(connection));
    }

    /// Corrects the fail counts after false alarms, as the scheduler daemon does when the cluster is idle.
    void correctFailCounts(Cib cib) {
        if (!hasRetriedMonitor) return;
        for (UnconfirmedFailureState failure :
                Scheduler.observe(cib, time.now(), Policy.CONTINUITY).unconfirmedFailures())
            if (failure instanceof UnconfirmedFailureState.Refuted refuted)
                refuted.failCounts()
                        .forEach((name, count) ->
                                cibManager.change(
                                        failure.node(),
                                        it -> it.setAttribute(name, count.toString())));
    }

    void forgetFailures(Step step) {
        NodeRef node = cibManager.node(new NodeName(step.target().orElseThrow().name()));
        if (step.router().isEmpty())
            hosts.apply(node.name()).memory().forgetFailure(historyId(step));
        cibManager.change(node, it -> it.removeFailures(historyId(step)));
    }
}
