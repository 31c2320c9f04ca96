package io.systole.control.checkup;

import io.systole.control.status.HostFencing;
import io.systole.control.view.FenceDevices;
import io.systole.model.Commands;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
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
                    Finding.of(
                            Finding.Severity.DANGER,
                            "Fencing is disabled.",
                            "When a host can't be reached, its VMs are started elsewhere although they may still run. Two copies of a VM destroy its disk. Configure a fence device for each host, and only then enable fencing.",
                            FenceDevices.all(cluster.document()).isEmpty()
                                            && !FenceDevices.hasWatchdog(cluster.document())
                                    ? List.of()
                                    : List.of(Commands.clusterOption("stonith-enabled", "true"))));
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
        var byTrouble = new LinkedHashMap<HostFencing.FencingTrouble, List<NodeName>>();
        for (HostFencing host : hosts)
            host.trouble()
                    .ifPresent(it ->
                            byTrouble.computeIfAbsent(it, _ -> new ArrayList<>()).add(host.host()));
        byTrouble.forEach((it, those) ->
                found.accept(
                        Finding.danger(
                                "%s can't be fenced: %s."
                                        .formatted(NameList.and(those), it.reason()),
                                DOWN + " " + it.remedy() + ".",
                                it.command())));
        hosts.stream()
                .flatMap(host -> host.unknown().stream())
                .distinct()
                .forEach(it ->
                        found.accept(
                                Finding.warning(
                                        it,
                                        "It is not known whether fencing works. " + DOWN,
                                        "stonith_admin --list-registered")));
        List<NodeName> unproven =
                hosts.stream()
                        .filter(host ->
                                host.trouble().isEmpty()
                                        && host.proof().isEmpty()
                                        && host.unknown().isEmpty())
                        .map(HostFencing::host)
                        .toList();
        if (!unproven.isEmpty())
            found.accept(
                    Finding.advice(
                            "Fencing of %s has not been tested since the cluster started."
                                    .formatted(NameList.and(unproven)),
                            DOWN,
                            HostFencing.test(unproven.getFirst())));
    }
}
