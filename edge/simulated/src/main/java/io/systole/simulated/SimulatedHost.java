package io.systole.simulated;

import io.systole.control.cluster.report.MigrationProgress;
import io.systole.model.ExecutionStatus;
import io.systole.model.ExitCode;
import io.systole.model.GuestCapability;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.simulator.AgentResult;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// One host of the simulated cluster, with its power state, its running agent calls, and its recurring monitors.
public final class SimulatedHost {
    /// A running call of an agent.
    ///
    /// @param due when it is expected to end
    public record Call(AgentCall call, Instant began, Instant due) {
        public int percent(Instant now) {
            long whole = Math.max(1, Duration.between(began, due).toMillis());
            return Math.clamp(Duration.between(began, now).toMillis() * 100 / whole, 0, 100);
        }

        /// Returns what the hypervisor reports of a migration. `xl`, which lacks `CONVERGENCE`, only counts bytes. For it
        /// `due` is the end of the first round, so the share stops at 99 %, and no estimate follows after `due`.
        public Optional<MigrationProgress> progress(Instant now) {
            if (call.lacks(GuestCapability.PROGRESS)) return Optional.empty();
            var left = OptionalLong.of(Math.max(0, Duration.between(now, due).toSeconds()));
            return Optional.of(
                    call.lacks(GuestCapability.CONVERGENCE)
                            ? new MigrationProgress(
                                    Math.min(percent(now), 99) / 100.0,
                                    /* rate= */ OptionalLong.of(SimulatedHypervisor.RATE * 1000),
                                    now.isBefore(due) ? left : OptionalLong.empty())
                            : new MigrationProgress(
                                    percent(now) / 100.0, OptionalLong.empty(), left));
        }
    }

    /// The injected fault of a running call, and the function that ends the call now with a given result.
    private record Running(Optional<Fault> fault, Consumer<Supplier<AgentResult>> end) {}

    /// A recurring monitor: it reports only when its result changes.
    private static final class Monitor {
        final AgentCall call;
        final Duration interval;
        final Consumer<AgentResult> report;
        AgentResult last;

        /// How many runs are scheduled and have not happened yet.
        int dueRuns;

        Monitor(
                AgentCall call,
                Duration interval,
                AgentResult first,
                Consumer<AgentResult> report) {
            this.call = call;
            this.interval = interval;
            this.last = first;
            this.report = report;
        }
    }

    private final NodeName name;
    private final SimulatedTime time;
    private final SimulatedAgents agents;
    private final SimulatedStorage storage;
    private final Faults faults;
    private final List<Call> calls = new ArrayList<>();

    /// How to end each of the running calls early.
    private final Map<Call, Running> endings = new HashMap<>();

    /// The calls that wait for an earlier call for their resource.
    private final List<Runnable> queue = new ArrayList<>();

    private final Map<String, Monitor> monitors = new LinkedHashMap<>();
    private final ControllerMemory memory = new ControllerMemory();
    private boolean isOn;
    private boolean broken;

    /// Counts the boots, so that a timer from before the last power loss has no effect.
    private int boots;

    /// The generation of the host's controller. The results of calls from an earlier generation are dropped.
    private int controllerGeneration;

    SimulatedHost(
            NodeName name,
            SimulatedTime time,
            SimulatedAgents agents,
            SimulatedStorage storage,
            Faults faults) {
        this.storage = storage;
        this.name = name;
        this.time = time;
        this.agents = agents;
        this.faults = faults;
    }

    public NodeName name() {
        return name;
    }

    public boolean isUp() {
        return isOn;
    }

    /// A broken host can't boot until it is repaired.
    public boolean isBroken() {
        return broken;
    }

    public List<Call> calls() {
        return List.copyOf(calls);
    }

    void setBroken(boolean isBroken) {
        broken = isBroken;
    }

    void powerOn() {
        isOn = true;
        boots++;
    }

    void powerOff() {
        isOn = false;
        memory.forgetAll();
        calls.forEach(call -> agents.undo(call.call()));
        calls.clear();
        endings.clear();
        queue.clear();
        monitors.clear();
    }

    /// Simulates the loss of the controller that made the calls: the agents finish, but their results are dropped.
    void forgetCallers() {
        controllerGeneration++;
        memory.forgetAll();
        queue.clear();
        monitors.clear();
    }

