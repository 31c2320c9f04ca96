package io.systole.simulated;

import io.systole.cib.document.Element;
import io.systole.cib.status.FailedCheck;
import io.systole.cib.status.FailedCheck.Occasion;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.report.ArrivalWatch;
import io.systole.control.cluster.report.ServiceReport;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.CheckSettings;
import io.systole.control.cluster.workflow.FailedCheckNotes;
import io.systole.model.GuestCapability;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.model.Task;
import io.systole.scheduler.facts.service.ServiceWait;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Simulates the services inside the guests, and the packaged script `check-guest` that runs their service checks.
///
/// The script checks after a start, after a migration, and in monitors. It records a failure as a *note*, which is a
/// meta-attribute of the VM ([FailedCheckNotes]). In a start it either blocks until the service answers, or waits in the
/// background and announces that in a node attribute ([ServiceWait]).
public final class SimulatedServices {

    /// From the start of a guest until its service answers.
    private static final Duration BOOT = Duration.ofSeconds(15);

    /// For how long a check is repeated after a migration.
    private static final Duration REPETITION = Duration.ofSeconds(15);

    /// The time that the script reserves for recording a failure.
    private static final Duration RECORDING_TIME = Duration.ofSeconds(5);

    private static final String REFUSED = "Connection refused";

    private final SimulatedCluster cluster;

    /// The VMs whose service will die in their next migration.
    private final Set<String> fragile = new HashSet<>();

    /// The VMs whose service has died, until they are started again.
    private final Set<String> dead = new HashSet<>();

    /// The VMs whose service doesn't come up even after a start.
    private final Set<String> broken = new HashSet<>();

    /// The VMs whose kernel has panicked, until they are started again.
    private final Set<String> panicked = new HashSet<>();

    private record Boot(NodeName host, Instant at, Instant answersAt) {}

    private final Map<String, Boot> boots = new HashMap<>();

    /// The VMs that have migrated since their last check.
    private final Set<String> arrived = new HashSet<>();

    /// The VMs that have been checked at least once. For these, an ordinary monitor records only a success.
    private final Set<String> checked = new HashSet<>();

    /// The checks that the script repeats in the background.
    private final Map<String, ServiceWait> awaited = new HashMap<>();

    private final SimulatedTime time;

    /// Whether a run of the task of [#keepNotes] is scheduled already.
    private boolean isCopyDue;

    SimulatedServices(SimulatedCluster cluster, SimulatedTime time) {
        this.time = time;
        this.cluster = cluster;
    }

    /// Lets the service die in the VM's next migration. A restart brings it back.
    public void killInMigration(String vm) {
        fragile.add(vm);
    }

    /// Takes the service down until it is repaired.
    public void breakDown(String vm) {
        broken.add(vm);
    }

    /// Takes the service down until the VM is restarted.
    public void kill(String vm) {
        dead.add(vm);
    }

    /// The same for a guest that also ignores a request to shut down.
    public void panic(String vm) {
        dead.add(vm);
        panicked.add(vm);
    }

    boolean hasPanicked(String vm) {
        return panicked.contains(vm);
    }

    /// Lets a guest boot, also from within. Its service answers after this time.
    public void boot(String vm, NodeName host, Duration length) {
        dead.remove(vm);
        panicked.remove(vm);
        boots.put(vm, new Boot(host, time.now(), time.now().plus(length)));
    }

    Instant lastBootOn(NodeName host, String vm) {
        return Optional.ofNullable(boots.get(vm))
                .filter(it -> it.host.equals(host))
                .map(Boot::at)
                .orElse(Instant.EPOCH);
    }

    boolean answers(String vm) {
        return isUp(vm) && !(boots.containsKey(vm) && boots.get(vm).answersAt.isAfter(time.now()));
    }

    public void repair(String vm) {
        panicked.remove(vm);
        broken.remove(vm);
        dead.remove(vm);
        cluster.running()
                .host(vm)
                .ifPresent(it -> cluster.host(it).reportSoon(vm, Optional.empty()));
    }

    public boolean isUp(String vm) {
        return !dead.contains(vm) && !broken.contains(vm);
    }

    /// Whether the service check of a started VM is still waiting: the service has not answered, and the timeout has not
    /// passed.
    public boolean isAwaited(String vm) {
        return awaited.containsKey(vm) && cluster.running().runs(vm, awaited.get(vm).host());
    }

