package io.systole.control.diagnosis;

import io.systole.cib.status.FailedCheck;
import io.systole.control.migration.VmFindings;
import io.systole.control.report.Autostart;
import io.systole.control.report.LeftoverDomain;
import io.systole.control.report.VmFinding;
import io.systole.control.status.NextStep;
import io.systole.scheduler.hostfact.StrayGuest;
import java.util.function.Consumer;

/// Reports VM problems that the resource agents miss, for `systole doctor`: stray guests, failed service checks, risks in
/// definitions, autostart, and leftover domains.
final class DomainDiagnostic {
    private DomainDiagnostic() {}

    static void examine(DiagnosisContext cluster, Consumer<Finding> found) {
        for (StrayGuest it : cluster.status().strays())
            found.accept(
                    new Finding(
                            Finding.Severity.DANGER,
                            it.resource() + " " + it.finding() + ".",
                            it.advice()));
        for (FailedCheck it : cluster.status().unhealthy())
            found.accept(new Finding(Finding.Severity.DANGER, it.describe() + ".", it.advice()));
        for (VmFinding it : VmFinding.merged(VmFindings.of(cluster.snapshot())))
            found.accept(new Finding(severity(it.kind()), it.sentence(), it.advice()));
        for (Autostart it : cluster.snapshot().reports().prechecks().autostarts())
            found.accept(
                    Finding.danger(
                            it.sentence(),
                            "It would then run twice. Only the cluster may start it. On %s:"
                                    .formatted(it.host()),
                            NextStep.of(it)));
        for (LeftoverDomain it : cluster.status().troubles())
            found.accept(
                    switch (it.kind()) {
                        case SUSPENDED ->
                                Finding.danger(it.what(), it.remedy() + ":", NextStep.of(it));
                        case LEFTOVER ->
                                Finding.warning(it.what(), it.remedy() + ":", NextStep.of(it));
                    });
    }

    private static Finding.Severity severity(VmFinding.Kind kind) {
        if (kind.isDanger()) return Finding.Severity.DANGER;
        return kind.isAdvice() ? Finding.Severity.ADVICE : Finding.Severity.WARNING;
    }
}
