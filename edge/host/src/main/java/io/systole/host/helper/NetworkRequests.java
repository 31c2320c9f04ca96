package io.systole.host.helper;

import io.systole.control.guest.definition.GuestNetwork;
import io.systole.control.guest.migration.Hypervisor;
import io.systole.control.guest.network.NetworkProbe;
import io.systole.host.driver.LocalDefinitions;
import io.systole.host.network.NetworkDevices;
import io.systole.host.network.NetworkProber;
import io.systole.host.protocol.HelperRequest;
import io.systole.pacemaker.tools.Programs;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// The part of the root helper that tests the networks which the VMs' definitions name. Thread-safe.
final class NetworkRequests {
    /// After this time the definitions and the settings of the devices are read again.
    private static final Duration LIFETIME = Duration.ofSeconds(30);

    private final Supplier<NetworkDevices> newDevices;
    private final LocalDefinitions definitions;
    private final NetworkProber prober = new NetworkProber();

    /// A VM keeps its networks while its definition can't be read, as on a drained host without the storage.
    private final Map<String, List<GuestNetwork>> byVm = new HashMap<>();

    private final Map<GuestNetwork, List<String>> networks = new LinkedHashMap<>();
    private NetworkDevices devices;
    private Instant readAt = Instant.EPOCH;

    NetworkRequests(Programs programs, Path root, LocalDefinitions definitions) {
        this.newDevices = () -> new NetworkDevices(programs, root);
        this.definitions = definitions;
        this.devices = newDevices.get();
    }

    synchronized List<String> probe(HelperRequest.Networks request, ConfiguredVms cluster)
            throws IOException {
        if (request.isFresh()
                || Duration.between(readAt, Instant.now()).abs().compareTo(LIFETIME) >= 0)
            read(cluster);
        try {
            return prober
                    .probe(cluster.host, cluster.nodes(request.hosts()), networks, devices)
                    .stream()
                    .map(NetworkProbe::format)
                    .toList();
        } catch (InterruptedException end) {
            throw new IOException("the root helper is ending", end);
        }
    }

    private void read(ConfiguredVms cluster) {
        readAt = Instant.now();
        devices = newDevices.get();
        networks.clear();
        byVm.keySet().removeIf(it -> cluster.find(it).isEmpty());
        for (Hypervisor.Guest vm : cluster.all()) {
            try {
                definitions
                        .recent(vm)
                        .flatMap(it -> it.check().definition())
                        .ifPresent(it -> byVm.put(vm.resource(), it.networks()));
            } catch (IOException | InvalidPathException unreadable) {
                // The precheck of its files reports that.
            }
            for (GuestNetwork it : byVm.getOrDefault(vm.resource(), List.of()))
                networks.computeIfAbsent(it, _ -> new ArrayList<>()).add(vm.resource());
        }
    }
}
