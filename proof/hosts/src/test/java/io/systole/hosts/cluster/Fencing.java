package io.systole.hosts.cluster;

import static io.systole.hosts.cluster.ConfigurationPart.constraint;
import static io.systole.hosts.cluster.ConfigurationPart.stationary;

import io.systole.hosts.machine.Hosts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// How a cluster fences a host.
public enum Fencing {
    NONE,
    /// With one device, `power-switch`, for all hosts.
    POWER_SWITCH,
    /// With a device `fence-HOST` for each host's outlet of the power switch.
    OUTLETS,
    /// With a device `fence-HOST` for each host's management controller, by the standard agent `fence_ipmilan`.
    MANAGEMENT_CONTROLLERS;

    /// The fence devices. A device for one host is banned from it.
    List<ConfigurationPart> devices(List<String> hosts) {
        return switch (this) {
            case NONE -> List.of();
            case POWER_SWITCH ->
                    List.of(stationary("power-switch", "stonith:fence_outlet", Map.of()));
            case OUTLETS -> oneForEach(hosts, "stonith:fence_outlet");
            case MANAGEMENT_CONTROLLERS -> oneForEach(hosts, "stonith:fence_ipmilan");
        };
    }

    private List<ConfigurationPart> oneForEach(List<String> hosts, String agent) {
        var parts = new ArrayList<ConfigurationPart>();
        for (String host : hosts) {
            int number = hosts.indexOf(host) + 1;
            var parameters = new TreeMap<>(Map.of("pcmk_host_list", host));
            // Two hosts that have lost each other must not both shoot at once.
            if (hosts.size() == 2 && number == 1) parameters.put("pcmk_delay_base", "5s");
            if (this == MANAGEMENT_CONTROLLERS) parameters.putAll(access(number));
            parts.add(stationary("fence-" + host, agent, parameters));
            parts.add(
                    constraint(
                            "<rsc_location id='fence-%1$s-elsewhere' rsc='fence-%1$s' node='%1$s' score='-INFINITY'/>"
                                    .formatted(host)));
        }
        return parts;
    }

    private static Map<String, String> access(int host) {
        return Map.of(
                "ip",
                Hosts.managementAddress(host),
                "username",
                "admin",
                "password",
                "secret",
                "lanplus",
                "1",
                "cipher",
                "3");
    }
}