    /// Drops the monitors and remembered parameters of a resource whose history is deleted.
    void forget(String resource) {
        memory.forget(resource);
        monitors.values().removeIf(monitor -> monitor.call.resource().equals(resource));
    }

    ControllerMemory memory() {
        return memory;
    }

    // ---- Agents.

    /// Calls the agent after the delay, unless the host or its controller has died by then.
    void call(AgentCall call, Duration delay, Consumer<AgentResult> whenEnded) {
        int boot = boots;
        int generation = controllerGeneration;
        if (delay.isZero()) call(call, whenEnded);
        else
            time.after(
                    delay,
                    () -> {
                        if (isOn && boots == boot && controllerGeneration == generation)
                            call(call, whenEnded);
                    });
    }

    /// Calls the agent after all earlier calls for the resource have ended. Kills the agent if the call times out.
    private void call(AgentCall call, Consumer<AgentResult> whenEnded) {
        boolean isBusy =
                calls.stream().anyMatch(it -> it.call().resource().equals(call.resource()));
        if (isBusy) queue.add(() -> call(call, whenEnded));
        else begin(call, whenEnded);
    }

    /// Starts the agent, and schedules its end: its result after the usual time, or its kill at the timeout.
    private void begin(AgentCall call, Consumer<AgentResult> whenEnded) {
        Instant began = time.now();
        Optional<Fault> fault = faults.of(call, name).or(() -> agents.hang(call));
        Duration length = agents.duration(call, name).plus(storage.delay(call, name));
        if (fault.orElse(null) instanceof Fault.Slow(var delay)) length = length.plus(delay);
        var running = new Call(call, began, began.plus(length));
        boolean isGuestBusy = fault.orElse(null) instanceof Fault.Busy;
        // Xen pauses a busy guest after five rounds, so its migration only takes longer. Under QEMU
        // it runs into the timeout, unless the supervisor ends it earlier.
        boolean convergesByItself =
                call.kind().filter(it -> !it.needs(GuestCapability.CONVERGENCE)).isPresent();
        if (isGuestBusy && convergesByItself) length = length.multipliedBy(2);
        boolean isKilled =
                fault.orElse(null) instanceof Fault.Hangs
                        || (isGuestBusy && !convergesByItself)
                        || length.compareTo(call.timeout()) > 0;
        // An agent that is missing can't hang.
        if (isKilled && agents.lacksAgent(call.resource(), name)) {
            isKilled = false;
            length = Duration.ZERO;
        }
        calls.add(running);
        agents.begin(call, name());
        stopMonitors(call);
        int boot = boots;
        int generation = controllerGeneration;
        Consumer<Supplier<AgentResult>> end =
                outcome -> {
                    if (boots != boot || !calls.remove(running)) return;
                    endings.remove(running);
                    AgentResult result = outcome.get();
                    if (controllerGeneration == generation) whenEnded.accept(result);
                    var waiting = List.copyOf(queue);
                    queue.clear();
                    waiting.forEach(Runnable::run);
                };
        endings.put(running, new Running(fault, end));
        if (isKilled) time.after(call.timeout(), () -> end.accept(() -> killed(running)));
        else
            time.after(
                    length,
                    () ->
                            agents.afterScript(
                                    running, () -> end.accept(() -> ended(running, fault))));
    }

    Optional<Call> outgoingMigration(String resource) {
        return calls.stream()
                .filter(it ->
                        it.call().is(Task.MIGRATE_TO) && it.call().resource().equals(resource))
                .findFirst();
    }

    Optional<Fault> fault(Call running) {
        return Optional.ofNullable(endings.get(running)).flatMap(Running::fault);
    }

    /// Makes the call fail at once, as after `virsh domjobabort`. Has no effect if the call has ended.
    void abort(Call running) {
        Optional.ofNullable(endings.get(running))
                .ifPresent(it -> it.end().accept(() -> aborted(running)));
    }

    /// Completes the call at once, as if there were no fault. Has no effect if the call has ended.
    void finish(Call running) {
        Optional.ofNullable(endings.get(running))
                .ifPresent(
                        it -> it.end().accept(() -> ended(running, /* fault= */ Optional.empty())));
    }

    public int boots() {
        return boots;
    }

    private AgentResult aborted(Call running) {
        agents.fail(running.call(), Fault.Done.NOTHING, name, time.now());
        return result(running, ExecutionStatus.DONE, ExitCode.ERROR, "aborted");
    }

