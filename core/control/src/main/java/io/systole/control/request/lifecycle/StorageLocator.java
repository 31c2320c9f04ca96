package io.systole.control.request.lifecycle;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.DomainHosts.Call;
import io.systole.control.guest.definition.DomainHosts.Reply;
import io.systole.control.guest.definition.DomainHosts.Verb;
import io.systole.control.guest.definition.HostUse;
import io.systole.control.guest.definition.PathLocation;
import io.systole.control.guest.vm.StorageResources;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.simulator.remedy.UnsafeMigration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds out where disks and definitions are stored: on a resource of the cluster, on other shared storage, or locally on one
/// host. `systole add` and `systole edit` use it.
final class StorageLocator {
    private final TargetHosts hosts;
    private final Element document;
    private final StorageResources resources;
    private final Map<NodeName, Map<Call, Reply>> locations;

    /// @param sources all paths that will be queried; they are looked up on each online host at once
    StorageLocator(TargetHosts hosts, Stream<String> sources) {
        Snapshot cluster = hosts.cluster.snapshot();
        this.hosts = hosts;
        this.document = cluster.document();
        this.resources = new StorageResources(cluster, hosts.here);
        List<Call> calls =
                Stream.concat(sources, resources.directories())
                        .distinct()
                        .map(it -> new Call(Verb.LOCATE, it))
                        .toList();
        this.locations = hosts.read(hosts.online(), _ -> calls);
    }

    /// Returns the paths that the other methods query for a definition: each file or device, and its directory. A bridge
    /// has no path, nor has a `HOST_DISK`, which is a device of one host.
    static Stream<String> sources(List<HostUse> uses) {
        return uses.stream()
                .filter(it ->
                        it.role() != HostUse.Role.BRIDGE && it.role() != HostUse.Role.HOST_DISK)
                .map(HostUse::source)
                .flatMap(it ->
                        // Only an absolute path below a directory other than the root.
                        it.matches("/.+/.+")
                                ? Stream.of(it, StorageResources.directory(it))
                                : Stream.of(it));
    }

    /// Returns the storage as one host sees it, from the replies that the constructor has collected.
    StorageResources.OnHost on(NodeName host) {
        return resources.on(path ->
                PathLocation.of(TargetHosts.reply(locations, host, new Call(Verb.LOCATE, path))));
    }

    /// Returns the hosts that can use a path now, the preferred one first.
    ///
    /// @throws VmFailure if the resource that provides the path runs nowhere
    List<NodeName> hostsWithAccess(String path, NodeName preferred) {
        Optional<String> resource = on(preferred).resource(path);
        var withAccess = new ArrayList<>(hosts.answering());
        resource.ifPresent(it -> withAccess.retainAll(ActiveOnHost.hosts(document, it)));
        if (withAccess.isEmpty())
            throw new VmFailure(
                    VmFailure.Kind.BLOCKED,
                    "%s lies on %s, which runs nowhere. Start that first."
                            .formatted(path, resource.orElseThrow()));
        if (withAccess.remove(preferred)) withAccess.addFirst(preferred);
        return withAccess;
    }

    /// Returns the hosts on which a definition is read and written. For a file on shared storage, this is a single host.
    DefinitionCopies.FileHosts fileHosts(String file, NodeName preferred) {
        List<NodeName> withAccess = hostsWithAccess(file, preferred);
        boolean isShared = on(preferred).isShared(file);
        return new DefinitionCopies.FileHosts(
                isShared ? List.of(withAccess.getFirst()) : withAccess, isShared);
    }

    /// Returns the resources that provide the VM's files. Optional images count too, because QEMU keeps their storage busy.
    ///
    /// @param home the host from whose view the paths are resolved
    /// @throws VmFailure if another host could not use a required file, unless `isForced` is set
    List<String> resources(String vm, List<HostUse> uses, NodeName home, boolean isForced) {
        for (HostUse use : uses)
            if ((use.isRequiredFile() || use.role() == HostUse.Role.HOST_DISK) && !isForced)
                obstacle(use, home)
                        .ifPresent(it -> {
                            throw new VmFailure(
                                    VmFailure.Kind.BLOCKED,
                                    "%s could not run on every host: %s If the hosts that may run it do share it, add --force.\nNothing has been changed."
                                            .formatted(vm, it));
                        });
        return uses.stream()
                .filter(it -> it.role() != HostUse.Role.HOST_DISK)
                .flatMap(it -> on(home).resource(it.source()).stream())
                .distinct()
                .toList();
    }

    /// Returns why another host could not use this file or device, as sentences. If a resource provides the storage, only
    /// the hosts on which that resource runs must have the file.
    private Optional<String> obstacle(HostUse use, NodeName home) {
        String source = use.source();
        if (use.role() == HostUse.Role.HOST_DISK)
            return Optional.of(
                    "its %s is a device of %s, and another host would use a different disk. Move it to shared storage."
                            .formatted(source, home));
        var lacking = new ArrayList<>(hosts.online());
        on(home).resource(source)
                .ifPresent(it -> lacking.retainAll(ActiveOnHost.hosts(document, it)));
        lacking.removeIf(it -> on(it).locate(source).exists());
        // A file that even the home host lacks is reported as missing, not as local.
        if (use.isData() && on(home).isLocal(source) && !lacking.contains(home))
            return Optional.of(
                    "its %s %s is local to %s (%s). Move it to shared storage."
                            .formatted(
                                    use.role() == HostUse.Role.DISK ? "disk" : "shared directory",
                                    source,
                                    home,
                                    on(home).locate(source).type()));
        if (lacking.isEmpty()) return Optional.empty();
        return Optional.of(
                "%s is missing on %s. Make it available there, or %s."
                        .formatted(
                                source,
                                NameList.and(lacking),
                                use.isData()
                                        ? "move it to shared storage"
                                        : "remove it from the VM"));
    }

    /// Returns warnings about these disks, for risks that don't justify a refusal.
    ///
    /// @param options the VM's `migrate_options`
    List<String> warnings(
            String vm, Definition definition, List<HostUse> uses, NodeName home, String options) {
        var warnings = new LinkedHashSet<String>();
        for (HostUse use : uses) {
            if (use.role() != HostUse.Role.DISK) continue;
            PathLocation place = on(home).locate(use.source());
            if (use.source().startsWith("/dev/drbd") && on(home).resource(use.source()).isEmpty())
                warnings.add(
                        "Warning: no DRBD resource of the cluster was found for %s, so %s is not tied to its promoted role."
                                .formatted(use.source(), vm));
            // libvirt checks for shared storage only if the migration options don't switch that
            // off.
            boolean needsSharedStorage =
                    definition.canMigrate()
                            && definition.guestKind().refusesUnsharedDisks()
                            && !options.matches(".*--(unsafe|copy-storage).*");
            if (needsSharedStorage && place.exists() && !place.isSharedForLibvirt())
                warnings.add(
                        "Warning: libvirt does not take %s for shared storage, and may refuse to migrate %s as unsafe. With cache='none' on its disks, you may allow that: `%s`"
                                .formatted(place.type(), vm, UnsafeMigration.command(vm, options)));
        }
        return List.copyOf(warnings);
    }
}
