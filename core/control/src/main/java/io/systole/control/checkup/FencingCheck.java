package io.systole.control.checkup;

import io.systole.control.FenceDevices;
import io.systole.control.status.HostFencing;
import io.systole.model.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Whether each host can be fenced. Without that, nothing that ran on a lost host is started elsewhere.
final class FencingCheck {
    private static final String DOWN =
            "If a host is lost and can't be fenced, its VMs are not started elsewhere.";

    private FencingCheck() {}

    static void examine(Examined cluster, Consumer<Finding> found) {
        if (!cluster.snapshot().observe().isFencingEnabled())
            found.accept(
                    Finding.danger(
                            "Fencing is switched off.",
                            "When a host can't be reached, its VMs are started elsewhere although they may still run. Two copies of a VM destroy its disk.",
                            "crm_attribute --type crm_config --name stonith-enabled --update true"));
        else if (FenceDevices.all(cluster.document()).isEmpty()
                && !FenceDevices.hasWatchdog(cluster.document()))
            found.accept(
                    new Finding(
                            Finding.Severity.DANGER,
                            "There is no fence device.",
                            "The VMs of a lost host are never started elsewhere, because nothing can make sure that they are off.",
                            Optional.empty()));
        else examineHosts(cluster.fencing(), found);
    }

    private static void examineHosts(List<HostFencing> hosts, Consumer<Finding> found) {
        for (HostFencing host : hosts)
            host.trouble()
                    .ifPresent(it ->
                            found.accept(
                                    Finding.danger(
                                            "%s can't be fenced: %s."
                                                    .formatted(host.host(), it.reason()),
                                            DOWN + " " + it.remedy() + ".",
                                            it.command())));
        List<NodeName> unproven =
                hosts.stream()
                        .filter(host -> host.trouble().isEmpty() && host.proof().isEmpty())
                        .map(HostFencing::host)
                        .toList();
        if (!unproven.isEmpty())
            found.accept(
                    Finding.advice(
                            "Nothing shows that %s can be fenced: that has not happened since the cluster started."
                                    .formatted(Sentences.list(unproven, "and")),
                            DOWN,
                            HostFencing.test(unproven.getFirst())));
    }
}
