package io.systole.control.status;

import io.systole.cib.status.FailedCheck;
import io.systole.control.migration.PrecheckPolicy;
import io.systole.control.report.LeftoverDomain;
import io.systole.control.report.MissedPrecheck;
import io.systole.control.report.TaskFailure;
import io.systole.control.report.VmFinding;
import io.systole.control.status.Protection.Level;
import io.systole.control.view.Snapshot;
import io.systole.model.GuestCapability;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.scheduler.observe.PrimitiveState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Adds to the [Protection], the verdict at the top of `systole status`, the risks that the CIB does not show: leftover
/// domains, findings about VMs, and guests whose disks could change unnoticed.
public final class DomainRisk {
    private DomainRisk() {}

    /// Returns the protection with the worst leftover domain as its first reason, and at best "at risk".
    ///
    /// @param leftovers the worst first
    static Protection of(Protection fromCib, List<LeftoverDomain> leftovers) {
        if (leftovers.isEmpty()) return fromCib;
        LeftoverDomain worst = leftovers.getFirst();
        // If the CIB alone shows a risk or worse, its level and remedy are kept.
        if (fromCib.level().compareTo(Level.AT_RISK) >= 0)
            return new Protection(
                    fromCib.level(),
                    fromCib.urgency(),
                    reason(worst) + "; besides, " + fromCib.reason(),
                    fromCib.remedy(),
                    fromCib.command(),
                    fromCib.mayLose(),
                    fromCib.unknown());
        return new Protection(
                Level.AT_RISK,
                Protection.Urgency.USUAL,
                reason(worst),
                Optional.of("`systole why %s` suggests a fix.".formatted(worst.resource())),
                /* command= */ Optional.empty(),
                fromCib.mayLose(),
                fromCib.unknown());
    }

    /// Returns "at risk" for the worst finding that is a danger, if there is one.
    ///
    /// @param findings the worst first
    static Optional<Protection> of(List<VmFinding> findings) {
        return VmFinding.merged(findings).stream()
                .filter(it -> it.kind().isDanger())
                .findFirst()
                .map(it -> Protection.of(Level.AT_RISK, it.describe(), it.advice()));
    }

    /// Returns a clause for the verdict's list of what is unknown, if there are guests whose disks no `systoled` watches.
    static Optional<String> unwatched(Snapshot cluster) {
        var reports = cluster.reports();
        Stream<NodeName> silent =
                reports.prechecks().missed().stream()
                        .filter(it ->
                                it.reason() == MissedPrecheck.Reason.NO_REPORT
                                        || it.reason() == MissedPrecheck.Reason.ENDED)
                        .flatMap(it -> it.host().stream());
        Stream<NodeName> failingToInspect =
                reports.failures().stream()
                        .filter(it -> it.task().equals(TaskFailure.GUESTS))
                        .flatMap(it -> it.host().stream());
        List<NodeName> hosts =
                Stream.concat(silent, failingToInspect)
                        .distinct()
                        .filter(host -> runsWatchableGuest(cluster, host))
                        .toList();
        return hosts.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "whether the guests on %s still have the disks that their definitions name, because systoled does not watch them"
                                .formatted(NameList.and(hosts)));
    }

    private static boolean runsWatchableGuest(Snapshot cluster, NodeName host) {
        var vmsWithDefinition = PrecheckPolicy.defined(cluster, host);
        return PrecheckPolicy.local(vmsWithDefinition, cluster, host).stream()
                .anyMatch(it -> it.kind().has(GuestCapability.CHANGED_DEVICES));
    }

    /// Like [#unwatched], but for the running guests whose hypervisor Systole can't ask for their disks.
    static Optional<String> unwatchable(Snapshot cluster) {
        List<String> vms =
                cluster.observe().primitives().stream()
                        .filter(it -> !it.nodes().isEmpty())
                        .map(PrimitiveState::id)
                        .filter(it ->
                                cluster.observe()
                                        .guestKind(it)
                                        .filter(kind -> kind.lacks(GuestCapability.CHANGED_DEVICES))
                                        .isPresent())
                        .toList();
        return vms.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "whether the disks of %s are those of the definition, because Systole does not watch that hypervisor"
                                .formatted(NameList.and(vms)));
    }

    /// Whether the only reason that the status's [Protection] gives is a leftover domain (`troubles`), a stray guest, a VM
    /// finding or a failed check. `doctor` then adds no finding about the protection as a whole.
    public static boolean isOnlyRisk(ClusterStatus status) {
        return Stream.of(
                        status.troubles().stream().map(DomainRisk::reason),
                        status.strays().stream().map(it -> it.resource() + " " + it.finding()),
                        VmFinding.merged(status.findings()).stream().map(VmFinding::describe),
                        status.unhealthy().stream().map(FailedCheck::describe))
                .flatMap(it -> it)
                .anyMatch(status.protection().reason()::equals);
    }

    private static String reason(LeftoverDomain leftover) {
        return switch (leftover.kind()) {
            case SUSPENDED -> leftover.resource() + " is suspended on " + leftover.host();
            case LEFTOVER -> leftover.resource() + " has a second domain on " + leftover.host();
        };
    }
}
