package io.systole.control.request.change;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.DefinitionNotes;
import io.systole.control.cluster.edit.EditedDefinitions;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.facts.StorageNotes;
import io.systole.control.guest.vm.VmResources;
import io.systole.model.NameList;
import io.systole.model.Policy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// The request of `systole edit`, which adapts the resource of a VM to its new definition.
///
/// @param storage the resources that provide the VM's new disks
/// @param allStorage those that provide any of its files
/// @param needsRestart false if the definition only adopts what the running guest already has
/// @param remarks what happens to the files, as sentences
/// @param pendingEdits the devices in which the running guest differs from the new definition until it is restarted
public record EditVm(
        String vm,
        Definition definition,
        List<String> storage,
        List<String> allStorage,
        List<DefinitionNotes.PendingEdit> pendingEdits,
        boolean needsRestart,
        List<String> remarks)
        implements VmRequest {
    @Override
    public List<String> resources() {
        return List.of(vm);
    }

    @Override
    public Element in(Element document, Instant now) {
        return in(new Snapshot(document, now, named -> named.orElse(Policy.PACEMAKER)));
    }

    /// Returns the CIB with the edit recorded, the VM's size taken from the new definition, and its dependencies on the
    /// storage. If a restart is needed, the CIB also says so, and lists the pending edits.
    @Override
    public Element in(Snapshot cluster) {
        var writer = new VmResources(cluster);
        // The `--reason` of an earlier request does not apply to this edit.
        Element noted = ResourceSettings.withoutReason(cluster.document(), vm);
        if (needsRestart)
            noted =
                    DefinitionNotes.of(noted, vm)
                            .withPendingEdits(pendingEdits.stream())
                            .in(EditedDefinitions.withRestartNeeded(noted, vm, cluster.now()), vm);
        else noted = EditedDefinitions.withEditRecorded(noted, vm, cluster.now());
        // A running guest keeps its former disks, and its host keeps the note current.
        if (ActiveOnHost.hosts(noted, vm).isEmpty())
            noted = StorageNotes.limitedTo(noted, vm, allStorage);
        return writer.withStorage(writer.resized(noted, vm, definition), vm, storage);
    }

    @Override
    public List<String> notes(ChangePlan plan) {
        var notes = new ArrayList<>(remarks);
        if (!storage.isEmpty())
            notes.add("%s starts after %s, on the same host.".formatted(vm, NameList.and(storage)));
        return notes;
    }

    @Override
    public Element withReason(Element document, String reason) {
        return ResourceSettings.withReason(document, vm, reason);
    }

    @Override
    public Progress progress(ClusterView view) {
        return new Progress.Done(
                !needsRestart || ActiveOnHost.hosts(view.document(), vm).isEmpty()
                        ? "%s uses the new definition at its next start.".formatted(vm)
                        : "%1$s still runs with the former definition. To apply the new one: systole restart %1$s"
                                .formatted(vm));
    }

    @Override
    public String command() {
        return "systole edit " + vm;
    }
}
