package io.systole.cli.maintenance;

import io.systole.cib.document.Element;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Failure;
import io.systole.cli.request.ChangeOptions;
import io.systole.cli.request.InterruptMessage;
import io.systole.cli.request.ReadyCommand;
import io.systole.cli.request.RequestExecution;
import io.systole.control.ClusterReply;
import io.systole.control.assessment.status.MaintenanceAdvice;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.HostState;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.LiveReturn;
import io.systole.control.cluster.workflow.MaintenanceRun;
import io.systole.control.cluster.workflow.MaintenanceRun.Remark;
import io.systole.control.cluster.workflow.MaintenanceRun.State;
import io.systole.control.cluster.workflow.RunOptions;
import io.systole.control.request.change.Progress;
import io.systole.control.request.execution.MaintenanceRequests;
import io.systole.control.request.execution.OperatedCluster;
import io.systole.control.request.plan.RunPlan;
import io.systole.control.text.format.HostStateText;
import io.systole.control.text.format.ShutdownText;
import io.systole.control.text.preview.DrainForecast;
import io.systole.control.text.preview.RunPlanText;
import io.systole.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import picocli.CommandLine;

/// Drives a maintenance run to its end for `systole maintenance run` and `resume`: waits until each host is drained, runs the
/// [HostWork] on it, and undrains it so that its VMs migrate back.
///
/// Several drivers may run at once: the progress is stored in the CIB, and only one of two concurrent changes is accepted.
///
/// [MaintenanceRun] describes the states of a run.
final class MaintenanceDriver {

    private final OperatedCluster cluster;
    private final RequestExecution execution;
    private final ChangeOptions options;
    private final HostWork work;

    /// The host whose work is in progress. The shutdown hook reads it after Ctrl-C.
    private volatile Optional<NodeName> workedOn = Optional.empty();

    /// The resources that should return to the host whose work has just ended.
    private final Map<NodeName, List<String>> returning = new LinkedHashMap<>();

    MaintenanceDriver(
            OperatedCluster cluster,
            RequestExecution execution,
            ChangeOptions options,
            HostWork work) {
        this.options = options;
        this.cluster = cluster;
        this.execution = execution;
        this.work = work;
    }

    /// Asks the operator to accept the plan's interruptions and overridden pins. `run` is a CIB that contains the run; consent
    /// that is recorded there is not asked for again.
    void getConsent(RunPlan plan, Element run) {
        execution.forgetConsent();
        execution.agreeToOverride(plan.overriddenPins(run));
        execution.agree(plan.interrupted(run));
    }

    /// Submits the run, follows it until it ends or needs the operator, and returns the exit code.
    ///
    /// @param request begins or resumes the run; returns the reason if that is refused
    int drive(RunPlan accepted, BiFunction<RunPlan, RunOptions, Optional<String>> request)
            throws InterruptedException {
        Instant deadline = options.deadline(cluster.now());
        cluster.cluster().checkMayChange();
        // The lease shows the cluster that this command is still alive.
        try (var lease = new RunLease(cluster.cluster())) {
            request.apply(accepted, work.runOptions(lease.isHeld()))
                    .ifPresent(MaintenanceRunCommand::fail);
            // Let the watcher report on the hosts of the run, and on what their drains affect.
            execution
                    .watcher()
                    .scope()
                    .add(List.copyOf(MaintenanceRun.of(cluster.document()).keySet()));
            accepted.turns().forEach(it -> execution.watcher().scope().add(it.drain()));
            return execution.withFailedChecks(follow(deadline), /* withEarlier= */ true);
        }
    }

    /// Replans the rest of the run and resumes it. A run pauses when it would cause an interruption that was not in its plan.
    private void planAgain() {
        var requests = new MaintenanceRequests(cluster, /* reason= */ Optional.empty());
        RunPlan plan = RunPlan.ofRest(cluster.snapshot());
        execution.print("The cluster has changed, and the run is paused. The new plan:");
        new RunPlanText(plan).lines(options.display.display()).forEach(execution::print);
        getConsent(plan, cluster.document());
        // The options are added to those that the run has, so its `hasCommand` stays as it is.
        requests.resume(plan, work.runOptions(/* hasCommand= */ false))
                .ifPresent(MaintenanceRunCommand::fail);
    }

