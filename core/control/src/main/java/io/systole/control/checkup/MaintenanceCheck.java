package io.systole.control.checkup;

import io.systole.control.status.Protection.Level;
import io.systole.control.text.AuditText;
import io.systole.simulator.audit.Audit;
import io.systole.simulator.audit.AuditFinding;
import io.systole.simulator.audit.HostEvent;
import io.systole.simulator.remedy.Way;
import java.util.function.Consumer;

/// What the drain of each host would interrupt needlessly, and which VMs could not leave.
final class MaintenanceCheck {
    private MaintenanceCheck() {}

    static void examine(Examined cluster, Consumer<Finding> found) {
        if (cluster.audit().isEmpty()) {
            found.accept(
                    Finding.advice(
                            "The cluster is too large to try the drain and the loss of each host here.",
                            "`systole audit` does it, and takes some minutes.",
                            "cibadmin --query | systole audit -"));
            return;
        }
        // Where one host is drained, the others often can't be.
        if (cluster.status().protection().level() == Level.IN_MAINTENANCE) return;
        Audit audit = cluster.audit().get();
        audit.findings().stream()
                .filter(finding -> finding.event() != HostEvent.LOST)
                .map(MaintenanceCheck::interruption)
                .forEach(found);
    }

    private static Finding interruption(AuditFinding finding) {
        var way = finding.remedies().stream().findFirst().map(AuditFinding.Tried::remedy);
        return new Finding(
                Finding.Severity.WARNING,
                AuditText.what(finding),
                "Why: "
                        + AuditText.why(finding)
                        + "."
                        + way.map(it -> " To avoid it: " + it.summary() + ".").orElse(""),
                way.map(Way::command).filter(it -> !it.isEmpty()));
    }
}
