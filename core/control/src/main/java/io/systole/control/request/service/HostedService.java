package io.systole.control.request.service;

import io.systole.cib.status.CutOffNote;
import io.systole.cib.status.FailedCheck;
import io.systole.control.cluster.report.ServiceObservation;
import io.systole.control.cluster.report.ServiceState;
import io.systole.control.cluster.workflow.CheckSettings;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Judges the service of one guest, while that runs on this host: which note the CIB should have, and whether a restart is due.
/// Not thread-safe.
final class HostedService {
    /// From its third failure within an hour, a service must be up for so long before its note ends. Each change of a note makes
    /// the cluster decide.
    private static final Duration CALM = Duration.ofMinutes(5);

    final RestartTimer timer;
    private final String vm;
    private final PeerReports peers;
    private final Deque<Instant> notedAt = new ArrayDeque<>();
    private ServiceState state = new ServiceState.Undecided();
    private Optional<FailedCheck> note = Optional.empty();
    private final Instant began;
    private Instant upSince;
    private Instant triedAt = Instant.MIN;
    private boolean isBlind;

    HostedService(ServiceHost host, String vm, PeerReports peers, Instant now) {
        this.timer = new RestartTimer(host, vm);
        this.vm = vm;
        this.peers = peers;
        this.upSince = now;
        this.began = now;
    }

    /// Call this for each attempt of this host.
    void tried(Instant began, boolean hasPassed) {
        triedAt = began;
        if (!hasPassed) return;
        isBlind = false;
        timer.passed(began);
    }

    /// Returns how old the attempt behind another host's report may be when that arrives here.
    private static Duration lag(CheckSettings check) {
        return AttemptSeries.longestAge(check).plusSeconds(2);
    }

    /// Judges the observations, and returns the note that the VM should have.
    Optional<FailedCheck> judge(
            ServiceObservation own,
            CheckSettings check,
            Optional<FailedCheck> present,
            Instant now) {
        if (present.isPresent() && !present.equals(note)) {
            notedAt.removeIf(it -> it.plus(Duration.ofHours(1)).isBefore(now));
            notedAt.add(now);
            upSince = now;
        }
        note = present;
        if (!own.passes() && passesElsewhere(own.since().plus(lag(check)))) {
            isBlind = true;
            if (passesElsewhere(now.minusSeconds(1))) timer.passed(now.minus(lag(check)));
        }
        state = ServiceState.of(own, isBlind, peers.about(vm, Instant.MIN));
        // The other hosts have yet to try it here.
        if (state.equals(new ServiceState.Up(/* isWitnessed= */ false))
                && present.filter(FailedCheck::isCutOff).isPresent()
                && now.isBefore(began.plus(lag(check)))) state = new ServiceState.Undecided();
        if (!(state instanceof ServiceState.Up)) upSince = now;
        return switch (state) {
            case ServiceState.Undecided _ -> present;
            case ServiceState.Up _ -> present.filter(_ -> !isOver(own, check, now));
            case ServiceState.Unhealthy(var it) ->
                    replaced(
                            new FailedCheck(
                                    vm,
                                    isWatched() ? own.host() : it.host(),
                                    it.since(),
                                    isWatched()
                                            ? FailedCheck.Occasion.MIGRATION
                                            : FailedCheck.Occasion.REGULAR,
                                    /* hasRun= */ true,
                                    it.result().output()),
                            now);
            case ServiceState.CutOff(var all) ->
                    replaced(
                            new FailedCheck(
                                    vm,
                                    own.host(),
                                    all.getFirst().since(),
                                    FailedCheck.Occasion.OUTSIDE,
                                    /* hasRun= */ true,
                                    "on %s, %s"
                                            .formatted(
                                                    NameList.and(
                                                            all.stream()
                                                                    .map(ServiceObservation::host)
                                                                    .toList()),
                                                    all.getFirst().result().output())),
                            now);
            // What is not known ends no report of a failure.
            case ServiceState.NotChecked(var it) ->
                    present.or(() ->
                            Optional.of(
                                    new FailedCheck(
                                            vm,
                                            it.host(),
                                            now.truncatedTo(ChronoUnit.SECONDS),
                                            FailedCheck.Occasion.REGULAR,
                                            /* hasRun= */ false,
                                            it.result().hasRun()
                                                    ? "only other hosts have reached it, and none of them checks it now"
                                                    : it.result().output())));
        };
    }

    private boolean isWatched() {
        return peers.watches().containsKey(vm);
    }

    /// Returns on which hosts the VM counts as cut off by its migration. Call this after [#judge].
    ///
    /// @param failure what that has returned
    /// @param isSettled false while a pass may be from another host of the VM
    CutOffNote cutOff(
            NodeName self, CutOffNote present, Optional<FailedCheck> failure, boolean isSettled) {
        if (state instanceof ServiceState.CutOff) {
            if (present.origin().equals(Optional.of(self))) return present.withoutOrigin();
            var watch = Optional.ofNullable(peers.watches().get(vm));
            return watch.isPresent() || present.origin().isPresent()
                    ? present.with(
                            self,
                            watch.filter(it -> !it.getValue().isForced()).map(Map.Entry::getKey))
                    : present;
        }
        if (present.hosts().isEmpty()) return present;
        if (isSettled && state.equals(new ServiceState.Up(/* isWitnessed= */ true)))
            return present.without(self);
        return failure.filter(FailedCheck::isCutOff).isPresent()
                ? present
                : present.withoutOrigin();
    }

    private boolean passesElsewhere(Instant after) {
        return peers.about(vm, after).stream().anyMatch(ServiceObservation::passes);
    }

    private boolean isFlapping() {
        return notedAt.size() >= 3;
    }

    /// A pass that is older than the note says nothing against it.
    private boolean isOver(ServiceObservation own, CheckSettings check, Instant now) {
        if (isFlapping()) return upSince.plus(CALM).isBefore(now);
        return (own.passes() && !triedAt.isBefore(notedAt.getLast()))
                || passesElsewhere(notedAt.getLast().plus(lag(check)));
    }

    /// A note of the same kind stays, because it has the time and the occasion at which the failure began.
    private Optional<FailedCheck> replaced(FailedCheck found, Instant now) {
        return note.filter(it ->
                        (it.hasRun()
                                        && it.isCutOff() == found.isCutOff()
                                        && (!it.isCutOff() || it.host().equals(found.host())))
                                || (isFlapping() && notedAt.getLast().plus(CALM).isAfter(now)))
                .or(() -> Optional.of(found));
    }

    /// Call this after [#judge].
    boolean isRestartDue(ServiceObservation own, Duration delay, CheckedVms vms, Instant now) {
        if (own.passes() || state instanceof ServiceState.Up) {
            timer.reset();
            // This host's failures say nothing about the time in which another has passed.
            if (isBlind) timer.obstruct(now);
            return false;
        }
        var telling =
                Stream.concat(
                                Stream.of(own).filter(_ -> !isBlind),
                                peers.about(vm, Instant.MIN).stream()
                                        .filter(it -> it.hasReached() && it.result().hasRun()))
                        .toList();
        Optional<String> obstacle =
                !own.result().hasRun() || telling.isEmpty()
                        ? Optional.of("its check could not run")
                        : !own.result().hasFailed()
                                        || !telling.stream().allMatch(it -> it.result().hasFailed())
                                ? Optional.of("its server is alive")
                                : vms.obstacle(vm, now, peers::isFailing);

        return timer.isDue(own.since(), triedAt, delay, obstacle, now)
                && state instanceof ServiceState.Unhealthy
                && note.isPresent();
    }
}
