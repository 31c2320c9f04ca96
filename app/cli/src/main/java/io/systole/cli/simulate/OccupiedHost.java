package io.systole.cli.simulate;

import io.systole.model.NodeName;
import io.systole.scheduler.facts.migrationhistory.UncertainVm;
import io.systole.simulator.forecast.Forecast;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// A host that `systole simulate --standby` could not empty, with the resources that would remain on it.
record OccupiedHost(NodeName host, List<String> resources) {
    OccupiedHost {
        resources = List.copyOf(resources);
    }

    /// Returns the given hosts that still have resources when the cluster is at rest.
    static List<OccupiedHost> among(List<String> hosts, Forecast forecast) {
        var occupied = new ArrayList<OccupiedHost>();
        for (String name : hosts) {
            var host = new NodeName(name);
            var running = forecast.last().explanation().observation().runningOn(host).stream();
            var inDoubt =
                    forecast.impact().doubts().stream()
                            .filter(it -> it.concerns(host))
                            .map(UncertainVm::resource);
            var resources = Stream.concat(running, inDoubt).distinct().toList();
            if (!resources.isEmpty()) occupied.add(new OccupiedHost(host, resources));
        }
        return List.copyOf(occupied);
    }

    String describe() {
        return "%s can NOT be emptied: %s %s there. (--why RSC explains why.)%n"
                .formatted(
                        host,
                        String.join(", ", resources),
                        resources.size() == 1 ? "stays" : "stay");
    }
}
