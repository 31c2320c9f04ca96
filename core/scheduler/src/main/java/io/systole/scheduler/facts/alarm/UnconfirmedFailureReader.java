package io.systole.scheduler.facts.alarm;

import io.systole.cib.config.OperationDefinition;
import io.systole.cib.status.HistoryEntry;
import io.systole.model.AnnotatedStepNumber.Note.MonitorRetry;
import io.systole.model.Behavior;
import io.systole.model.ExitCode;
import io.systole.model.Interval;
import io.systole.model.LenientParser;
import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.scheduler.facts.alarm.UnconfirmedFailure.Stage;
import io.systole.scheduler.facts.inventory.InventoryBuilder;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.OperationOptions;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.migrationhistory.ArrivalMonitor;
import io.systole.scheduler.facts.migrationhistory.ChangeMonitor;
import io.systole.scheduler.facts.storage.StorageOutage;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Finds an [UnconfirmedFailure] in a node's history of a resource, and decides whether the failed monitor is repeated. An
/// unconfirmed failure is also called an alarm. A *note* ([MonitorRetry]) counts the alarms, and numbers the repetitions in its
/// `question`, which is 0 for a monitor that is no repetition. The history keeps the note with the monitor's result.
///
/// | the last failure comes from | consequence |
/// |---|---|
/// | any monitor, and all have succeeded since | a false alarm |
/// | the check of a [SuspectedCrash], which says "not running" | the resource has failed |
/// | a monitor that a [StorageOutage] may have kept from answering | the outage decides when it is repeated |
/// | an ordinary monitor | the monitors are repeated, unless three alarms came shortly before |
/// | a repetition that timed out | the monitors are repeated again, `monitor-retries` times in all |
/// | a repetition that did not time out | the resource has failed |
///
/// An alarm passes through the [Stage]s over several transitions. It is `OPEN` while the monitors are repeated, and
/// `REFUTED` when all have succeeded. Once the failure is cleared it is `RECENT` for a quiet time, in which a further alarm
/// continues the series. It is then `EXPIRED` until the count of alarms is reset, and at last `PAST`.
public final class UnconfirmedFailureReader {

    private static final int RETRIES_OF_A_VM = 3;
    private static final MonitorRetry NO_NOTE =
            new MonitorRetry(/* alarms= */ 0, /* question= */ 0, /* failures= */ 0);

    private final InventoryBuilder inventory;
    private final Primitive resource;
    private final Node node;
    private final String name;
    private final MonitorHistory history;
    private final int expectedExitCode;

    /// The outages that affect the resource.
    private final List<StorageOutage> outages;

    /// The monitors of the present role that are repeated. If [#isRepeated] accepts none of them, the list has them all.
    private final List<Interval> monitors;

    private UnconfirmedFailureReader(
            InventoryBuilder inventory,
            Primitive resource,
            Node node,
            String name,
            MonitorHistory history,
            List<StorageOutage> outages) {
        this.outages = outages;
        this.inventory = inventory;
        this.resource = resource;
        this.node = node;
        this.name = name;
        this.history = history;
        this.expectedExitCode = history.results().getLast().expectedExitCode();
        var all =
                resource.operations().stream()
                        .filter(this::monitorsPresentRole)
                        .map(OperationDefinition::interval)
                        .distinct()
                        .toList();
        var repeated = all.stream().filter(this::isRepeated).toList();
        this.monitors = repeated.isEmpty() ? all : repeated;
    }

    /// Returns empty if no monitor has failed, or if its failure counts.
    ///
    /// @param name    the resource's name in the history
    /// @param entries oldest first
    public static Optional<UnconfirmedFailure> read(
            InventoryBuilder inventory,
            Primitive resource,
            Node node,
            String name,
            List<HistoryEntry> entries,
            List<StorageOutage> allOutages) {
        if (!inventory.policy().has(Behavior.RETRY_FAILED_MONITOR)) return Optional.empty();
        if (entries.stream().noneMatch(MonitorHistory::indicatesAlarm)) return Optional.empty();
        // No recovery would follow the failed probe, so only the monitor can end the doubt.
        if (resource.options().unmanaged() && hasFailedProbe(entries)) return Optional.empty();
        var history = MonitorHistory.of(entries);
        if (history.results().isEmpty() || resource.isConnection() || resource.isRemoved())
            return Optional.empty();
        var outages = allOutages.stream().filter(it -> it.affects(resource)).toList();
        // Without `monitor-retries`, only an outage of storage repeats a monitor.
        if (retries(resource) == 0
                && outages.isEmpty()
                && history.results().stream()
                        .noneMatch(it -> MonitorHistory.noteOf(it).isPresent()))
            return Optional.empty();
        return new UnconfirmedFailureReader(inventory, resource, node, name, history, outages)
                .read();
    }

