package io.systole.control.guest.network;

import io.systole.model.NodeName;
import java.util.List;
import java.util.Optional;

/// One test of a guests' network on one host.
///
/// @param key     by which all hosts name the network
/// @param label   such as `bridge br0 (VLAN 100)`
/// @param vms     those that use it, wherever they run
/// @param reached the hosts that have answered test frames
/// @param error   why no frames were sent
public record NetworkProbe(
        String key,
        String label,
        List<String> vms,
        Uplink uplink,
        List<NodeName> reached,
        Optional<String> error) {
    public String format() {
        return String.join(
                "|",
                key,
                label,
                String.join(",", vms),
                uplink.name(),
                NetworkReport.format(reached),
                error.orElse(""));
    }

    public static NetworkProbe parse(String line) {
        String[] parts = line.split("\\|", 6);
        return new NetworkProbe(
                parts[0],
                parts[1],
                List.of(parts[2].split(",")),
                Uplink.valueOf(parts[3]),
                NetworkReport.hosts(parts[4]),
                Optional.of(parts[5]).filter(it -> !it.isEmpty()));
    }
}
