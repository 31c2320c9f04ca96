package io.systole.control.request.service;

import io.systole.cib.status.FailedCheck;
import io.systole.cib.status.HostFact;
import io.systole.control.cluster.report.ArrivalWatch;
import io.systole.control.cluster.report.MigrationProblem;
import io.systole.control.cluster.report.ServiceObservation;
import io.systole.control.cluster.workflow.CheckSettings;
import io.systole.control.cluster.workflow.ServiceCheck;
import io.systole.control.guest.migration.PrecheckResult;
import io.systole.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// Follows one VM with a regular check from host to host, and gives this host its part: to judge the service, to witness it, or
/// none. Not thread-safe.
final class ServiceWatch {
    /// After a migration, other hosts have replaced their earlier results within this time.
    private static final Duration SETTLING = Duration.ofSeconds(4);

    final String spec;
    private final NodeName self;
    private final ServiceHost host;
    private final String vm;
    private final PeerReports peers;
    private final boolean allowsWitness;
    private final AttemptSeries attempts;
    private Optional<NodeName> home = Optional.empty();
    private Optional<HostedService> hosted = Optional.empty();

    /// Whether the guest's check had passed since its boot, when it migrated away from here.
    private BooleanSupplier hasLeftWell = () -> false;

    /// The host from which the guest has come here, and when it was last seen there.
    private Optional<NodeName> source = Optional.empty();

    private Instant awayAt = Instant.MIN;
    private Instant movedAt = Instant.EPOCH;

    /// Whether the service was up here before its present migration, and whether other hosts reached it when they last tried.
    private boolean wasUp;

    private boolean wasWitnessed;
    private Optional<Departure> departure = Optional.empty();
    private Optional<ArrivalWatch> announcement = Optional.empty();

    /// Since when this host alone has failed to reach another's VM.
    private Optional<Instant> aloneSince = Optional.empty();

    ServiceWatch(
            NodeName self, ServiceHost host, String vm, CheckSettings check, PeerReports peers) {
        this.self = self;
        this.host = host;
        this.vm = vm;
        this.peers = peers;
        spec = check.spec();
        allowsWitness = check.check().allowsWitness();
        attempts = new AttemptSeries(self, host, vm);
    }

    Optional<ServiceObservation> observation() {
        return attempts.latest();
    }

    Optional<HostedService> hosted() {
        return hosted;
    }

    boolean hasLeftWell() {
        return hasLeftWell.getAsBoolean();
    }

    Optional<ArrivalWatch> announcement() {
        return announcement;
    }

    Optional<FailedCheck> missingVerdict() {
        return departure.flatMap(Departure::missingVerdict);
    }

    /// Whether the VM has passed the watch of the host from which it has come.
    boolean hasArrivedWell(Instant now) {
        return hosted.isPresent()
                && Optional.ofNullable(peers.watches().get(vm))
                        .filter(it -> it.getValue().stage() == ArrivalWatch.Stage.REACHED)
                        .isPresent()
                && !now.isBefore(movedAt.plus(ArrivalWatch.LENGTH))
                && (attempts.hasPassedWatch()
                        || (!now.isBefore(
                                        movedAt.plus(ArrivalWatch.LENGTH).plus(ServiceCheck.LIMIT))
                                && isWitnessed()));
    }

    /// Returns why the VM should not migrate here. The hosts see the end of a failure at different times, so that takes a while.
    Optional<PrecheckResult> defect(CheckSettings check, Instant now) {
        return aloneSince
                .filter(it -> it.plus(AttemptSeries.longestAge(check)).isBefore(now))
                .flatMap(_ -> observation())
                .map(it ->
                        new PrecheckResult.Lacks(
                                vm, MigrationProblem.Kind.SERVICE_UNREACHED, it.result().output()));
    }

    /// Whether the hosts' results are about the place where the VM now runs.
    boolean isSettled(CheckedVms vms, Instant now) {
        return vms.host(vm).isPresent()
                && !vms.isMigrating(vm)
                && Duration.between(movedAt, now).abs().compareTo(SETTLING) >= 0;
    }

    private boolean passes() {
        return observation().filter(ServiceObservation::passes).isPresent();
    }