    boolean isAnyAwaited() {
        return !awaited.isEmpty();
    }

    /// Starts simulating the task of `systoled` that copies failed checks from the histories into meta-attributes. Each is copied
    /// within a second.
    public void keepNotes() {
        cluster.watch(document -> {
            if (isCopyDue || !FailedCheckNotes.exist(document)) return;
            isCopyDue = true;
            time.after(
                    Duration.ofSeconds(1),
                    () -> {
                        isCopyDue = false;
                        FailedCheckNotes.due(snapshot()).ifPresent(this::change);
                    });
        });
    }

    private Snapshot snapshot() {
        return new Snapshot(cluster.document(), cluster.now(), _ -> Policy.CONTINUITY);
    }

    void started(String vm, NodeName host) {
        boot(vm, host, BOOT);
    }

    void migrated(String vm) {
        if (fragile.remove(vm)) dead.add(vm);
        arrived.add(vm);
    }

    /// Ends an operation, but a `migrate_from` only when its source no longer holds it.
    void awaitWitness(SimulatedHost.Call running, Runnable end) {
        AgentCall call = running.call();
        boolean isHeld =
                call.is(Task.MIGRATE_FROM)
                        && call.hasScript()
                        && !call.lacks(GuestCapability.CHECKED_ARRIVAL)
                        && time.now()
                                .isBefore(
                                        running.began()
                                                .plus(limited(ArrivalWatch.LONGEST_HOLD, call)))
                        && ServiceReport.holdArrival(
                                cluster.checks().reports().values(), call.resource(), time.now());
        if (isHeld) time.after(Duration.ofSeconds(1), () -> awaitWitness(running, end));
        else end.run();
    }

    /// Returns how long the script makes the agent wait.
    Duration delay(AgentCall call) {
        Optional<CheckSettings> check = configuredCheck(call);
        if (check.isEmpty() || call.waitsInBackground()) return Duration.ZERO;
        Duration wanted = Duration.ZERO;
        if (call.is(Task.START))
            wanted = broken.contains(call.resource()) ? check.get().timeout() : BOOT;
        else if ((call.is(Task.MIGRATE_FROM) || call.recurs())
                && arrived.contains(call.resource())
                && !isUp(call.resource())) wanted = REPETITION;
        return limited(wanted, call);
    }

    /// The script leaves a third of the operation's timeout unused, but at most 30 s.
    private static Duration limited(Duration wanted, AgentCall call) {
        return Duration.ofMillis(
                Math.min(
                        wanted.toMillis(),
                        call.timeout().toMillis()
                                - Math.min(call.timeout().toMillis() / 3, 30_000)));
    }

    private Optional<CheckSettings> configuredCheck(AgentCall call) {
        return call.hasScript()
                ? CheckSettings.of(cluster.document(), call.resource())
                : Optional.empty();
    }

    /// Runs the script for an agent that has found its guest.
    ///
    /// @return false if the script fails the operation
    boolean run(AgentCall call, NodeName host) {
        String vm = call.resource();
        // A monitor with a check level above 0 tests the service, even without a service check.
        if (call.level() > 0 && !isUp(vm)) {
            if (call.hasScript())
                noteFailure(
                        vm,
                        host,
                        ResourceSettings.value(cluster.document(), vm, FailedCheck.ATTRIBUTE)
                                        .isPresent()
                                ? Occasion.OTHER
                                : Occasion.MIGRATION,
                        "the service is down");
            return false;
        }
        boolean isProbe = call.is(Task.MONITOR) && !call.recurs();
        if (configuredCheck(call)
                        .filter(it -> call.is(Task.START) || !it.isPaused(time.now()))
                        .isEmpty()
                || isProbe) return true;
        // The service is checked after a start, and in the first call after a migration. Any other
        // call does nothing while the script waits in the background. Otherwise it records its
        // result only if the VM was never checked before, or if the service is up.
        if (call.waitsInBackground())
            awaitInBackground(vm, host, configuredCheck(call).orElseThrow().timeout());
        else if (call.is(Task.START)) check(vm, host, Occasion.START);
        else if (isAwaited(vm) && !arrived.contains(vm)) return true;
        else if (arrived.contains(vm)) check(vm, host, Occasion.MIGRATION);
        else if (!checked.contains(vm) || isUp(vm)) check(vm, host, Occasion.OTHER);
        // A failed check is normally only recorded. With `on-migration-check-fail=restart`, one
        // after a migration also fails the recurring monitor, so that Pacemaker restarts the VM.
        return !call.recurs() || isUp(vm) || !asksForRestart(vm);
    }

