package io.systole.bench;

import io.systole.model.AgentName;
import java.util.Map;

/// Describes a primitive of a generated cluster, with the values that its configuration and its histories must agree on.
///
/// @param timeoutSeconds the timeout of its monitor
record GeneratedResource(
        String id,
        AgentName agent,
        Map<String, String> parameters,
        int monitorSeconds,
        int timeoutSeconds) {
    static final GeneratedResource STORAGE =
            new GeneratedResource(
                    "storage",
                    new AgentName("ocf", "heartbeat", "Filesystem"),
                    Map.of(
                            "device",
                            "/dev/vg0/images",
                            "directory",
                            "/var/lib/images",
                            "fstype",
                            "gfs2"),
                    20,
                    40);

    static GeneratedResource fence(int host) {
        String target = GeneratedNames.host(host);
        var parameters = Map.of("ip", "ipmi-" + target, "pcmk_host_list", target);
        var agent = new AgentName("stonith", "", "fence_ipmilan");
        return new GeneratedResource(GeneratedNames.fence(host), agent, parameters, 60, 60);
    }

    static GeneratedResource vm(int vm) {
        String id = GeneratedNames.vm(vm);
        String file = "/etc/libvirt/qemu/" + id + ".xml";
        var parameters =
                Map.of(
                        "config",
                        file,
                        "hypervisor",
                        "qemu:///system",
                        "migration_transport",
                        "ssh");
        var agent = new AgentName("ocf", "heartbeat", "VirtualDomain");
        return new GeneratedResource(id, agent, parameters, 10, 30);
    }
}
