package io.systole.control.diagnosis;

import io.systole.control.diagnosis.Finding.Severity;
import io.systole.control.edit.Drain;
import io.systole.control.status.DomainRisk;
import io.systole.control.status.HostStatus;
import io.systole.control.status.NextStep;
import io.systole.control.status.Protection;
import io.systole.control.status.Protection.Level;
import io.systole.control.text.AuditProblem;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.scheduler.outage.ResourceImpact.Outage;
import io.systole.simulator.audit.Audit;
import io.systole.simulator.audit.AuditFinding;
import io.systole.simulator.audit.EventImpact;
import io.systole.simulator.audit.HostScenario;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Reports for `systole doctor` if the loss of a host would leave resources down. It reads the *audit*, which simulates
/// the loss of each host, and the [Protection], which is the verdict of `systole status` on the cluster as a whole.
final class HostLossDiagnostic {
    private HostLossDiagnostic() {}

    /// Reports three kinds of findings: a promotable resource that would have no promoted instance, a cluster that is not
    /// protected in general, and resources that would stay down after the loss of a certain host.
    static void examine(DiagnosisContext cluster, Consumer<Finding> found) {
        Protection protection = cluster.status().protection();
        Optional<NextStep> undrain = undrainStep(cluster, protection);
        var downAfterLoss = stayingDown(cluster);
        var unpromoted =
                cluster.audit().stream()
                        .flatMap(it -> it.findings().stream())
                        .filter(it -> it.effect() == AuditFinding.Effect.UNPROMOTED)
                        .toList();
        AuditProblem.of(unpromoted)
                .forEach(it -> found.accept(DrainDiagnostic.finding(Severity.DANGER, it)));
        boolean isAtRisk =
                protection.level() == Level.AT_RISK || protection.level() == Level.UNPROTECTED;
        // `mayLose` lists the hosts whose loss the cluster would survive.
        boolean hasNoSpareHost =
                protection.level() == Level.IN_MAINTENANCE && protection.mayLose().isEmpty();
        // This general finding is left out if a more specific one explains the risk.
        if ((isAtRisk || hasNoSpareHost)
                && downAfterLoss.isEmpty()
                && unpromoted.isEmpty()
                && !isExplainedByOtherDiagnostic(cluster))
            found.accept(
                    new Finding(
                            isAtRisk ? Severity.DANGER : Severity.WARNING,
                            "The cluster is not protected: " + protection.reason() + ".",
                            "If another host fails now, VMs may stay down."
                                    + protection.remedy().map(it -> " " + it).orElse(""),
                            undrain.orElse(NextStep.NONE)));
        downAfterLoss.forEach((resources, hosts) ->
                found.accept(
                        Finding.danger(
                                "If %s is lost, %s will stay down."
                                        .formatted(NameList.or(hosts), NameList.and(resources)),
                                "No other host is allowed to run it and its dependencies, or has the capacity.",
                                undrain.orElseGet(() ->
                                        NextStep.Known.WHY_NOT.with(
                                                resources.getFirst(),
                                                anotherHost(cluster, hosts.getFirst()))))));
    }

    /// Whether another diagnostic reports why the cluster is not protected: a problem of a VM, such as a stray guest, or of
    /// the whole cluster, such as a lost quorum.
    private static boolean isExplainedByOtherDiagnostic(DiagnosisContext cluster) {
        return DomainRisk.isOnlyRisk(cluster.status())
                || !cluster.stateDiagnostic().present().isEmpty();
    }

    /// Returns the next step while a host is in maintenance, which is to undrain it. A maintenance run does that itself, so
    /// then the next step is to show the run's progress.
    private static Optional<NextStep> undrainStep(DiagnosisContext cluster, Protection protection) {
        if (protection.command().isEmpty() || protection.level() != Level.IN_MAINTENANCE)
            return Optional.empty();
        NextStep showRun = NextStep.Known.MAINTENANCE_STATUS.with();
        if (protection.command().equals(showRun.command())) return Optional.of(showRun);
        var drained =
                cluster.snapshot().hosts().stream()
                        .filter(it -> Drain.isOn(cluster.document(), it))
                        .toList();
        return Optional.of(NextStep.undrain(cluster.snapshot(), drained));
    }

    /// Maps each list of resources that would stay down to the hosts whose loss causes that.
    private static Map<List<String>, List<NodeName>> stayingDown(DiagnosisContext cluster) {
        var downAfterLoss = new LinkedHashMap<List<String>, List<NodeName>>();
        for (Audit audit : cluster.audit().stream().toList())
            for (EventImpact impact : audit.trials(HostScenario.LOST, cluster.status().policy())) {
                // A surprise is an outage that an administrator would not expect. Without `to`, the
                // resource does not start again.
                List<String> resources =
                        impact.unexpectedOutages().stream()
                                .filter(outage -> outage.to().isEmpty())
                                .map(Outage::resource)
                                .toList();
                if (!resources.isEmpty())
                    downAfterLoss
                            .computeIfAbsent(resources, _ -> new ArrayList<>())
                            .add(impact.host());
            }
        return downAfterLoss;
    }

    private static String anotherHost(DiagnosisContext cluster, NodeName lost) {
        return cluster.status().hosts().stream()
                .map(HostStatus::name)
                .filter(host -> !host.equals(lost))
                .findFirst()
                .map(NodeName::value)
                .orElse("HOST");
    }
}
