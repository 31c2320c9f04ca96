package io.systole.random;

import io.systole.control.Fencer;
import io.systole.control.assessment.risk.Assessment;
import io.systole.control.assessment.risk.AuditReport;
import io.systole.control.assessment.risk.ClusterProblem;
import io.systole.control.assessment.risk.ClusterStatus;
import io.systole.control.assessment.risk.Finding;
import io.systole.control.assessment.risk.Finding.Severity;
import io.systole.control.assessment.risk.Protection;
import io.systole.control.assessment.risk.Protection.Level;
import io.systole.control.assessment.risk.RiskKind;
import io.systole.control.assessment.status.PlacedResource;
import io.systole.control.cluster.report.DaemonReports;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.simulator.audit.Audit;
import io.systole.simulator.audit.AuditFinding;
import io.systole.simulator.audit.AuditFinding.Effect;
import io.systole.simulator.audit.HostScenario;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;

/// Finds contradictions between `status`, `doctor`, `audit` and `wait` on one cluster. Each is computed as its command does it.
/// `systole_protected` is the level of `status`.
///
/// @param isSaved whether `status` knows no more than `audit`, which lacks the hosts' reports
public record VerdictJudge(
        ClusterStatus status,
        Protection ofDoctor,
        List<Finding> findings,
        AuditReport audit,
        List<ClusterProblem> problems,
        boolean isSaved) {

    public static List<String> contradictions(Snapshot cluster, Fencer fencer) {
        return of(cluster, fencer).contradictions();
    }

    List<String> contradictions() {
        var found = new ArrayList<String>();
        Level level = status.protection().level();
        boolean isAtRisk = level.compareTo(Level.AT_RISK) >= 0;
        var dangers = findings.stream().filter(it -> it.severity() == Severity.DANGER).toList();
        if (isAtRisk && dangers.isEmpty()) found.add("doctor finds no danger");
        if (isAtRisk && isSaved && audit.isPassed()) found.add("audit finds no problem");
        if (ofDoctor.level() != level && !isLossUntried())
            found.add("doctor says " + ofDoctor.sentence());
        if (level == Level.PROTECTED) {
            dangers.stream()
                    .filter(this::isKnownToStatus)
                    .forEach(it -> found.add("doctor says " + it.what()));
            audit.dangers().stream()
                    .filter(this::isKnownToStatus)
                    .filter(it -> isSaved || !isRefutedByVotes(it))
                    .forEach(it -> found.add("audit says " + it.what()));
            if (audit.audit().trials().isEmpty()) found.add("audit has simulated nothing");
            for (ClusterProblem it : problems)
                if (isService(it.name())
                        && it.kind() != ClusterProblem.Kind.HELD
                        && status.protection().unknown().stream()
                                .noneMatch(text -> text.contains(it.name())))
                    found.add("wait says " + it.sentence());
        }
        for (AuditFinding it : audit.audit().findings())
            if (isHarmOfLoss(it)
                    && !Collections.disjoint(it.hosts(), status.protection().mayLose()))
                found.add(
                        "audit does not survive the loss of %s: %s %s"
                                .formatted(it.hosts(), it.resources(), it.effect()));
        if (isSaved
                && !audit.audit().findings().isEmpty()
                && findings.stream().noneMatch(VerdictJudge::mayStandForAudit))
            found.add("doctor is silent on what audit finds");
        if (!problems.isEmpty()
                && findings.stream().allMatch(it -> it.severity() == Severity.ADVICE))
            found.add("doctor misses what wait says: " + problems.getFirst().sentence());
        return found.stream()
                .map(it ->
                        "the verdicts differ: "
                                + it
                                + ", but status says "
                                + status.protection().sentence())
                .toList();
    }

    static VerdictJudge of(Snapshot cluster, Fencer fencer) {
        var view = ClusterView.withoutAdvice(cluster);
        var status = ClusterStatus.of(cluster, view, Map.of());
        var doctor = Assessment.thorough(view, status, fencer);
        var saved = Snapshot.ofSaved(cluster.cib(), cluster.now(), cluster.policy());
        return new VerdictJudge(
                status,
                doctor.protection(),
                doctor.findings(),
                Assessment.audit(saved, false, Audit.Workers.ONE_BY_ONE),
                view.isSettled() ? Assessment.of(view).problems() : List.of(),
                cluster.reports().equals(DaemonReports.NONE));
    }

    private static boolean mayStandForAudit(Finding it) {
        return it.severity() == Severity.DANGER
                || EnumSet.of(
                                RiskKind.AVOIDABLE_OUTAGE,
                                RiskKind.RESTART_AFTER_LOSS,
                                RiskKind.OUTAGE_DURING_DRAIN,
                                RiskKind.NOT_AUDITED)
                        .contains(it.kind());
    }

    private boolean isLossUntried() {
        return status.protection().unknown().stream()
                .anyMatch(it -> it.startsWith("whether all would fit"));
    }

    private boolean isKnownToStatus(Finding danger) {
        return !isLossUntried()
                || !EnumSet.range(RiskKind.STAYS_DOWN, RiskKind.NO_PRIMARY).contains(danger.kind());
    }

    /// `audit` names this condition, because the CIB does not show a quorum device.
    private static boolean isRefutedByVotes(Finding danger) {
        return danger.reason().contains("With a quorum device");
    }

    private boolean isHarmOfLoss(AuditFinding it) {
        return it.event() == HostScenario.LOST
                && it.effect() != Effect.RESTART
                && (it.effect() != Effect.DOWN
                        || it.resources().stream().anyMatch(this::isService));
    }

    private boolean isService(String name) {
        return status.resources().stream()
                .anyMatch(it ->
                        it.id().equals(name)
                                && (it.isVm() || it.kind() == PlacedResource.Kind.SERVICE));
    }
}
