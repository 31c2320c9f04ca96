package io.systole.control.cluster.workflow;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.edit.TemporaryRule;
import io.systole.control.cluster.quorum.ShutdownSafety;
import io.systole.control.cluster.report.RunCommandState;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.HostState;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.NodeName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The state machine of a maintenance run, in which one host after the other is drained, worked on and refilled with its
/// resources. A node attribute ([RunHostState]) records each host's progress, so that any process can continue the run. Methods
/// that change the run return the changed CIB.
///
/// In its *turn* a host goes from `WAITING` through `DRAINING`, `WORKING` and `RETURNING` to `DONE`. [#due(ClusterView)]
/// takes the steps that need no operator. Only the end of the work is reported from outside ([#worked]), unless the run
/// waits for a reboot.
///
/// The attribute holds the host's position and state, further *words* of the form `NAME` or `NAME=VALUE`, and the resources
/// that ran on the host when the run began: `2:working failed boot=4f9c ran=web,db`.
public final class MaintenanceRun {
    /// The key for the boot id that the host had before the awaited reboot.
    private static final String BOOT = "boot";

    /// The key for the start of the reboot, in seconds since the epoch.
    private static final String SINCE = "since";

    /// The key for the resources that this host's drain would interrupt without consent. The run has paused because of them.
    private static final String UNACCEPTED = "unaccepted";

    /// The progress of the run with one host.
    public enum State {
        WAITING,
        /// Like `WAITING`, but the run continues only after it is resumed.
        PAUSED,
        DRAINING,
        /// The host is empty and can be worked on.
        WORKING,
        /// The host is back in service, and its resources are moving back.
        RETURNING,
        DONE,
        SKIPPED;

        public boolean isOver() {
            return this == DONE || this == SKIPPED;
        }