    private void awaitInBackground(String vm, NodeName host, Duration timeout) {
        var wait = new ServiceWait(vm, host, cluster.now().plus(timeout).plus(RECORDING_TIME));
        awaited.put(vm, wait);
        arrived.remove(vm);
        change(FailedCheckNotes.without(cluster.document(), vm));
        cluster.report(
                host, ServiceWait.attribute(vm), Long.toString(wait.until().getEpochSecond()));
        pollService(wait, cluster.now().plus(BOOT));
    }

    /// Polls each second until the service answers or the time is up, then records the result and withdraws the node
    /// attribute.
    ///
    /// @param booted the earliest time at which the service can answer
    private void pollService(ServiceWait wait, Instant booted) {
        String vm = wait.resource();
        time.after(
                Duration.ofSeconds(1),
                () -> {
                    boolean isLatest = wait.equals(awaited.get(vm));
                    boolean isStillWanted =
                            isLatest
                                    && isAwaited(vm)
                                    && CheckSettings.of(cluster.document(), vm).isPresent();
                    boolean answers = isUp(vm) && !cluster.now().isBefore(booted);
                    boolean hasTime = cluster.now().plus(RECORDING_TIME).isBefore(wait.until());
                    if (isStillWanted && !answers && hasTime) {
                        pollService(wait, booted);
                        return;
                    }
                    if (isStillWanted) check(vm, wait.host(), Occasion.START);
                    awaited.remove(vm, wait);
                    // A later start on the same host uses the same attribute, which must stay.
                    boolean isReplaced =
                            awaited.containsKey(vm) && awaited.get(vm).host().equals(wait.host());
                    if (!isReplaced && cluster.host(wait.host()).isUp())
                        cluster.withdraw(wait.host(), ServiceWait.attribute(vm));
                });
    }

    /// Whether the check has failed after a migration, and the VM is configured to be restarted then.
    private boolean asksForRestart(String vm) {
        var observed = snapshot().observe();
        return observed.failedChecks().stream()
                        .anyMatch(it ->
                                it.resource().equals(vm) && it.occasion() == Occasion.MIGRATION)
                && observed.metaAttribute(vm, "on-migration-check-fail")
                        .equals(Optional.of("restart"));
    }

    /// Runs the service check on request. If the service is still down, the recorded earlier failure is kept and returned.
    Optional<FailedCheck> checkNow(String vm, NodeName host) {
        return check(vm, host, Occasion.OTHER);
    }

    /// Runs the service check, and returns the failure, or empty if it has passed.
    private Optional<FailedCheck> check(String vm, NodeName host, Occasion occasion) {
        checked.add(vm);
        arrived.remove(vm);
        Optional<FailedCheck> earlier =
                FailedCheckNotes.noted(cluster.document()).stream()
                        .filter(it -> it.resource().equals(vm) && occasion != Occasion.START)
                        .findFirst();
        if (isUp(vm)) {
            if (earlier.filter(
                            it ->
                                    it.occasion() == Occasion.OUTSIDE
                                            || it.occasion() == Occasion.REGULAR)
                    .isEmpty()) change(FailedCheckNotes.without(cluster.document(), vm));
            return Optional.empty();
        }
        if (earlier.isPresent()) return earlier;
        String spec = CheckSettings.of(cluster.document(), vm).orElseThrow().spec();
        return Optional.of(noteFailure(vm, host, occasion, spec + ": " + REFUSED));
    }

    private FailedCheck noteFailure(String vm, NodeName host, Occasion occasion, String output) {
        var failure =
                new FailedCheck(vm, host, cluster.now(), occasion, /* hasRun= */ true, output);
        change(FailedCheckNotes.with(cluster.document(), failure));
        return failure;
    }

    private void change(Element changed) {
        cluster.change(cluster.document(), changed);
    }
}
