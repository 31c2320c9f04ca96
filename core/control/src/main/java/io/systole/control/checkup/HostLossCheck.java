package io.systole.control.checkup;

import io.systole.control.checkup.Finding.Severity;
import io.systole.control.status.DomainRisk;
import io.systole.control.status.HostStatus;
import io.systole.control.status.Protection;
import io.systole.control.status.Protection.Level;
import io.systole.model.NodeName;
import io.systole.scheduler.outage.ResourceImpact.Outage;
import io.systole.simulator.audit.Audit;
import io.systole.simulator.audit.HostEvent;
import io.systole.simulator.audit.Trial;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Whether the cluster can lose a host now.
final class HostLossCheck {
    private HostLossCheck() {}

    static void examine(Examined cluster, Consumer<Finding> found) {
        Protection protection = cluster.status().protection();
        var homeless = homeless(cluster);
        boolean isAtRisk =
                protection.level() == Level.AT_RISK || protection.level() == Level.UNPROTECTED;
        boolean isLastHost =
                protection.level() == Level.IN_MAINTENANCE && protection.mayLose().isEmpty();
        // The audit tells the same of all hosts.
        if ((isAtRisk || isLastHost)
                && homeless.isEmpty()
                && !DomainRisk.isTheOnlyOne(cluster.status()))
            found.accept(
                    new Finding(
                            isAtRisk ? Severity.DANGER : Severity.WARNING,
                            "The cluster is not protected: " + protection.reason() + ".",
                            "If another host fails now, VMs may stay down."
                                    + protection.remedy().map(it -> " " + it).orElse(""),
                            protection.command()));
        homeless.forEach((host, resources) ->
                found.accept(
                        Finding.danger(
                                "If %s is lost, %s will stay down."
                                        .formatted(host, Sentences.list(resources, "and")),
                                "No other host may run what is needed for it, or has room.",
                                // After a drain, that host comes back first.
                                protection
                                        .command()
                                        .orElseGet(() ->
                                                "systole why-not %s %s"
                                                        .formatted(
                                                                resources.getFirst(),
                                                                other(cluster, host))))));
    }

    /// What stays down after the loss of each host.
    private static Map<NodeName, List<String>> homeless(Examined cluster) {
        var homeless = new LinkedHashMap<NodeName, List<String>>();
        for (Audit audit : cluster.audit().stream().toList())
            for (Trial trial : audit.trials(HostEvent.LOST, cluster.status().policy())) {
                List<String> resources =
                        trial.surprises().stream()
                                .filter(outage -> outage.to().isEmpty())
                                .map(Outage::resource)
                                .toList();
                if (!resources.isEmpty()) homeless.put(trial.host(), resources);
            }
        return homeless;
    }

    private static String other(Examined cluster, NodeName lost) {
        return cluster.status().hosts().stream()
                .map(HostStatus::name)
                .filter(host -> !host.equals(lost))
                .findFirst()
                .map(NodeName::value)
                .orElse("HOST");
    }
}
