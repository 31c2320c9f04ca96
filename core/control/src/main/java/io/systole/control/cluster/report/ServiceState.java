package io.systole.control.cluster.report;

import java.util.List;
import java.util.stream.Stream;

/// What the hosts' observations of a service add up to.
public sealed interface ServiceState {
    /// @param isWitnessed whether another host than the VM's reaches it
    record Up(boolean isWitnessed) implements ServiceState {}

    /// It fails from each host that can tell, or is degraded.
    record Unhealthy(ServiceObservation evidence) implements ServiceState {}

    /// Only its own host reaches it, so the network is suspected.
    record CutOff(List<ServiceObservation> witnesses) implements ServiceState {}

    /// No host can tell.
    record NotChecked(ServiceObservation evidence) implements ServiceState {}

    /// Further attempts will tell. The former state stays meanwhile.
    record Undecided() implements ServiceState {}

    /// @param own        from the VM's host
    /// @param isOwnBlind whether that host has kept failing while another passed, as through macvtap
    static ServiceState of(
            ServiceObservation own, boolean isOwnBlind, List<ServiceObservation> others) {
        var witnesses =
                others.stream().filter(it -> it.hasReached() && it.result().hasRun()).toList();
        var degraded =
                Stream.concat(Stream.of(own), witnesses.stream())
                        .filter(it -> it.result().outcome() == CheckResult.Outcome.DEGRADED)
                        .findFirst();
        if (degraded.isPresent())
            return degraded.get().isConfirmed() ? new Unhealthy(degraded.get()) : new Undecided();
        if (witnesses.stream().anyMatch(ServiceObservation::passes))
            return new Up(/* isWitnessed= */ true);
        if (own.passes() && witnesses.isEmpty()) return new Up(/* isWitnessed= */ false);
        // The hosts don't check at the same moment, so each change begins as a disagreement.
        if (!own.isConfirmed() || !witnesses.stream().allMatch(ServiceObservation::isConfirmed))
            return new Undecided();
        if (own.passes()) return new CutOff(witnesses);
        if (own.result().hasRun() && !isOwnBlind) return new Unhealthy(own);
        return witnesses.isEmpty() ? new NotChecked(own) : new Unhealthy(witnesses.getFirst());
    }
}
