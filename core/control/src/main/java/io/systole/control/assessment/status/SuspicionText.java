package io.systole.control.assessment.status;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.NameList;
import io.systole.scheduler.facts.hostfact.SuspectedHost;
import java.util.List;
import java.util.Optional;

/// Says which hosts are suspected of breaking services, and gives the way back and the way on.
public record SuspicionText(Snapshot cluster, List<SuspectedHost> suspects) {
    public static Optional<SuspicionText> of(Snapshot cluster) {
        return Optional.of(cluster.observe().suspectedHosts())
                .filter(it -> !it.isEmpty())
                .map(it -> new SuspicionText(cluster, it));
    }

    public List<String> vms() {
        return suspects.stream().map(SuspectedHost::vm).distinct().toList();
    }

    /// Returns a clause.
    public String what() {
        boolean isCutOff = suspects.stream().allMatch(SuspectedHost::isCutOff);
        return "the migration to %s has %s %s, so no further VM migrates%s"
                .formatted(
                        hosts(),
                        isCutOff ? "cut off" : "broken the service of",
                        NameList.and(vms()),
                        SuspectedHost.stopAll(suspects) ? "" : " there");
    }

    private String hosts() {
        return NameList.and(SuspectedHost.hosts(suspects));
    }

    public String advice() {
        Element document = cluster.document();
        Optional<String> back =
                suspects.stream()
                        .filter(it -> ActiveOnHost.hosts(document, it.vm()).contains(it.host()))
                        .findFirst()
                        .map(it ->
                                cluster.hosts().stream()
                                        .filter(host ->
                                                Drain.isOn(document, host)
                                                        && Drain.ran(document, host)
                                                                .contains(it.vm()))
                                        .findFirst()
                                        .map(host -> "systole undrain " + host)
                                        .orElse("systole migrate " + it.vm()));
        return "Suspected: %s.%s The way on: `systole cleanup %s`%s after the repair, or --force."
                .formatted(
                        suspects.stream().anyMatch(SuspectedHost::isCutOff)
                                ? "the switch ports of " + hosts()
                                : SuspectedHost.stopAll(suspects)
                                        ? "live migration itself"
                                        : "the network or the hypervisor of " + hosts(),
                        back.map(" The way back: `%s`."::formatted).orElse(""),
                        vms().getFirst(),
                        vms().size() > 1 ? ", and the same for the others," : "");
    }

    public String sentences() {
        return "T" + what().substring(1) + ". " + advice();
    }
}
