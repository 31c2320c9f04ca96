package io.systole.control.guest.vm;

import io.systole.control.cluster.report.VmFinding.Kind;
import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.HostUse;
import io.systole.control.guest.definition.MigrationObstacle;
import io.systole.control.guest.migration.PrecheckResult.Found;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Predicate;

/// Finds the risks in the definition of any configured VM, including one that Systole did not add.
public record DefinitionRisks(String vm, Definition definition, StorageResources.OnHost storage) {
    /// Returns the migration and storage risks of a VM that runs on this host.
    ///
    /// @param needs tests whether the cluster starts a given storage resource before the VM
    public List<Found> ofRunning(Predicate<String> needs) {
        var found = new LinkedHashSet<Found>();

        for (MigrationObstacle it : definition.obstacles())
            found.add(new Found(vm, Kind.CANNOT_MIGRATE, it.describe()));
        for (String it : definition.unchecked()) found.add(new Found(vm, Kind.NOT_CHECKED, it));
        for (HostUse use : definition.uses()) {
            // A bridge is no storage, and `ofState` covers the other risks of state files.
            if (use.role() == HostUse.Role.BRIDGE || use.isState()) continue;
            if (use.role() == HostUse.Role.HOST_DISK)
                found.add(new Found(vm, Kind.LOCAL_DISK, "the " + use.source()));
            else if (!use.source().startsWith("/"))
                found.add(new Found(vm, Kind.NOT_CHECKED, "the volume " + use.source()));
            else if (use.isData()
                    && storage.locate(use.source()).exists()
                    && storage.isLocal(use.source()))
                found.add(new Found(vm, Kind.LOCAL_DISK, use.source()));
        }
        for (String it : storage.resources(definition))
            if (!needs.test(it)) found.add(new Found(vm, Kind.STORAGE_NOT_ORDERED, it));
        return List.copyOf(found);
    }

    /// Returns a finding if this host has TPM state or UEFI variables that a stop, or a start on another host, would lose.
    ///
    /// @param guest the XML of the guest if it runs on this host, otherwise the VM's definition
    public List<Found> ofState(Definition guest) {
        // The state files that exist on this host, and of which Systole keeps no state copy.
        List<HostUse> unsaved =
                guest.stateFiles().stream()
                        .filter(it ->
                                definition.stateCopy().filter(copy -> copy.includes(it)).isEmpty())
                        .filter(it -> storage.locate(it.source()).exists())
                        .toList();
        // The TPM state outlasts each stop only if both the guest and the definition make it
        // persistent.
        if (unsaved.stream().anyMatch(it -> it.role() == HostUse.Role.TPM_STATE)
                && !(guest.isTpmKept() && definition.isTpmKept()))
            return List.of(new Found(vm, Kind.TPM_VOLATILE, ""));
        List<HostUse> local =
                unsaved.stream().filter(it -> storage.isLocal(it, definition)).toList();
        return local.isEmpty()
                ? List.of()
                : List.of(new Found(vm, Kind.STATE_LOCAL, HostUse.describeState(local)));
    }
}