    private AgentResult killed(Call running) {
        agents.kill(running.call(), name, running.due());
        return result(running, ExecutionStatus.TIMED_OUT, ExitCode.ERROR, "");
    }

    private AgentResult ended(Call running, Optional<Fault> fault) {
        if (agents.lacksAgent(running.call().resource(), name))
            return result(running, ExecutionStatus.NOT_INSTALLED, ExitCode.NOT_INSTALLED, "");
        if (fault.orElse(null) instanceof Fault.Fails(var done)) {
            agents.fail(running.call(), done, name, time.now());
            return result(running, ExecutionStatus.DONE, ExitCode.ERROR, "simulated failure");
        }
        String reason = agents.exitReason(running.call(), name);
        int code = agents.perform(running.call(), name, time.now());
        return result(running, ExecutionStatus.DONE, code, reason);
    }

    private AgentResult result(Call running, ExecutionStatus status, int code, String reason) {
        return new AgentResult(
                status,
                code,
                reason,
                running.began(),
                Duration.between(running.began(), time.now()));
    }

    // ---- Recurring monitors.

    /// Registers a recurring monitor. Only the runs that may have a different result are simulated.
    void monitor(
            AgentCall call, Duration interval, AgentResult first, Consumer<AgentResult> report) {
        var monitor = new Monitor(call, interval, first, report);
        monitors.put(call.resource() + "/" + interval, monitor);
        // After an error one further run is simulated, because it may have another result.
        if (first.exitCode() == ExitCode.ERROR || storage.isAway())
            runSoon(monitor, /* exitCode= */ Optional.empty());
    }

    void cancelMonitor(String resource, Duration interval) {
        monitors.remove(resource + "/" + interval);
    }

    /// Ends the resource's monitors if the call changes its state.
    private void stopMonitors(AgentCall call) {
        switch (call.action()) {
            case Task.STOP, Task.MIGRATE_TO, Task.DEMOTE, Task.PROMOTE ->
                    monitors.values()
                            .removeIf(monitor -> monitor.call.resource().equals(call.resource()));
            default -> {}
        }
    }

    /// Whether a monitor will notice a change of the resource.
    public boolean watches(String resource) {
        return monitors.values().stream()
                .anyMatch(monitor -> monitor.call.resource().equals(resource));
    }

    boolean watches(String resource, Duration interval) {
        return monitors.containsKey(resource + "/" + interval);
    }

    /// Lets the next run of each monitor of the resource report what it finds, or the given exit code.
    void reportSoon(String resource, Optional<Integer> exitCode) {
        for (Monitor monitor : monitors.values())
            if (monitor.call.resource().equals(resource)) runSoon(monitor, exitCode);
    }

    /// Whether a monitor is yet to report a change.
    boolean hasPendingMonitorResult() {
        return monitors.values().stream().anyMatch(it -> it.dueRuns > 0);
    }

    /// Schedules one run of the monitor after its interval.
    ///
    /// @param exitCode the result to report instead of the true one, if any
    private void runSoon(Monitor monitor, Optional<Integer> exitCode) {
        monitor.dueRuns++;
        time.after(
                monitor.interval,
                () -> {
                    monitor.dueRuns--;
                    if (!monitors.containsValue(monitor)) return;
                    Duration delay = storage.delay(monitor.call, name);
                    // A run that outlasts the storage's outage has no result before that ends.
                    if (delay.isPositive() && delay.compareTo(monitor.call.timeout()) <= 0) {
                        runSoon(monitor, exitCode);
                        return;
                    }
                    boolean hangs = agents.hang(monitor.call).isPresent() || delay.isPositive();
                    var status = hangs ? ExecutionStatus.TIMED_OUT : ExecutionStatus.DONE;
                    int code =
                            hangs
                                    ? ExitCode.ERROR
                                    : exitCode.orElseGet(
                                            () -> agents.perform(monitor.call, name, time.now()));
                    // After an injected result, another run finds the true state.
                    if (hangs || exitCode.isPresent())
                        runSoon(monitor, /* exitCode= */ Optional.empty());
                    if (status == monitor.last.status() && code == monitor.last.exitCode()) return;
                    monitor.last = new AgentResult(status, code, "", time.now(), Duration.ZERO);
                    monitor.report.accept(monitor.last);
                });
    }
}
