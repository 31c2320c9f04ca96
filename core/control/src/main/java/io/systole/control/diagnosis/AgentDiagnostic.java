package io.systole.control.diagnosis;

import io.systole.cib.document.Element;
import io.systole.control.definition.Definition;
import io.systole.control.edit.CibValues;
import io.systole.control.edit.ResourceSettings;
import io.systole.control.status.PlacedResource;
import io.systole.model.AgentName;
import io.systole.model.GuestLimits;
import io.systole.model.LenientParser;
import io.systole.model.NameList;
import io.systole.model.Task;
import io.systole.scheduler.observe.Observation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;

/// Finds harmful settings of the agents `VirtualDomain` and `Xen` for `systole doctor`: a definition in libvirt's own directory,
/// or a short stop timeout. Also lists the capabilities that the VMs' hypervisors lack.
final class AgentDiagnostic {

    private static final Duration SHORTEST_STOP = Duration.ofSeconds(60);
    private static final Duration ADVISED_STOP = Duration.ofMinutes(3);

    private AgentDiagnostic() {}

    static void examine(DiagnosisContext cluster, Consumer<Finding> found) {
        Observation observed = cluster.snapshot().observe();
        var misplaced = new ArrayList<String>();
        var directories = new TreeSet<String>();
        var withShortStop = new ArrayList<String>();
        for (PlacedResource vm : cluster.status().vms()) {
            if (observed.agent(vm.id()).filter(AgentName::isLibvirtOrXen).isEmpty()) continue;
            Map<String, String> parameters =
                    observed.parameters(
                            vm.id(), vm.host().orElse(cluster.snapshot().hosts().getFirst()));
            String file = parameters.getOrDefault("config", "");
            if (file.matches(Definition.LIBVIRT_FILES)) {
                misplaced.add(vm.id());
                directories.add(file.replaceFirst("[^/]*$", ""));
            }
            if (waitsForShutdown(parameters)
                    && observed.timeout(vm.id(), Task.STOP).compareTo(SHORTEST_STOP) < 0)
                withShortStop.add(vm.id());
        }
        if (!misplaced.isEmpty())
            found.accept(
                    new Finding(
                            Finding.Severity.WARNING,
                            "%s %s defined in %s, which belongs to libvirt."
                                    .formatted(
                                            NameList.and(misplaced),
                                            misplaced.size() == 1 ? "is" : "are",
                                            NameList.and(directories)),
                            "The agent undefines the domain, and libvirt then removes that file: a later start can fail. Copy it to another directory on each host, and change the parameter config. With on-change=keep that needs no restart."));
        if (!withShortStop.isEmpty()) found.accept(shortStop(cluster, withShortStop));
        for (GuestLimits it :
                GuestLimits.of(
                        cluster.status().vms().stream().map(PlacedResource::id).toList(),
                        observed::guestKind))
            found.accept(new Finding(Finding.Severity.ADVICE, it.sentence(), it.consequences()));
    }

    /// Whether the stop timeout determines how long the guest has to shut down. It doesn't with `force_stop` or
    /// `shutdown_timeout`.
    private static boolean waitsForShutdown(Map<String, String> parameters) {
        return !LenientParser.isTrue(parameters.getOrDefault("force_stop", ""))
                && !parameters.containsKey("shutdown_timeout");
    }

    private static Finding shortStop(DiagnosisContext cluster, List<String> vms) {
        String first = vms.getFirst();
        String stopOperationId =
                ResourceSettings.find(cluster.document(), first).stream()
                        .flatMap(Element::selfAndDescendants)
                        .filter(it -> it.is("op") && it.attribute("name", "").equals("stop"))
                        .map(Element::id)
                        .findFirst()
                        .orElseGet(() ->
                                CibValues.unusedIds(cluster.document()).apply(first + "-stop"));
        return Finding.warning(
                "The stop timeout of %s is only %d s."
                        .formatted(
                                NameList.and(vms),
                                cluster.snapshot().observe().timeout(first, Task.STOP).toSeconds()),
                "The agent destroys a guest that is still shutting down, and a stop that times out fences the host."
                        + VmDiagnostic.noteOnOtherVms(vms),
                cluster.checked(it -> it.timeout(first, Task.STOP, stopOperationId, ADVISED_STOP)));
    }
}
