package io.systole.control.status;

import io.systole.cib.status.FailedCheck;
import io.systole.control.migration.PrecheckPolicy;
import io.systole.control.report.LeftoverDomain;
import io.systole.control.report.MissedPrecheck;
import io.systole.control.report.TaskFailure;
import io.systole.control.report.VmFinding;
import io.systole.control.status.Protection.Level;
import io.systole.control.view.Snapshot;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Corrects the protection by what only the hypervisors know.
public final class DomainRisk {
    private DomainRisk() {}

    /// @param troubles the worst first
    static Protection of(Protection byDocument, List<LeftoverDomain> troubles) {
        if (troubles.isEmpty()) return byDocument;
        LeftoverDomain worst = troubles.getFirst();
        if (byDocument.level().compareTo(Level.AT_RISK) >= 0)
            return new Protection(
                    byDocument.level(),
                    byDocument.urgency(),
                    reason(worst) + "; besides, " + byDocument.reason(),
                    byDocument.remedy(),
                    byDocument.command(),
                    byDocument.mayLose(),
                    byDocument.unknown());
        return new Protection(
                Level.AT_RISK,
                Protection.Urgency.USUAL,
                reason(worst),
                Optional.of("`systole why %s` suggests a fix.".formatted(worst.resource())),
                Optional.empty(),
                byDocument.mayLose(),
                byDocument.unknown());
    }

    /// @param findings the worst first
    static Optional<Protection> of(List<VmFinding> findings) {
        return VmFinding.merged(findings).stream()
                .filter(it -> it.kind().isDanger())
                .findFirst()
                .map(it -> Protection.of(Level.AT_RISK, it.describe(), it.advice()));
    }

    /// What is not known without the hosts' `systoled`, as a clause.
    static Optional<String> unwatched(Snapshot cluster) {
        var reports = cluster.reports();
        List<NodeName> hosts =
                Stream.concat(
                                reports.prechecks().missed().stream()
                                        .filter(it ->
                                                it.reason() == MissedPrecheck.Reason.NO_REPORT
                                                        || it.reason()
                                                                == MissedPrecheck.Reason.ENDED)
                                        .flatMap(it -> it.host().stream()),
                                reports.failures().stream()
                                        .filter(it -> it.task().equals(TaskFailure.GUESTS))
                                        .flatMap(it -> it.host().stream()))
                        .distinct()
                        .filter(host ->
                                PrecheckPolicy.local(
                                                PrecheckPolicy.defined(cluster, host),
                                                cluster,
                                                host)
                                        .stream()
                                        .anyMatch(it -> !it.isXen()))
                        .toList();
        return hosts.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "whether the guests on %s still have the disks that their definitions name, because systoled does not watch them"
                                .formatted(NameList.and(hosts)));
    }

    /// Whether nothing else puts the cluster at risk.
    public static boolean isTheOnlyOne(ClusterStatus status) {
        return Stream.of(
                        status.troubles().stream().map(DomainRisk::reason),
                        status.strays().stream().map(it -> it.resource() + " " + it.finding()),
                        VmFinding.merged(status.findings()).stream().map(VmFinding::describe),
                        status.unhealthy().stream().map(FailedCheck::describe))
                .flatMap(it -> it)
                .anyMatch(status.protection().reason()::equals);
    }

    private static String reason(LeftoverDomain trouble) {
        return switch (trouble.kind()) {
            case SUSPENDED -> trouble.resource() + " is suspended on " + trouble.host();
            case LEFTOVER -> trouble.resource() + " has a second domain on " + trouble.host();
        };
    }
}
