package io.systole.scheduler.facts.status;

import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.HistoryOrder;
import io.systole.cib.status.HostFact.DomainState;
import io.systole.model.Behavior;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.migrationhistory.MigrationState;
import io.systole.scheduler.facts.migrationhistory.MigrationStatus;
import io.systole.scheduler.facts.migrationhistory.RunningReport;
import io.systole.scheduler.facts.situation.RecoveryNeed;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds stray guests: compares the histories of a VM with the hypervisors' reports, and corrects where the VM counts as
/// running. [MigrationStates] turns a finding into the state `Stray`, in which the VM is neither started, stopped nor
/// moved.
///
/// A report is *hidden* if the agent on that host can't find the guest, for example because the definition is missing. A
/// probe there would prove nothing.
record StrayGuests(SituationBuilder builder) {

    /// @param host    where the VM counts as running
    /// @param reports the reports of all hosts whose hypervisor runs the guest
    /// @param toProbe the hosts to probe next; none while several hosts report the guest
    record Finding(Node host, List<RunningReport> reports, List<Node> toProbe) {}

    /// Looks for a stray guest of the VM and, if there is one, records the VM as running on the finding's host. That is the
    /// host on which the histories show it healthy, or else the reporting host. Returns empty if the histories explain all
    /// reports, or will do so when a migration or its probes have ended.
    Optional<Finding> find(Primitive vm, MigrationStatus known) {
        List<RunningReport> reports = builder.facts.running(vm);
        var activity = builder.of(vm);
        if (reports.isEmpty()
                || !builder.follows(Behavior.RESPECT_STRAY_GUESTS)
                || (!activity.managed && !isOnlyHidden(activity, reports))
                || resolvesItself(known)) return Optional.empty();
        // In the state `Unseen` the VM's host is only assumed, because the agent on the migration's
        // target can't look for the guest. So that host explains no report.
        List<Node> recorded =
                known.state() instanceof MigrationState.Unseen ? List.of() : activity.active;
        var unexplained = reports.stream().filter(it -> !isExplained(vm, it, recorded)).toList();
        if (unexplained.isEmpty()) return Optional.empty();

        Optional<Node> healthyHost =
                recorded.stream()
                        .filter(it ->
                                !activity.failed && !builder.of(it).isLost() && !isAbsent(vm, it))
                        .filter(it -> unexplained.stream().noneMatch(report -> report.host() == it))
                        .findFirst();
        // With a finding the VM is neither stopped nor moved. So a healthy VM gets none if one of
        // the hosts involved can't wait: it is being evacuated or has passed its shutdown deadline.
        if (healthyHost.isPresent()
                && !Stream.concat(healthyHost.stream(), reports.stream().map(RunningReport::host))
                        .allMatch(builder.facts::canWait)) return Optional.empty();
        // Schedule again when a report expires.
        reports.forEach(it -> builder.inventoryBuilder.ruleChanges().at(it.fact().expiry()));

        RunningReport stray = unexplained.getFirst();
        var finding =
                new Finding(
                        healthyHost.orElse(stray.host()),
                        reports,
                        reports.size() > 1 ? List.of() : toProbe(vm, stray));
        countAsRunning(vm, finding.host());
        return Optional.of(finding);
    }

    /// Whether no agent can find the guest, so that even an unmanaged VM would seem to be down.
    private static boolean isOnlyHidden(ActivityBuilder activity, List<RunningReport> reports) {
        return activity.active.isEmpty() && reports.stream().allMatch(it -> it.fact().isHidden());
    }

    /// Returns the hosts to probe next. If a probe finds the VM on a second host, the VM is stopped on both and restarted. So the
    /// stray guest's host is probed only after the hosts on which the VM has failed or vanished have answered "not running".
    private List<Node> toProbe(Primitive vm, RunningReport stray) {
        var activity = builder.of(vm);
        var otherHosts = activity.active.stream().filter(it -> it != stray.host()).toList();
        // A probe of the reporting host is useless if the guest is hidden, or it was made already.
        if (otherHosts.isEmpty())
            return stray.fact().isHidden() || isProbedSince(vm, stray)
                    ? List.of()
                    : List.of(stray.host());
        return otherHosts.stream()
                .filter(it -> isAbsent(vm, it) || (activity.failed && !hasJustBeenProbed(vm, it)))
                .toList();
    }

    private boolean isAbsent(Primitive vm, Node host) {
        return builder.domains.current(vm, host).equals(Optional.of(DomainState.ABSENT));
    }

    private boolean hasJustBeenProbed(Primitive vm, Node host) {
        var entries = HistoryOrder.sorted(builder.entries(host, vm.id()));
        return !entries.isEmpty() && entries.getLast().isProbe();
    }

    /// Whether a migration is under way, or probes will end the doubt. They won't in the state `Unseen`, where the target's
    /// agent can't look for the guest.
    private static boolean resolvesItself(MigrationStatus known) {
        MigrationState state = known.state();
        if (state.isInDoubt()) return !(state instanceof MigrationState.Unseen);
        boolean isUnderWay = state.route().isPresent();
        // A migration that will be finished decides the VM's node, whatever the scores are.
        return isUnderWay && known.decidesNode();
    }

    /// Whether the histories already show the VM on the reporting host. A failed VM must also have been probed since the report,
    /// because the failure may date from a time when the agent could not find the guest.
    private boolean isExplained(Primitive vm, RunningReport report, List<Node> recorded) {
        return !report.fact().isHidden()
                && recorded.contains(report.host())
                && (!builder.of(vm).failed || isProbedSince(vm, report));
    }

    private boolean isProbedSince(Primitive vm, RunningReport report) {
        return builder.entries(report.host(), vm.id()).stream()
                .filter(HistoryEntry::isProbe)
                .anyMatch(it ->
                        it.isCompleted()
                                && it.lastChange() >= report.fact().seen().getEpochSecond());
    }

    /// Overrides the histories: the VM runs on this host only, has not failed, and needs no stop.
    private void countAsRunning(Primitive vm, Node host) {
        var activity = builder.of(vm);
        for (Node other : List.copyOf(activity.active))
            if (other != host) builder.recorder.remove(vm, builder.of(other));
        builder.recoveryNeeds.removeIf(
                it -> it instanceof RecoveryNeed.StopWanted stop && stop.resource() == vm);
        activity.halfDone = Optional.empty();
        activity.failed = false;
        activity.stopToRecover = false;
        activity.role = activity.activeRole();
        builder.recorder.add(vm, builder.of(host), /* failed= */ false);
    }
}
