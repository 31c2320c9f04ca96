package io.systole.control.assessment.risk;

import io.systole.control.assessment.status.NextStep;
import io.systole.simulator.audit.AuditFinding;
import io.systole.simulator.audit.AuditFinding.Effect;
import io.systole.simulator.audit.HostScenario;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What an audit has found that the drain, loss or return of a host would interrupt, apart from the harms of a [HostLoss].
record AvoidableOutage(AuditProblem problem) implements Risk {

    static Stream<Risk> find(AssessedCluster cluster) {

        return cluster.drained().isEmpty()
                ? find(cluster, RiskKind.AVOIDABLE_OUTAGE)
                : Stream.empty();
    }

    private static Stream<Risk> find(AssessedCluster cluster, RiskKind kind) {
        var found = cluster.auditFindings().filter(it -> kindOf(it, cluster) == kind).toList();
        return AuditProblem.of(found).stream().map(AvoidableOutage::new);
    }

    /// While one host is drained, a drain of a second is often impossible. That is no fault of the configuration, and needs no fix.
    static Stream<Risk> findDuringDrain(AssessedCluster cluster) {
        return Risk.when(
                !cluster.drained().isEmpty()
                        && find(cluster, RiskKind.AVOIDABLE_OUTAGE).findAny().isPresent(),
                new ClusterRisk.OutageDuringDrain());
    }

    /// Finds restarts on healthy hosts, which an ordering is often meant to cause.
    static Stream<Risk> findRestartsAfterLoss(AssessedCluster cluster) {
        return find(cluster, RiskKind.RESTART_AFTER_LOSS);
    }

    private static Optional<HostLoss> lossOf(AuditFinding finding, AssessedCluster cluster) {
        return cluster.losses().harms().stream().filter(it -> it.isShownBy(finding)).findFirst();
    }

    /// Returns the kind under which a finding of the audit is listed and accepted.
    private static RiskKind kindOf(AuditFinding finding, AssessedCluster cluster) {
        if (finding.event() == HostScenario.LOST && finding.effect() == Effect.RESTART)
            return RiskKind.RESTART_AFTER_LOSS;
        if (lossOf(finding, cluster).isEmpty()) return RiskKind.AVOIDABLE_OUTAGE;
        if (finding.effect() == Effect.DOWN) return RiskKind.STAYS_DOWN;
        return finding.effect() == Effect.OVERFILL ? RiskKind.LACKS_MEMORY : RiskKind.NO_PRIMARY;
    }

    static boolean isAccepted(
            AuditFinding finding, AssessedCluster cluster, AcceptedRisks accepted) {
        Risk risk =
                lossOf(finding, cluster)
                        .map(Risk.class::cast)
                        .orElse(new AvoidableOutage(new AuditProblem(List.of(finding))));
        return accepted.reason(kindOf(finding, cluster), risk.subjects()).isPresent();
    }

    /// Whether these findings of the audit show the risk.
    static boolean isAmong(Risk risk, List<AuditFinding> findings) {
        if (risk instanceof HostRisk.NoReserve(var loss)) return isAmong(loss, findings);
        return risk instanceof AvoidableOutage
                || (risk instanceof HostLoss it && findings.stream().anyMatch(it::isShownBy));
    }

    @Override
    public List<String> subjects() {
        return problem.resources();
    }

    @Override
    public Description describe(AssessedCluster cluster) {
        var fix = problem.fix().map(AuditFinding.Tried::fix);
        return new Description(
                problem.what(),
                "Cause: %s.".formatted(problem.cause())
                        + fix.map(it -> " Fix: " + it.text() + ".").orElse(""),
                NextStep.of(fix));
    }
}