    /// Whether a probe has failed, other than the check after a migration or a change. A rewrite of the history drops its entry,
    /// and leaves none that has found the resource.
    private static boolean hasFailedProbe(List<HistoryEntry> entries) {
        return entries.stream()
                        .filter(it -> !ArrivalMonitor.isResult(it) && !ChangeMonitor.isResult(it))
                        .anyMatch(it ->
                                it.isProbe()
                                        && it.hasFailed()
                                        && it.exitCode() != ExitCode.NOT_RUNNING)
                || entries.stream()
                        .allMatch(it -> it.isPending() || it.exitCode() == ExitCode.NOT_RUNNING);
    }

    /// Returns `monitor-retries`. By default only the monitors of VMs are repeated.
    private static int retries(Primitive resource) {
        // Dummy is for tests, where a failure is meant to count.
        long usual =
                resource.isVm() && !resource.agent().type().equals("Dummy") ? RETRIES_OF_A_VM : 0;
        long wanted =
                LenientParser.integer(resource.meta("monitor-retries").orElse("")).orElse(usual);
        return Math.clamp(wanted, 0, MonitorRetry.MAX_RETRIES);
    }

    /// Whether the operation is a recurring monitor for the role that the resource has now, promoted or not. The exit code
    /// that the latest monitor expected shows that role.
    private boolean monitorsPresentRole(OperationDefinition operation) {
        Role role = operation.attribute("role").map(Role::parse).orElse(Role.UNKNOWN);
        return operation.task().equals(Task.MONITOR)
                && operation.interval().isRecurring()
                && operation.isEnabled()
                && role != Role.STOPPED
                && (role == Role.PROMOTED) == (expectedExitCode == ExitCode.PROMOTED);
    }

    /// Whether the monitor is repeated. A repetition restarts the monitor, so one whose timing is set by `interval-origin` or
    /// `start-delay` is repeated only if it has raised an alarm. One whose failure would reset the host is never repeated.
    private boolean isRepeated(Interval monitor) {
        var options = inventory.operation(resource, Task.MONITOR, monitor, Optional.of(node));
        if (options.failureResetsHost(inventory.options())) return false;
        boolean isDelayed =
                options.meta().containsKey("interval-origin")
                        || !options.meta().getOrDefault("start-delay", "0").equals("0");
        // An alarm shows as a failure in the history, in the monitor's note, or in its node
        // attribute.
        return !isDelayed
                || history.failures().stream().anyMatch(it -> it.interval().equals(monitor))
                || noteOf(monitor).filter(note -> note.alarms() > 0).isPresent()
                || (attributeValue(attributeName("last-failure", monitor)) > 0
                        && hasRaisedAlarm(monitor));
    }

    /// Finds the stage of the alarm. A failure is *refuted* once each of the monitors has succeeded after it.
    private Optional<UnconfirmedFailure> read() {
        if (monitors.isEmpty() || !history.failures().stream().allMatch(this::mayWait))
            return Optional.empty();
        return history.lastFailure()
                .filter(failure ->
                        !monitors.stream().allMatch(it -> history.hasSucceededSince(it, failure)))
                .map(this::beforeRefutation)
                .orElseGet(this::afterRefutation);
    }

    /// Whether the response to this failure may wait until the monitor has been repeated. A fencing or reset never waits,
    /// and an ignored failure needs no confirmation.
    private boolean mayWait(HistoryEntry failure) {
        var options =
                inventory.operation(resource, Task.MONITOR, failure.interval(), Optional.of(node));
        return monitors.contains(failure.interval()) && mayWait(options);
    }

