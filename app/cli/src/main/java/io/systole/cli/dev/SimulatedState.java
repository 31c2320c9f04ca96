package io.systole.cli.dev;

import io.systole.control.assessment.status.HostStatus;
import io.systole.control.assessment.status.PlacedResource.State;
import io.systole.control.text.output.AnsiColors;
import io.systole.control.text.output.StatusTable;
import io.systole.control.text.output.VmRow;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.simulated.SimulatedHost;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;

/// Builds the status table of the simulated cluster from what really runs on its hosts, because the CIB may be late or wrong.
final class SimulatedState {
    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm:ss");

    private SimulatedState() {}

    static String clock(Instant at) {
        return LocalTime.ofInstant(at, ZoneOffset.UTC).format(CLOCK);
    }

    static StatusTable of(DevCluster dev, AnsiColors colors) {
        List<VmRow> vms =
                dev.cluster().resources().vms().stream().map(name -> vmRow(dev, name)).toList();
        return new StatusTable(dev.view(), HostStatus.of(dev.view()), vms, colors);
    }

    /// Derives the row from the agent call that is running for the VM, or else from whether the VM runs.
    private static VmRow vmRow(DevCluster dev, String name) {
        Optional<NodeName> place = dev.cluster().running().host(name);
        for (SimulatedHost host : dev.cluster().hosts()) {
            for (SimulatedHost.Call call : host.calls()) {
                if (!call.call().resource().equals(name)) continue;
                switch (call.call().action()) {
                    case Task.MIGRATE_TO -> {
                        return new VmRow(
                                name,
                                place,
                                State.MIGRATING,
                                call.call().partner(),
                                call.progress(dev.now())
                                        .map(it -> (int) Math.round(it.share() * 100)));
                    }
                    case Task.MIGRATE_FROM -> {
                        Optional<NodeName> target = Optional.of(host.name());
                        return new VmRow(name, place, State.MIGRATING, target, Optional.empty());
                    }
                    case Task.START -> {
                        return stationaryRow(name, Optional.of(host.name()), State.STARTING);
                    }
                    case Task.STOP -> {
                        if (dev.cluster().running().runs(name, host.name()))
                            return stationaryRow(name, place, State.STOPPING);
                    }
                    default -> {}
                }
            }
        }
        return stationaryRow(name, place, place.isPresent() ? State.RUNNING : State.DOWN);
    }

    private static VmRow stationaryRow(String name, Optional<NodeName> host, State state) {
        return new VmRow(name, host, state, Optional.empty(), Optional.empty());
    }
}
