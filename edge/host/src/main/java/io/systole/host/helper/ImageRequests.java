package io.systole.host.helper;

import io.systole.cib.status.OutdatedDisk;
import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.HostUse;
import io.systole.control.guest.definition.NewerImages;
import io.systole.control.guest.migration.Hypervisor.Guest;
import io.systole.host.driver.GuestDrivers;
import io.systole.host.files.FileErrors;
import io.systole.host.files.ImageFiles;
import io.systole.host.files.MountGuard;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.InvalidPathException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// The part of the root helper that looks for [NewerImages]. An instance serves one request.
record ImageRequests(GuestDrivers drivers, MountGuard mounts, ConfiguredVms cluster) {
    /// Returns a line for each VM, or its error after `* `. A VM without a definition has no newer image: it can't start here.
    List<String> findNewer(List<String> vms) {
        if (vms.isEmpty()) return List.of();
        var files = new ImageFiles(mounts);
        var definitions = new HashMap<String, Definition>();
        for (Guest vm : cluster.all())
            drivers.find(vm).definition().ifPresent(it -> definitions.put(vm.resource(), it));
        var lines = new ArrayList<String>();
        for (String vm : vms)
            try {
                Definition definition = definitions.get(vm);
                List<OutdatedDisk> disks =
                        definition == null
                                ? List.of()
                                : new NewerImages(files, inUse(definitions.values()))
                                        .of(definition);
                lines.add(vm + " " + OutdatedDisk.format(disks));
            } catch (IOException | UncheckedIOException | InvalidPathException failure) {
                lines.add("* %s: %s".formatted(vm, FileErrors.describe(failure)));
            }
        return List.copyOf(lines);
    }

    private static Set<String> inUse(Collection<Definition> definitions) {
        return definitions.stream()
                .flatMap(it -> it.uses().stream())
                .map(HostUse::source)
                .collect(Collectors.toSet());
    }
}
