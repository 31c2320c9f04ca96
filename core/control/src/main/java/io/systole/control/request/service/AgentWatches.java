package io.systole.control.request.service;

import io.systole.cib.document.Element;
import io.systole.cib.status.FailedCheck;
import io.systole.cib.status.OperationHistories;
import io.systole.cib.status.RecordedMigration;
import io.systole.control.cluster.report.ArrivalWatch;
import io.systole.control.cluster.report.CheckResult;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.CheckSettings;
import io.systole.control.cluster.workflow.FailedCheckNotes;
import io.systole.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Watches the migrations of VMs without a check by their guest agents. Only an agent that has answered on the source counts,
/// and its first answer on the target ends the wait of a command. Not thread-safe.
final class AgentWatches {
    /// The output in the notes that this class writes and ends.
    private static final String SILENT = "its guest agent no longer answers";

    private static final CheckSettings BY_AGENT =
            new CheckSettings(
                    "agent",
                    CheckSettings.DEFAULT_TIMEOUT,
                    Optional.of(Duration.ofSeconds(10)),
                    Optional.empty(),
                    Optional.empty());

    private final NodeName self;
    private final ServiceHost host;
    private final PeerReports peers;
    private final Map<String, ServiceHost.Pending<CheckResult>> asked = new LinkedHashMap<>();
    private final Map<String, Departure> departures = new LinkedHashMap<>();
    private final Map<String, AttemptSeries> arrivals = new LinkedHashMap<>();
    private final Map<String, ArrivalWatch> announcements = new LinkedHashMap<>();
    private Element seen = Element.of("cib");
    private List<String> leaving = List.of();
    private List<String> silent = List.of();

    AgentWatches(NodeName self, ServiceHost host, PeerReports peers) {
        this.self = self;
        this.host = host;
        this.peers = peers;
    }

    /// Asks the agents of the VMs that begin to leave, and returns whether [#advance] has work.
    boolean notice(Snapshot cluster, Set<String> checked) {
        Element document = cluster.document();
        if (document != seen) {
            seen = document;
            // Most CIBs have no migration, and need not be parsed.
            List<RecordedMigration> running =
                    document.children("status")
                                    .flatMap(Element::selfAndDescendants)
                                    .noneMatch(it ->
                                            it.is("lrm_rsc_op")
                                                    && it.attribute("operation", "")
                                                            .equals("migrate_to"))
                            ? List.of()
                            : OperationHistories.of(document).migrations().stream()
                                    .filter(it -> it.isPending() && it.involves(self.value()))
                                    .toList();
            if (!running.isEmpty()) peers.expectNews(cluster.now());
            List<String> present =
                    running.stream()
                            .filter(it ->
                                    it.isDeparture()
                                            && it.leaves(self.value())
                                            && it.isPlannedByContinuity()
                                            && !checked.contains(it.resource()))
                            .map(RecordedMigration::resource)
                            .toList();
            for (String vm : present)
                if (!leaving.contains(vm)) asked.put(vm, host.attempt(vm, BY_AGENT.spec()));
            leaving = present;
            silent =
                    FailedCheckNotes.noted(document).stream()
                            .filter(it -> it.output().equals(SILENT))
                            .map(FailedCheck::resource)
                            .toList();
        }
        asked.entrySet()
                .removeIf(it -> {
                    Optional<CheckResult> result = it.getValue().result();
                    if (result.filter(CheckResult::hasPassed).isPresent())
                        departures.put(
                                it.getKey(),
                                new Departure(
                                        self, it.getKey(), /* wasWitnessed= */ false, document));
                    return result.isPresent();
                });
        return !departures.isEmpty()
                || !arrivals.isEmpty()
                || !silent.isEmpty()
                || peers.isAnyWatching();
    }

    /// Returns the notes that have to change.
    Map<String, Optional<FailedCheck>> advance(CheckedVms vms, Set<String> checked, Instant now) {
        announcements.clear();
        departures.forEach((vm, it) ->
                it.advance(vms, peers, /* passesOutside= */ true, now)
                        .ifPresent(watch -> announcements.put(vm, watch)));
        departures.keySet().retainAll(announcements.keySet());
        var wanted = new LinkedHashSet<>(silent);
        wanted.addAll(peers.watches().keySet());
        for (String vm : wanted)
            arrivals.computeIfAbsent(
                    vm,
                    _ -> {
                        var attempts = new AttemptSeries(self, host, vm);
                        attempts.watchArrival(now);
                        return attempts;
                    });
        arrivals.keySet()
                .removeIf(it ->
                        checked.contains(it)
                                || leaving.contains(it)
                                || !vms.host(it).equals(Optional.of(self)));
        var notes = new LinkedHashMap<String, Optional<FailedCheck>>();
        arrivals.forEach((vm, attempts) -> {
            attempts.advance(BY_AGENT, now);
            attempts.latest()
                    .ifPresent(it -> {
                        if (it.passes() && silent.contains(vm)) notes.put(vm, Optional.empty());
                        if (it.isConfirmed()
                                && it.result().hasFailed()
                                && vms.note(vm).isEmpty()
                                && attempts.isWithinWatch(now))
                            notes.put(
                                    vm,
                                    Optional.of(
                                            new FailedCheck(
                                                    vm,
                                                    self,
                                                    it.since(),
                                                    FailedCheck.Occasion.MIGRATION,
                                                    /* hasRun= */ true,
                                                    SILENT)));
                    });
        });
        arrivals.entrySet()
                .removeIf(it -> !wanted.contains(it.getKey()) && !it.getValue().isWithinWatch(now));
        // Once it is noted, a clean-up dismisses it for good.
        silent.stream()
                .flatMap(it -> Stream.ofNullable(arrivals.get(it)))
                .forEach(AttemptSeries::endWatch);
        return notes;
    }

    Map<String, ArrivalWatch> announcements() {
        return announcements;
    }

    Stream<String> arrivedWell() {
        return peers.watches().keySet().stream()
                .filter(vm ->
                        Optional.ofNullable(arrivals.get(vm))
                                .flatMap(AttemptSeries::latest)
                                .filter(it -> !it.result().hasFailed())
                                .isPresent());
    }
}
