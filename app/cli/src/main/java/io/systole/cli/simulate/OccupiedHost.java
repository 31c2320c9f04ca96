package io.systole.cli.simulate;

import io.systole.model.NodeName;
import io.systole.scheduler.migrationhistory.UncertainVm;
import io.systole.simulator.SimulationReport;
import java.util.List;
import java.util.stream.Stream;

/// A host that `systole simulate --standby` could not empty, with the resources that would remain on it.
record OccupiedHost(NodeName host, List<String> resources) {
    OccupiedHost {
        resources = List.copyOf(resources);
    }

    /// Returns the given hosts that still have resources after the plan is executed.
    static List<OccupiedHost> among(List<String> hosts, SimulationReport report) {
        return report.after().stream()
                .flatMap(after ->
                        hosts.stream()
                                .map(NodeName::new)
                                .map(host ->
                                        new OccupiedHost(
                                                host,
                                                Stream.concat(
                                                                after.runningOn(host).stream(),
                                                                inDoubt(report, host))
                                                        .distinct()
                                                        .toList())))
                .filter(host -> !host.resources().isEmpty())
                .toList();
    }

    private static Stream<String> inDoubt(SimulationReport report, NodeName host) {
        return report.schedule().stream()
                .flatMap(it -> it.impact().doubts().stream())
                .filter(it -> it.concerns(host))
                .map(UncertainVm::resource);
    }

    String describe() {
        return "%s can NOT be emptied: %s %s there. (--why RSC explains why.)%n"
                .formatted(
                        host,
                        String.join(", ", resources),
                        resources.size() == 1 ? "stays" : "stay");
    }
}