    static boolean mayWait(OperationOptions options) {
        return switch (options.onFail(/* managed= */ true)) {
            case FENCE, IGNORE, RESET_REMOTE -> false;
            case RESTART, RESTART_CONTAINER, DEMOTE, BAN, BLOCK, STOP, STANDBY -> true;
        };
    }

    /// Handles a failure after which not all monitors have succeeded. Returns empty if the failure counts.
    private Optional<UnconfirmedFailure> beforeRefutation(HistoryEntry failure) {
        if (history.confirmsCrash(failure)) return Optional.empty();
        MonitorRetry note = MonitorHistory.noteOf(failure).orElse(NO_NOTE);
        boolean isNew = note.question() == 0;
        Optional<UnconfirmedFailure> excused = duringOutage(failure, note);
        if (excused.isPresent()) return excused;
        boolean shouldRetry =
                (isNew ? note.alarms() < MonitorRetry.MOST_ALARMS : failure.hasTimedOut())
                        && note.question() < retries(resource);
        if (!shouldRetry || mustStopAtOnce()) return Optional.empty();
        return unconfirmedFailure(
                Stage.OPEN, failure, note.alarms() + (isNew ? 1 : 0), note.question() + 1);
    }

    /// Handles a failure that an outage of storage explains. A frozen guest may fail a deep check, but it does not vanish.
    private Optional<UnconfirmedFailure> duringOutage(HistoryEntry failure, MonitorRetry note) {
        int alarms = Math.max(note.alarms(), 1);
        for (StorageOutage it : outages)
            if (it.isOf(resource) && it.silent().contains(node.name()))
                return unconfirmedFailure(
                        it.stage() == StorageOutage.Stage.WAITING
                                ? Stage.AWAITING_STORAGE
                                : Stage.OPEN,
                        failure,
                        alarms,
                        it.stage() == StorageOutage.Stage.ASKING_LAST
                                ? MonitorRetry.MAX_RETRIES
                                : note.question() + 1);
        if (failure.exitCode() == ExitCode.NOT_RUNNING) return Optional.empty();
        var used = outages.stream().filter(it -> !it.isOf(resource)).toList();
        if (used.stream().anyMatch(StorageOutage::isOpen))
            return unconfirmedFailure(Stage.AWAITING_STORAGE, failure, alarms, /* retry= */ 1);
        return used.stream().anyMatch(it -> failure.began().isBefore(it.time()))
                ? unconfirmedFailure(Stage.OPEN, failure, alarms, /* retry= */ 1)
                : Optional.empty();
    }

    /// Whether resources are stopped for lack of quorum or for `systole shutdown`, which must not wait for a repeated monitor.
    private boolean mustStopAtOnce() {
        return inventory.options().isShutDown()
                || (!inventory.cib().hasQuorum() && inventory.options().stopsWithoutQuorum());
    }

    /// Handles the stages after a false alarm: all monitors have succeeded since the failure, or the failure is already cleared.
    private Optional<UnconfirmedFailure> afterRefutation() {
        HistoryEntry last = history.results().getLast();
        List<MonitorRetry> notes = monitors.stream().flatMap(it -> noteOf(it).stream()).toList();
        // A crash check has replaced the notes of an earlier alarm, whose failure is still listed.
        if (notes.isEmpty()
                && MonitorHistory.isCrashCheck(last)
                && history.failures().stream().noneMatch(MonitorHistory::isCrashCheck))
            return history.lastFailure()
                    .flatMap(it ->
                            unconfirmedFailure(Stage.PAST, it, /* alarms= */ 0, /* retry= */ 0));
        // Without a note the monitors have recovered before they could be repeated.
        if (notes.isEmpty())
            return history.lastFailure()
                    .flatMap(_ ->
                            unconfirmedFailure(
                                    Stage.REFUTED, last, /* alarms= */ 1, /* retry= */ 0));
        int alarms = notes.stream().mapToInt(MonitorRetry::alarms).max().orElseThrow();
        // A retry has succeeded. After the clearing, the monitors run with a note that has only the
        // count of alarms, until the quiet time ends.
        if (notes.stream().anyMatch(it -> it.question() > 0))
            return unconfirmedFailure(Stage.REFUTED, last, alarms, /* retry= */ 0);
        if (alarms == 0)
            return unconfirmedFailure(Stage.PAST, last, /* alarms= */ 0, /* retry= */ 0);
        // The quiet time lasts for at least three runs of the slowest monitor.
        long slowest = monitors.stream().mapToLong(Interval::roundedSeconds).max().orElseThrow();
        Instant end =
                timeOf(last)
                        .plusSeconds(
                                Math.max(UnconfirmedFailure.QUIET_TIME.toSeconds(), 3 * slowest));
        if (!inventory.now().isBefore(end))
            return unconfirmedFailure(Stage.EXPIRED, last, /* alarms= */ 0, /* retry= */ 0);
        // Asks for another decision when the quiet time ends.
        inventory.ruleChanges().at(end);
        return unconfirmedFailure(Stage.RECENT, last, alarms, /* retry= */ 0);
    }

