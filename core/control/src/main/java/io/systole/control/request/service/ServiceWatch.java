package io.systole.control.request.service;

import io.systole.control.cluster.report.ServiceObservation;
import io.systole.control.cluster.workflow.CheckSettings;
import io.systole.model.NodeName;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// Follows one VM with a regular check from host to host, and gives this host its part: to judge the service, to witness it, or
/// none. Not thread-safe.
final class ServiceWatch {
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

    /// Call this if the daemon has stood still, so that nothing is known of the time in between.
    void interrupt(Instant now) {
        attempts.end();
        hosted.ifPresent(it -> it.timer.obstruct(now));
    }

    void advance(CheckSettings check, CheckedVms vms, Instant now) {
        Optional<NodeName> present = vms.host(vm);
        if (vms.hasEnded(vm) || check.isPaused(now)) {
            home = Optional.empty();
            hosted = Optional.empty();
            hasLeftWell = () -> false;
        } else if (present.isEmpty()) hosted.ifPresent(it -> it.timer.obstruct(now));
        else if (!present.equals(home)) moveTo(present.get(), check, now);
        if (hosted.isEmpty() && present.isPresent()) awayAt = now;
        if (hosted.isEmpty()
                && !(allowsWitness && home.isPresent() && peers.isAsked(vm, home.get()))) {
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
        // As a witness this host has had another way to the guest.
        if (hosted.isPresent()) attempts.end();
    }
}
