package io.systole.host.helper;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.StateCopy;
import io.systole.control.guest.migration.Hypervisor.Guest;
import io.systole.host.driver.LocalDefinitions;
import io.systole.host.files.FileErrors;
import io.systole.host.state.LibvirtHook;
import io.systole.model.GuestCapability;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Installs libvirt's hook on this host while the cluster has a VM whose state Systole keeps, and removes it afterwards.
///
/// @param root the directory that holds `etc` and `run`
record HookDemand(LibvirtHook hook, LocalDefinitions definitions, Path root) {
    /// Installs or removes the hook. It is not removed while any definition can't be read, because that VM may need it.
    void update(ConfiguredVms cluster) throws IOException {
        boolean areAllReadable = true;
        for (Guest vm : cluster.all()) {
            if (!vm.kind().needs(GuestCapability.KEPT_STATE)) continue;
            Optional<Definition> definition = readable(vm);
            areAllReadable &= definition.isPresent();
            if (definition.flatMap(Definition::stateCopy).isPresent()) {
                hook.require();
                return;
            }
        }
        if (areAllReadable && hook.isInstalled() && !hasFormerVm()) hook.withdraw();
    }

    private Optional<Definition> readable(Guest vm) {
        try {
            return definitions.of(vm).flatMap(it -> it.check().definition());
        } catch (IOException | InvalidPathException unreadable) {
            return Optional.empty();
        }
    }

    /// Returns whether libvirt still runs or defines a domain that has left the cluster with its state copy.
    private boolean hasFormerVm() throws IOException {
        for (String name : List.of("run/libvirt/qemu", "etc/libvirt/qemu")) {
            if (!FileErrors.exists(root.resolve(name))) continue;
            try (var files = Files.newDirectoryStream(root.resolve(name), "*.xml")) {
                for (Path file : files) if (namesStateCopy(file)) return true;
            }
        }
        return false;
    }

    private static boolean namesStateCopy(Path file) throws IOException {
        try {
            return new String(Files.readAllBytes(file), UTF_8).contains(StateCopy.NAMESPACE);
        } catch (NoSuchFileException ended) {
            return false;
        }
    }
}