    /// Creates the result, with the note that each monitor gets when it is started next.
    ///
    /// @param alarms how many alarms have occurred in a row
    /// @param retry the number of the next retry; 0 if the monitors are not started as a retry
    private Optional<UnconfirmedFailure> unconfirmedFailure(
            Stage stage, HistoryEntry since, int alarms, int retry) {
        // Until the failure is cleared, Pacemaker's fail count includes it.
        boolean isCounted =
                stage == Stage.AWAITING_STORAGE || stage == Stage.OPEN || stage == Stage.REFUTED;
        var noted =
                monitors.stream()
                        .map(it ->
                                new UnconfirmedFailure.Monitor(
                                        it,
                                        expectedExitCode,
                                        attributeName("fail-count", it),
                                        new MonitorRetry(
                                                alarms, retry, realFailures(it, isCounted))))
                        .toList();
        return Optional.of(
                new UnconfirmedFailure(
                        resource, node, stage, timeOf(since), history.failures(), noted));
    }

    /// Returns the monitor's fail count without the alarm. The count in the monitor's last note is an upper limit, because
    /// no real failure has been added since that note was made.
    private int realFailures(Interval monitor, boolean isAlarmCounted) {
        long count = attributeValue(attributeName("fail-count", monitor));
        if (isAlarmCounted && hasRaisedAlarm(monitor)) count--;
        int noted = noteOf(monitor).map(MonitorRetry::failures).orElse(MonitorRetry.MANY_FAILURES);
        return Math.clamp(count, 0, noted);
    }

    /// Whether this monitor has raised the alarm. Its `last-failure` attribute decides, for two reasons: the fail count may
    /// lag behind the history, and in the history another monitor's failure may have replaced this monitor's.
    ///
    /// The answer is yes if the attribute is not written yet, is newer than a result of the monitor, or has the time of its
    /// failure.
    private boolean hasRaisedAlarm(Interval monitor) {
        long lastFailureTime = attributeValue(attributeName("last-failure", monitor));
        return lastFailureTime == 0
                || history.results().stream()
                        .filter(it -> it.interval().equals(monitor))
                        .anyMatch(it ->
                                lastFailureTime > it.lastChange()
                                        || (lastFailureTime == it.lastChange()
                                                && history.failures().contains(it)));
    }

    private Optional<MonitorRetry> noteOf(Interval monitor) {
        return history.lastOf(monitor).flatMap(MonitorHistory::noteOf);
    }

    /// Returns the name of Pacemaker's node attribute for a monitor, such as `fail-count-web#monitor_10000`.
    private String attributeName(String kind, Interval monitor) {
        return kind + "-" + name + "#monitor_" + monitor.millis();
    }

    /// Returns the numeric value of a node attribute. `INFINITY` counts as the largest `int`.
    private long attributeValue(String attribute) {
        return node.attribute(attribute)
                .map(it -> LenientParser.integer(it).orElse(Integer.MAX_VALUE))
                .orElse(0L);
    }

    /// Returns the entry's time, but never a future one, whatever the host's clock says.
    private Instant timeOf(HistoryEntry entry) {
        return Instant.ofEpochSecond(
                Math.min(Math.max(entry.lastChange(), 0), inventory.now().getEpochSecond()));
    }
}
