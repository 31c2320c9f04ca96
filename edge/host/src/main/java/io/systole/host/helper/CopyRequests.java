package io.systole.host.helper;

import io.systole.cib.status.DefinitionVersion;
import io.systole.cib.status.OutdatedDisk;
import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.DomainHosts;
import io.systole.control.guest.migration.Hypervisor.Guest;
import io.systole.control.guest.replication.CopyExchange;
import io.systole.host.driver.GuestDrivers;
import io.systole.host.driver.LibvirtGuests;
import io.systole.host.driver.LocalDefinitions;
import io.systole.host.files.FileErrors;
import io.systole.host.files.MountGuard;
import io.systole.host.protocol.HelperRequest;
import io.systole.model.NodeName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/// The part of the root helper that answers the requests about copies of definitions, through a [CopyExchange].
/// [HelperRequest] describes each request and its answer. Most answers have one line for each copy. A line that
/// begins with `* ` is a message instead, such as an error.
///
/// @param hosts given this host's name, returns its access to all hosts
record CopyRequests(
        LocalDefinitions definitions,
        GuestDrivers drivers,
        LibvirtGuests guests,
        HookDemand hookDemand,
        Function<NodeName, DomainHosts> hosts,
        Path root,
        MountGuard mounts) {

    List<String> compare(HelperRequest.Copies request, ConfiguredVms cluster) throws IOException {
        return reports(exchange(cluster), versions(request.versions(), cluster));
    }

    List<String> fetch(HelperRequest.Fetch request, ConfiguredVms cluster) throws IOException {
        CopyExchange exchange = exchange(cluster);
        Map<Guest, DefinitionVersion> versions = versions(request.versions(), cluster);
        var lines = new ArrayList<String>();
        exchange.fetch(versions, cluster.nodes(request.hosts()))
                .forEach(it -> lines.add("* " + it));
        // Install libvirt's hook first: a VM may start here as soon as its definition is reported
        // as current.
        hookDemand.update(cluster);
        lines.addAll(reports(exchange, versions));
        return lines;
    }

    List<String> compareImages(HelperRequest.Images request, ConfiguredVms cluster)
            throws IOException {
        var disks =
                exchange(cluster)
                        .compareImages(
                                cluster.vm(request.vm()),
                                request.current(),
                                cluster.nodes(request.hosts()));
        return disks.stream().map(it -> OutdatedDisk.format(List.of(it))).toList();
    }

    /// Writes the next version of a definition, with the disk images that the running guest uses. The answer is that
    /// version, followed by the hosts that still lack it.
    List<String> follow(HelperRequest.Follow request, ConfiguredVms cluster) throws IOException {
        List<NodeName> others = cluster.nodes(request.hosts());
        Guest vm = cluster.vm(request.vm());
        Definition runningXml =
                guests.last(drivers.find(vm).domain())
                        .orElseThrow(
                                () -> new IOException("the guest has not been seen here lately"))
                        .xml();
        var written =
                exchange(cluster)
                        .follow(vm, request.current(), runningXml, request.devices(), others);
        return Stream.concat(
                        Stream.of(written.version().format()),
                        written.lacking().stream().map(NodeName::value))
                .toList();
    }

    private CopyExchange exchange(ConfiguredVms cluster) throws IOException {
        return new CopyExchange(
                cluster.host,
                cluster.hosts,
                hosts.apply(cluster.host),
                new LocalCopies(
                        definitions, cluster.storage.on(new LocalFiles(root, mounts)::locate)));
    }

    private static List<String> reports(
            CopyExchange exchange, Map<Guest, DefinitionVersion> versions) {
        var lines = new ArrayList<String>();
        for (var it : versions.entrySet())
            try {
                lines.add(exchange.report(it.getKey(), it.getValue()).format());
            } catch (IOException unreadable) {
                lines.add("* " + FileErrors.describe(unreadable));
            }
        return lines;
    }

    private static Map<Guest, DefinitionVersion> versions(
            Map<String, DefinitionVersion> byName, ConfiguredVms cluster) {
        var versions = new LinkedHashMap<Guest, DefinitionVersion>();
        byName.forEach(
                (name, version) -> cluster.find(name).ifPresent(it -> versions.put(it, version)));
        return versions;
    }
}