    /// Handles one host after the other, until the run is complete, is stuck or times out. Returns the exit code.
    private int follow(Instant deadline) throws InterruptedException {
        var watcher = execution.watcher();
        try (var _ = new InterruptMessage(continuationMessage(), this::recordInterruptedWork)) {
            while (true) {
                Progress progress = watcher.until(this::progressToNextWork, deadline);
                reportNotReturned();
                Optional<String> unhealthyVms = MaintenanceAdvice.unhealthy(cluster.document());
                if (unhealthyVms.isPresent()) {
                    execution.print(unhealthyVms.get());
                    return ExitCodes.UNHEALTHY;
                }
                if (progress instanceof Progress.Blocked(var sentence)) {
                    execution.print(sentence);
                    return ExitCodes.BLOCKED;
                }
                if (progress instanceof Progress.MustStayOn(var sentence)) {
                    execution.print(sentence);
                    return ExitCodes.MUST_STAY_ON;
                }
                // The run has paused, because the next drain lacks consent for an interruption.
                if (progress instanceof Progress.Done
                        && RunOptions.missingConsent(cluster.document()).isPresent()) {
                    planAgain();
                    continue;
                }
                if (progress instanceof Progress.Done
                        && work.ready().isPresent()
                        && MaintenanceRun.next(cluster.document()).isPresent()) {
                    if (!beginTurn(work.ready().get(), deadline)) return timeIsUp();
                    continue;
                }
                Optional<NodeName> host = hostReadyForWork(cluster.view());
                if (progress instanceof Progress.Done(var sentence) && host.isEmpty()) {
                    execution.print(sentence);
                    return CommandLine.ExitCode.OK;
                }
                if (progress instanceof Progress.UnderWay) return timeIsUp();
                returning.put(host.orElseThrow(), Drain.ran(cluster.document(), host.get()));
                if (!runWork(host.get())) return ExitCodes.FAILED;
                if (watcher.until(view -> rejoinProgress(view, host.get()), deadline)
                        instanceof Progress.UnderWay) return timeIsUp();
                undrain(host.get());
            }
        }
    }

    private void reportNotReturned() {
        returning.forEach((host, resources) -> {
            Snapshot now = cluster.snapshot();
            DrainForecast.cannotReturn(now, now.schedule(), host, resources)
                    .forEach(execution::print);
        });
        returning.clear();
    }

    /// Drains the next host once the command of `--ready` succeeds, and returns false if the time is up first.
    private boolean beginTurn(ReadyCommand ready, Instant deadline) throws InterruptedException {
        Optional<NodeName> host = MaintenanceRun.dueHost(cluster.view());
        if (host.isEmpty()) return true;
        if (!ready.await(host.get(), cluster, execution, deadline)) return false;
        ClusterView view = cluster.view();
        if (MaintenanceRun.dueHost(view).equals(host)) {
            ClusterReply reply =
                    cluster.change(view.document(), MaintenanceRun.nextTurn(view).orElseThrow());
            // After a concurrent change the turn is tried again.
            if (!(reply instanceof ClusterReply.Outdated))
                reply.ifRefused(Failure::refusedByCluster);
        }
        return true;
    }

    /// Records in the CIB that the work was interrupted, unless the run awaits the host's reboot. That reboot may be
    /// what ends this command.
    private void recordInterruptedWork() {
        workedOn.filter(host -> !isRebootAwaited(host))
                .ifPresent(host -> recordRemark(host, Remark.INTERRUPTED));
    }

    private boolean isRebootAwaited(NodeName host) {
        return MaintenanceRun.formerBoot(cluster.document(), host).isPresent();
    }

    /// Runs the work and returns whether it was completed. Unfinished work is recorded in the CIB.
    private boolean runWork(NodeName host) throws InterruptedException {
        // Clear the remark of an earlier attempt. With a reboot, `HostReboot` records the state.
        if (!work.reboots()) cluster.change(document -> MaintenanceRun.working(document, host));
        cluster.view().shutdown(host).note(host).ifPresent(execution::print);
        workedOn = Optional.of(host);
        Optional<HostWork.Unfinished> unfinished =
                work.reboots()
                        ? new HostReboot(cluster, execution, host).after(work)
                        : work.on(host);
        unfinished.ifPresent(it -> {
            recordRemark(host, it.how());
            execution.print(
                    "%s %s stays empty.\nTo repeat it: %s\nTo skip it: systole maintenance skip"
                            .formatted(it.sentence(), host, work.resumption()));
        });
        workedOn = Optional.empty();
        return unfinished.isEmpty();
    }

    private synchronized void recordRemark(NodeName host, Remark remark) {
        cluster.change(document -> MaintenanceRun.remarked(document, host, remark))
                .ifRefused(refusal ->
                        execution.print("That could not be noted in the cluster: " + refusal));
    }

