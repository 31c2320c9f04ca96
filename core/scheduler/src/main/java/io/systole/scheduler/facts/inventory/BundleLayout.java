package io.systole.scheduler.facts.inventory;

import io.systole.cib.config.BundleReplicas;
import io.systole.cib.config.ResourceDefinition.BundleDefinition;
import io.systole.model.LenientParser;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The settings of a bundle with defaults applied: number of replicas, addresses, ports and mounts.
///
/// @param wanted            requested number of replicas
/// @param replicas          actual number of replicas
/// @param perHost           how many replicas one host may run
/// @param unique            replicas are unique instances. True if `replicas-per-host` is above 1, even if `perHost` was lowered
///                          to 1 because the bundle has a control port but no IP range
/// @param addresses         IP addresses of the replicas from number 0 on; there may be fewer than replicas
record BundleLayout(
        BundleDefinition definition,
        int promotedMax,
        int wanted,
        int replicas,
        int perHost,
        boolean unique,
        List<String> addresses,
        Optional<String> controlPort,
        List<Port> ports,
        List<Mount> mounts) {
    /// The default port of Pacemaker Remote.
    static final String DEFAULT_PORT = "3121";

    record Port(String source, String target) {}

    /// @param perReplica `source` contains a directory for each replica
    record Mount(String source, boolean perReplica, String target, Optional<String> options) {}

    static BundleLayout of(BundleDefinition definition) {
        var container = definition.container();
        var network = definition.network().orElse(Map.of());
        var replicas = BundleReplicas.of(container, network);
        int configuredPerHost =
                LenientParser.atLeast(container.getOrDefault("replicas-per-host", "1"), 1);
        var firstAddress = Optional.ofNullable(network.get("ip-range-start"));
        var controlPort = Optional.ofNullable(network.get("control-port"));
        // Without addresses of their own, two replicas on one host would need the same control
        // port.
        boolean sharesHostPort = controlPort.isPresent() && firstAddress.isEmpty();
        return new BundleLayout(
                definition,
                replicas.promotedMax(),
                replicas.wanted(),
                replicas.count(),
                /* perHost= */ sharesHostPort ? 1 : configuredPerHost,
                /* unique= */ configuredPerHost > 1,
                replicas.addresses(),
                controlPort,
                ports(definition, controlPort.orElse(DEFAULT_PORT)),
                mounts(definition));
    }

    /// A bundled primitive can be managed only if its replicas have addresses or a control port.
    boolean isReachable() {
        return definition.primitive().isEmpty() || !addresses.isEmpty() || controlPort.isPresent();
    }

    String port() {
        return controlPort.orElse(DEFAULT_PORT);
    }

    Optional<String> address(int replica) {
        return replica < addresses.size() ? Optional.of(addresses.get(replica)) : Optional.empty();
    }

    Optional<String> network(String attribute) {
        return definition.network().map(network -> network.get(attribute));
    }

    Optional<String> container(String attribute) {
        return Optional.ofNullable(definition.container().get(attribute));
    }

    private static List<Port> ports(BundleDefinition definition, String controlPort) {
        var ports = new ArrayList<Port>();
        for (var mapping : definition.ports()) {
            String port = mapping.get("port");
            String range = mapping.get("range");
            if (port != null)
                ports.add(new Port(port, mapping.getOrDefault("internal-port", port)));
            else if (range != null) ports.add(new Port(range, range));
        }
        // The cluster reaches Pacemaker Remote in the container through the control port.
        if (definition.primitive().isPresent()) ports.add(new Port(controlPort, controlPort));
        return List.copyOf(ports);
    }

    /// Returns the configured mounts. With a bundled primitive, Pacemaker Remote runs in the container, and also gets its
    /// key and a log directory.
    private static List<Mount> mounts(BundleDefinition definition) {
        var mounts = new ArrayList<Mount>();
        boolean needsLog = true;
        for (var mapping : definition.mounts()) {
            String source = mapping.get("source-dir");
            boolean perReplica = source == null;
            if (perReplica) source = mapping.get("source-dir-root");
            String target = mapping.get("target-dir");
            if (source == null || target == null) continue;
            mounts.add(
                    new Mount(
                            source,
                            perReplica,
                            target,
                            Optional.ofNullable(mapping.get("options"))));
            if (target.equals("/var/log")) needsLog = false;
        }
        if (definition.primitive().isPresent()) {
            String key = "/etc/pacemaker/authkey";
            mounts.add(
                    new Mount(key, /* perReplica= */ false, key, /* options= */ Optional.empty()));
            if (needsLog)
                mounts.add(
                        new Mount(
                                "/var/log/pacemaker/bundles",
                                /* perReplica= */ true,
                                "/var/log",
                                /* options= */ Optional.empty()));
        }
        return List.copyOf(mounts);
    }
}