    private boolean isWitnessed() {
        return peers.about(vm, Instant.MIN).stream()
                .anyMatch(it -> it.passes() && !home.equals(Optional.of(it.host())));
    }

    /// Call this if the daemon has stood still, so that nothing is known of the time in between.
    void interrupt(Instant now) {
        attempts.end();
        hosted.ifPresent(it -> it.timer.obstruct(now));
    }

    void advance(CheckSettings check, CheckedVms vms, Instant now) {
        if (wasUp
                && (vms.isMigrating(vm)
                        || vms.host(vm).filter(it -> !it.equals(self)).isPresent())) {
            departure = Optional.of(new Departure(self, vm, wasWitnessed, vms.cluster.document()));
            wasUp = false;
        }
        attempt(check, vms, now);
        announcement =
                departure
                        .filter(_ -> !check.isPaused(now))
                        .flatMap(it ->
                                it.advance(
                                        vms,
                                        peers,
                                        passes()
                                                || (now.isAfter(movedAt.plus(SETTLING))
                                                        && isWitnessed()),
                                        now));
        if (announcement.isEmpty()) departure = Optional.empty();
        if (hosted.isEmpty()) {
            wasUp = false;
            wasWitnessed = false;
        } else if (isSettled(vms, now)) {
            // When a witness leaves, no host reports until the next has taken over.
            if (!peers.about(vm, Instant.MIN).isEmpty()) wasWitnessed = isWitnessed();
            wasUp = passes() || isWitnessed();
        }
        // A host may reach only its own guests, as behind NAT.
        if (vms.networkDefect(vm, self)
                .filter(it -> it.defect() == HostFact.Defect.UPLINK_LOST)
                .isPresent()) attempts.setReached(false);
        else if (passes() && (hosted.isEmpty() || isWitnessed()) && isSettled(vms, now))
            attempts.setReached(true);
        aloneSince = failsAlone() ? aloneSince.or(() -> Optional.of(now)) : Optional.empty();
    }

    private boolean failsAlone() {
        if (hosted.isPresent()
                || observation()
                        .filter(it ->
                                it.isConfirmed() && it.hasReached() && it.result().hasFailed())
                        .isEmpty()) return false;
        List<ServiceObservation> others = peers.about(vm, Instant.MIN);
        return !others.isEmpty() && others.stream().allMatch(ServiceObservation::passes);
    }

    private void attempt(CheckSettings check, CheckedVms vms, Instant now) {
        Optional<NodeName> present = vms.host(vm);
        if (vms.hasEnded(vm) || check.isPaused(now)) {
            home = Optional.empty();
            hosted = Optional.empty();
            hasLeftWell = () -> false;
        } else if (present.isEmpty()) hosted.ifPresent(it -> it.timer.obstruct(now));
        else if (!present.equals(home)) moveTo(present.get(), check, now);
        if (hosted.isEmpty() && present.isPresent()) awayAt = now;
        if (hosted.isEmpty()
                && !(allowsWitness
                        && home.isPresent()
                        && (departure.isPresent()
                                || vms.cutOff(vm).origin().isPresent()
                                || peers.isAsked(vm, home.get())))) {
            attempts.end();
            return;
        }
        Optional<Instant> began = attempts.advance(check, now);
        if (hosted.isEmpty()) return;
        if (began.isPresent())
            hosted.get().tried(began.get(), attempts.latest().orElseThrow().passes());
        if (source.flatMap(peers::of).filter(it -> it.left().contains(vm)).isPresent())
            hosted.get().timer.passed(awayAt);
    }

    private void moveTo(NodeName next, CheckSettings check, Instant now) {
        hasLeftWell = () -> false;
        if (hosted.isPresent() && check.restartAfter().isPresent()) {
            RestartTimer timer = hosted.get().timer;
            var examination = host.examine(vm);
            hasLeftWell = () -> examination.result().filter(timer::hasPassedSinceBoot).isPresent();
        }
        source = home;
        home = Optional.of(next);
        hosted = home.filter(self::equals).map(_ -> new HostedService(host, vm, peers, now));
        if (source.isEmpty()) attempts.end();
        else {
            movedAt = now;
            attempts.watchArrival(now);
            peers.expectNews(now);
        }
    }
}
