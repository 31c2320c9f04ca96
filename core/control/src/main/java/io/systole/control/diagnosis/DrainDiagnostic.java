package io.systole.control.diagnosis;

import io.systole.control.status.NextStep;
import io.systole.control.status.Protection.Level;
import io.systole.control.text.AuditProblem;
import io.systole.simulator.audit.Audit;
import io.systole.simulator.audit.AuditFinding;
import io.systole.simulator.audit.HostScenario;
import java.util.function.Consumer;

/// Reports for `systole doctor` what the drain of each host would interrupt needlessly, and which VMs could not leave.
final class DrainDiagnostic {
    private DrainDiagnostic() {}

    static void examine(DiagnosisContext cluster, Consumer<Finding> found) {
        if (cluster.snapshot().observe().isInMaintenanceMode()) return;
        if (cluster.audit().isEmpty()) {
            found.accept(
                    Finding.advice(
                            "The cluster is too large to simulate the drain and the failure of each host here.",
                            "`systole audit` does it, and takes some minutes.",
                            NextStep.Known.AUDIT.with()));
            return;
        }
        // While one host is drained, a drain of a second host would often be impossible.
        if (cluster.status().protection().level() == Level.IN_MAINTENANCE) return;
        Audit audit = cluster.audit().get();
        // HostLossDiagnostic reports the loss of a host, and a missing promoted instance.
        var findings =
                audit.findings().stream()
                        .filter(it ->
                                it.event() != HostScenario.LOST
                                        && it.effect() != AuditFinding.Effect.UNPROMOTED)
                        .toList();
        AuditProblem.of(findings)
                .forEach(it -> found.accept(finding(Finding.Severity.WARNING, it)));
    }

    static Finding finding(Finding.Severity severity, AuditProblem problem) {
        var fix = problem.fix().map(AuditFinding.Tried::fix);
        return new Finding(
                severity,
                problem.what(),
                "Cause: "
                        + problem.cause()
                        + "."
                        + fix.map(it -> " Fix: " + it.text() + "." + problem.rest()).orElse(""),
                NextStep.of(fix));
    }
}
