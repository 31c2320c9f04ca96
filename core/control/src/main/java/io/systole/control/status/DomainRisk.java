package io.systole.control.status;

import io.systole.cib.status.FailedCheck;
import io.systole.control.report.DomainTrouble;
import io.systole.control.report.VmFinding;
import io.systole.control.status.Protection.Level;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Corrects the protection by what only the hypervisors know.
public final class DomainRisk {
    private DomainRisk() {}

    /// @param troubles the worst first
    static Protection of(Protection byDocument, List<DomainTrouble> troubles) {
        if (troubles.isEmpty()) return byDocument;
        DomainTrouble worst = troubles.getFirst();
        if (byDocument.level().compareTo(Level.AT_RISK) >= 0)
            return new Protection(
                    byDocument.level(),
                    reason(worst) + "; besides, " + byDocument.reason(),
                    byDocument.remedy(),
                    byDocument.command(),
                    byDocument.mayLose(),
                    byDocument.unknown());
        return new Protection(
                Level.AT_RISK,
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

    private static String reason(DomainTrouble trouble) {
        return switch (trouble.kind()) {
            case SUSPENDED -> trouble.resource() + " is suspended on " + trouble.host();
            case LEFTOVER -> trouble.resource() + " has a second domain on " + trouble.host();
        };
    }
}