    private String continuationMessage() {
        if (work.reboots())
            return "The cluster refills a host that has rebooted. If other hosts remain: "
                    + work.resumption();
        return "The run waits at the next empty host, at the latest. To continue: "
                + work.resumption();
    }

    private int timeIsUp() {
        execution.print("Timed out. " + continuationMessage());
        return Failure.TIMEOUT;
    }

    /// Returns the host that is drained and ready for its work.
    private static Optional<NodeName> hostReadyForWork(ClusterView view) {
        var run = MaintenanceRun.of(view.document());
        return MaintenanceRun.current(view.document())
                .filter(host -> run.get(host) == State.WORKING);
    }

    /// Returns the progress of the run. It is `Done` when a host is ready for its work or for `--ready`, or the run is paused or complete.
    /// `Done` only ends the wait: [#follow] then distinguishes these cases by the CIB.
    private Progress progressToNextWork(ClusterView view) {
        boolean isPausedForUnhealthyVms = !RunOptions.pausedFor(view.document()).isEmpty();
        if (isPausedForUnhealthyVms) return new Progress.Done("");
        var run = MaintenanceRun.of(view.document());
        Optional<NodeName> current = MaintenanceRun.current(view.document());
        // An empty host is not worked on if its shutdown would do harm, such as losing the quorum.
        Optional<NodeName> mustStayOn =
                current.filter(host ->
                                view.host(host) instanceof HostState.Empty
                                        || hostReadyForWork(view).isPresent())
                        .filter(host -> !view.shutdown(host).isHarmless());
        if (mustStayOn.isPresent())
            return new Progress.MustStayOn(
                    ShutdownText.ofEmpty(mustStayOn.get(), view.shutdown(mustStayOn.get()))
                            + "\nThen: "
                            + work.resumption());
        if (hostReadyForWork(view).isPresent()) return new Progress.Done("");
        if (current.isPresent())
            return view.host(current.get()) instanceof HostState.Blocked blocked
                            && !blocked.isWorthWaitingFor()
                    ? new Progress.Blocked(
                            HostStateText.blocked(current.get(), blocked)
                                    + "\nTo continue without it: systole maintenance skip && "
                                    + work.resumption())
                    : new Progress.UnderWay(
                            view.snapshot()
                                    .awaitedCopyOn(current.get())
                                    .map(it -> it.describeWait("refill"))
                                    .orElse(""));
        if (work.ready().isPresent() && MaintenanceRun.dueHost(view).isPresent())
            return new Progress.Done("");
        if (!view.isSettled() || run.containsValue(State.WAITING))
            return new Progress.UnderWay(
                    MaintenanceAdvice.awaitedStorage(view.snapshot()).orElse(""));
        return run.containsValue(State.PAUSED)
                ? new Progress.Done("The run is paused. To continue: " + work.resumption())
                : new Progress.Done("The maintenance run is complete.");
    }

    /// Returns `Done` once the host is back in the cluster, or was skipped. After the work it may still be booting.
    private Progress rejoinProgress(ClusterView view, NodeName host) {
        if (MaintenanceRun.of(view.document()).get(host) == State.SKIPPED)
            return new Progress.Done("");
        if (work.reboots() && hostReadyForWork(view).filter(host::equals).isPresent()) {
            long minutes =
                    MaintenanceAdvice.waited(cluster.snapshot(), host)
                            .map(Duration::toMinutes)
                            .orElse(0L);
            // A message is printed whenever its text changes, so round the time: two minutes, then
            // multiples of five.
            var waited = Duration.ofMinutes(minutes < 5 ? 2 : minutes - minutes % 5);
            return new Progress.UnderWay(
                    minutes < 2
                            ? "Waiting for %s to boot, and for Pacemaker and systoled to start there."
                                    .formatted(host)
                            : MaintenanceAdvice.notBack(
                                    view.document(), host, Optional.of(waited)));
        }
        return CibValues.hasJoined(view.document(), host)
                ? new Progress.Done("")
                : new Progress.UnderWay(host + " is not in the cluster yet.");
    }

    /// Undrains the host after its work, unless `systole undrain` has done that already.
    /// Resources whose move back would interrupt something stay where they are.
    private void undrain(NodeName host) {
        Predicate<Element> isWorkedOn = it -> MaintenanceRun.of(it).get(host) == State.WORKING;
        ClusterReply reply =
                cluster.changeWhile(
                        isWorkedOn,
                        document -> {
                            Snapshot now = cluster.snapshot().with(document);
                            return LiveReturn.only(now, MaintenanceRun.undrained(now, host));
                        });
        if (isWorkedOn.test(cluster.document())) reply.ifRefused(Failure::refusedByCluster);
    }
}