        private boolean isUnderWay() {
            return this == DRAINING || this == WORKING || this == RETURNING;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// A flag that follows the state in a host's attribute: `1:working failed ran=web`.
    public enum Remark {
        /// The work on the host has failed.
        FAILED,
        /// The work on the host was interrupted.
        INTERRUPTED,
        /// The run was aborted before the host's turn was over.
        ABORTED;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private MaintenanceRun() {}

    /// Returns the host's remarks. They include `INTERRUPTED` if the host awaits its work and the run's command has exited.
    public static List<Remark> remarks(Snapshot cluster, NodeName host) {
        Element document = cluster.document();
        boolean isAbandoned = awaitsWork(document, host) && isInterrupted(cluster);
        return Stream.of(Remark.values())
                .filter(it -> has(document, host, it) || (it == Remark.INTERRUPTED && isAbandoned))
                .toList();
    }

    private static boolean has(Element document, NodeName host, Remark remark) {
        return value(document, host, remark.toString()).isPresent();
    }

    public static Element remarked(Element document, NodeName host, Remark remark) {
        return of(document).containsKey(host)
                ? changingHostState(document, host, it -> it.with(remark.toString(), ""))
                : document;
    }

    /// Whether the `systole` command that drives the run has exited, although the run still needs it.
    public static boolean isInterrupted(Snapshot cluster) {
        Element document = cluster.document();
        if (cluster.reports().runCommand() != RunCommandState.GONE
                || !RunOptions.of(document).hasCommand()) return false;
        Optional<NodeName> current = current(document);
        // A run whose work has failed is reported as failed, not as interrupted.
        if (current.filter(host -> has(document, host, Remark.FAILED)).isPresent()) return false;
        // The command is needed for as long as work on some host is still to come.
        return of(document).containsValue(State.WAITING)
                || of(document).containsValue(State.DRAINING)
                || current.filter(host -> awaitsWork(document, host)).isPresent();
    }

    /// Whether the host is empty and waits for work to be reported, rather than for a reboot.
    private static boolean awaitsWork(Element document, NodeName host) {
        return of(document).get(host) == State.WORKING && formerBoot(document, host).isEmpty();
    }

    /// Makes the run wait for a reboot. The host is refilled automatically once it is back with a boot id other than
    /// `presentBoot`.
    public static Element awaitingBoot(
            Element document, NodeName host, String presentBoot, Instant now) {
        if (of(document).get(host) != State.WORKING) return document;
        return changingHostState(
                working(document, host),
                host,
                it -> it.with(BOOT, presentBoot).with(SINCE, Long.toString(now.getEpochSecond())));
    }

    /// Returns the boot id from before the awaited reboot, or empty if the work has failed.
    public static Optional<String> formerBoot(Element document, NodeName host) {
        return has(document, host, Remark.FAILED) ? Optional.empty() : value(document, host, BOOT);
    }

    public static Optional<Instant> rebootBegan(Element document, NodeName host) {
        return formerBoot(document, host)
                .flatMap(_ -> value(document, host, SINCE))
                .filter(it -> it.matches("\\d{1,12}"))
                .map(it -> Instant.ofEpochSecond(Long.parseLong(it)));
    }

    /// Returns the resources that the host's drain would interrupt without consent, if the run has paused for that.
    public static List<String> unaccepted(Element document, NodeName host) {
        return RunHostState.of(document, host).flatMap(it -> it.list(UNACCEPTED)).orElse(List.of());
    }

    /// Whether the host is in the cluster with a boot id other than `formerBoot`.
    public static boolean hasRebooted(Snapshot cluster, NodeName host, String formerBoot) {
        return CibValues.hasJoined(cluster.document(), host)
                && cluster.reports()
                        .prechecks()
                        .boot(host)
                        .filter(it -> !it.equals(formerBoot))
                        .isPresent();
    }

    /// Marks the work on the host as beginning again. Setting the same state drops the remark of a failure and the awaited
    /// reboot.
    public static Element working(Element document, NodeName host) {
        return of(document).get(host) == State.WORKING
                ? withState(document, host, State.WORKING)
                : document;
    }

    /// Returns the states of the hosts of the current or last run, in its order.
    public static SequencedMap<NodeName, State> of(Element document) {
        var states = new LinkedHashMap<NodeName, State>();
        CibValues.hosts(document).keySet().stream()
                .flatMap(host ->
                        RunHostState.of(document, host).map(it -> Map.entry(host, it)).stream())
                .filter(it -> it.getValue().position() > 0)
                .sorted(Comparator.comparingInt(it -> it.getValue().position()))
                .forEach(it -> states.put(it.getKey(), it.getValue().state()));
        return states;
    }

    /// Returns the hosts whose turn is not over.
    public static List<NodeName> remaining(Element document) {
        return of(document).entrySet().stream()
                .filter(host -> !host.getValue().isOver())
                .map(Map.Entry::getKey)
                .toList();
    }

    private static Optional<String> value(Element document, NodeName host, String word) {
        return RunHostState.of(document, host).flatMap(it -> it.value(word));
    }

    static Element changingHostState(
            Element document, NodeName host, UnaryOperator<RunHostState> change) {
        return RunHostState.of(document, host)
                .map(it -> change.apply(it).in(document, host))
                .orElse(document);
    }

    private static List<String> ranAtStart(Element document, NodeName host) {
        return RunHostState.of(document, host).map(RunHostState::ran).orElse(List.of());
    }

    /// Begins a run over these hosts, in this order. The other hosts get position 0, which only records their resources, so
    /// that these can be moved back at the end.
    public static Element begin(Element document, List<NodeName> hosts) {
        Element changed = document;
        for (NodeName host : CibValues.hosts(document).keySet()) {
            int position = hosts.indexOf(host) + 1;
            State state = position > 0 ? State.WAITING : State.SKIPPED;
            List<String> there = Drain.presumedOn(document, host);
            changed =
                    new RunHostState(position, state, /* words= */ List.of(), /* ran= */ there)
                            .in(changed, host);
        }
        return changed;
    }

    /// For a forecast, returns the CIB in which the host is done. A run over `hosts` is begun unless one is under way.
    public static Element withDone(Element document, List<NodeName> hosts, NodeName host) {
        return withState(
                remaining(document).isEmpty() ? begin(document, hosts) : document,
                host,
                State.DONE);
    }

    /// Excludes the resource from being moved back at the end of the run.
    public static Element withoutReturn(Element document, String resource) {
        Element changed = document;
        for (NodeName host : CibValues.hosts(document).keySet()) {
            var others = new ArrayList<>(ranAtStart(document, host));
            if (others.remove(resource))
                changed = changingHostState(changed, host, it -> it.withRan(others));
        }
        return changed;
    }

    /// Sets the host's state, and drops the words of its attribute that belonged to the former state. The run's options
    /// stay until the turn is over, and the remark `aborted` stays unless the host is done.
    private static Element withState(Element document, NodeName host, State state) {
        Predicate<String> isKept =
                word ->
                        word.equals(Remark.ABORTED.toString())
                                ? state != State.DONE
                                : RunOptions.WORDS.contains(word) && !state.isOver();
        return changingHostState(document, host, it -> it.with(state).keeping(isKept));
    }

    private static Element withStatesReplaced(Element document, State old, State state) {
        Element changed = document;
        for (Map.Entry<NodeName, State> host : of(document).entrySet())
            if (host.getValue() == old) changed = withState(changed, host.getKey(), state);
        return changed;
    }

    /// Whether hosts remain, or resources are still to be moved back after the last one.
    static boolean isOpen(Element document) {
        return !of(document).values().stream().allMatch(State::isOver)
                || CibValues.hosts(document).keySet().stream()
                        .anyMatch(host -> !ranAtStart(document, host).isEmpty());
    }

    /// Returns the host that is being drained, worked on or refilled.
    public static Optional<NodeName> current(Element document) {
        return of(document).entrySet().stream()
                .filter(host -> host.getValue().isUnderWay())
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /// Pauses the run: it begins no further host until it is resumed.
    public static Element paused(Element document) {
        return withStatesReplaced(document, State.WAITING, State.PAUSED);
    }

    /// Resumes a paused run. The unhealthy VMs that have paused it are tolerated from now on.
    public static Element resumed(Element document) {
        return withStatesReplaced(RunOptions.tolerating(document), State.PAUSED, State.WAITING);
    }

    /// Skips all hosts that have not begun. The run is resumed first, so that paused hosts are `WAITING` and are skipped
    /// too.
    public static Element aborted(Element document) {
        Element changed = resumed(document);
        for (var host : of(document).entrySet())
            if (!host.getValue().isOver())
                changed = remarked(changed, host.getKey(), Remark.ABORTED);
        return withStatesReplaced(changed, State.WAITING, State.SKIPPED);
    }

    /// Refills the current host, although it was not worked on.
    public static Element skipped(Element document, Instant now) {
        return current(document)
                .map(host -> withState(Drain.end(document, host, now), host, State.SKIPPED))
                .orElse(document);
    }

    /// Refills the host after the work on it.
    public static Element worked(Element document, NodeName host, Instant now) {
        return withState(Drain.end(document, host, now), host, State.RETURNING);
    }

    /// Ends the turn of a host that the operator puts back in service. The host counts as skipped if it lacks the reboot that the
    /// run asks for. If the host was still being drained, it is skipped and the run pauses.
    public static Element undrained(Snapshot cluster, NodeName host) {
        Element document = cluster.document();
        if (of(document).get(host) == State.DRAINING)
            return paused(skipped(document, cluster.now()));
        return RunOptions.lacksReboot(cluster, host)
                ? skipped(document, cluster.now())
                : worked(document, host, cluster.now());
    }

    /// Returns the CIB with the next step of the run, if that is due. Each change of the CIB aborts the running transition,
    /// so most steps wait until that does no harm to migrations ([ClusterView#allowsChange]).
    static Optional<Element> due(ClusterView view) {
        Element document = view.document();
        // A VM that has newly become unhealthy pauses the run, before any other step.
        List<String> unhealthy =
                remaining(document).isEmpty()
                        ? List.of()
                        : RunOptions.newlyUnhealthy(view.snapshot());
        if (!unhealthy.isEmpty())
            return Optional.of(RunOptions.pausingFor(paused(document), unhealthy))
                    .filter(_ -> view.allowsChange());
        Optional<NodeName> current = current(document);
        if (current.isPresent()) return dueInTurn(view, current.get());

        if (of(document).values().stream().allMatch(State::isOver))
            return view.isSettled() ? moveAllBack(view) : Optional.empty();
        return RunOptions.of(document).asksIfReady() ? Optional.empty() : nextTurn(view);
    }

    /// Returns the host that is drained next, if no other has its turn and the run is not paused.
    public static Optional<NodeName> next(Element document) {
        return of(document).entrySet().stream()
                .filter(host -> host.getValue() == State.WAITING)
                .map(Map.Entry::getKey)
                .findFirst()
                .filter(_ -> current(document).isEmpty());
    }

    /// Returns the next host, if nothing in the cluster keeps its turn from beginning.
    public static Optional<NodeName> dueHost(ClusterView view) {
        return next(view.document())
                .filter(host ->
                        view.isSettled(host)
                                && view.allowsChange()
                                && view.snapshot().lastCopiesOn(List.of(host)).isEmpty()
                                && view.snapshot().observe().storageOutages().isEmpty());
    }

    /// Returns the CIB in which the turn of the [#dueHost] has begun. With `--ready`, only the run's command calls this.
    public static Optional<Element> nextTurn(ClusterView view) {
        return dueHost(view).map(host -> beginTurn(view.snapshot(), host));
    }

    /// Drains the host. If that would interrupt resources without consent, it pauses the run instead.
    private static Element beginTurn(Snapshot cluster, NodeName host) {
        Element drained =
                ForcedMigrations.keepingOvercommit(
                        cluster,
                        Drain.begin(cluster.document(), host, cluster.now()),
                        List.of(host));
        // With --force, the VMs may migrate even to hosts that have reported a defect.
        if (RunOptions.isForced(drained)) {
            Snapshot draining = cluster.with(drained);
            drained =
                    ForcedMigrations.overriding(
                            draining,
                            ForcedMigrations.ofDrain(draining, draining.schedule(), List.of(host)));
        }
        String unaccepted = String.join(",", RunOptions.unaccepted(cluster, host, drained));
        return unaccepted.isEmpty()
                ? withState(drained, host, State.DRAINING)
                : changingHostState(
                        paused(cluster.document()), host, it -> it.with(UNACCEPTED, unaccepted));
    }

    /// Moves a host that has become empty to `WORKING`. If the run asks for a reboot, the host's boot id is noted now,
    /// because an earlier reboot does not count.
    private static Element beginWork(Snapshot cluster, NodeName host) {
        return changingHostState(
                withState(cluster.document(), host, State.WORKING),
                host,
                it -> RunOptions.emptied(it, cluster.reports().prechecks().boot(host)));
    }

    /// After the last host, moves all resources back that are still elsewhere and can return without an outage. They move
    /// all at once, so that the scheduler can solve a swap.
    private static Optional<Element> moveAllBack(ClusterView view) {
        Element document = view.document();
        Element changed = document;
        for (NodeName host : CibValues.hosts(document).keySet()) {
            // A skipped host still has the operator's reason for the run.
            if (of(document).containsKey(host) && !Drain.isOn(document, host))
                changed = Drain.withoutReason(changed, host);
            List<String> ran = ranAtStart(document, host);
            if (ran.isEmpty()) continue;
            List<String> there = Drain.foundOn(document, host);
            for (String resource : ran)
                if (!there.contains(resource))
                    changed = TemporaryRule.added(changed, resource, host, view.now());
            changed = changingHostState(changed, host, it -> it.withRan(List.of()));
        }
        return CibValues.hasSameConfiguration(document, changed)
                ? Optional.empty()
                : Optional.of(LiveReturn.only(view.snapshot(), changed));
    }

    /// Returns the CIB with the next state of the current host, if that is due. After a reboot, [LiveReturn] leaves out the
    /// moves back that would interrupt a resource.
    private static Optional<Element> dueInTurn(ClusterView view, NodeName host) {
        Element document = view.document();
        return switch (of(document).get(host)) {
            case DRAINING ->
                    isReadyForWork(view, host) && view.allowsChange()
                            ? Optional.of(beginWork(view.snapshot(), host))
                            : Optional.empty();
            case WORKING ->
                    formerBoot(document, host)
                            .filter(it -> hasRebooted(view.snapshot(), host, it))
                            .map(_ ->
                                    LiveReturn.only(
                                            view.snapshot(), worked(document, host, view.now())));
            case RETURNING ->
                    view.host(host) instanceof HostState.Active
                                    && view.isSettled(host)
                                    && !FailedCheckNotes.isAnyAwaited(
                                            view, ActiveOnHost.on(document, host))
                                    && view.allowsChange()
                            ? Optional.of(withState(document, host, State.DONE))
                            : Optional.empty();
            case null, default -> Optional.empty();
        };
    }

    /// Whether a drained host may be worked on: it is empty, its shutdown is not known to cost the quorum, no unhealthy VM
    /// has paused the run, and no VM that has left it still awaits its service check.
    private static boolean isReadyForWork(ClusterView view, NodeName host) {
        Element document = view.document();
        return view.host(host) instanceof HostState.Empty
                && !(view.shutdown(host) instanceof ShutdownSafety.CostsQuorum)
                && RunOptions.pausedFor(document).isEmpty()
                && !FailedCheckNotes.isAnyAwaited(
                        view,
                        Drain.ran(document, host).stream()
                                .flatMap(it -> ResourceSettings.primitives(document, it).stream())
                                .toList());
    }
}
