package io.systole.control.request.change;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.guest.vm.VmResources;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The request of `systole edit --sync`. It records in the CIB that VM definitions are copied to the hosts whose copies are
/// missing or different. The command itself copies the files, right after it has changed the CIB, so [#progress] has
/// nothing to wait for.
///
/// @param resources the VMs whose copies differ
/// @param storage   for each VM, the resources that provide the storage for the copy of its TPM state and UEFI variables
/// @param remarks   what happens to the files, as sentences
public record SyncDefinitions(
        List<String> resources, Map<String, List<String>> storage, List<String> remarks)
        implements VmRequest {
    /// Records the time of the request in a cluster option, so that the request appears in the cluster's history.
    @Override
    public Element in(Element document, Instant now) {
        return resources.isEmpty()
                ? document
                : CibValues.withOption(
                        document, "systole-synced", Long.toString(now.getEpochSecond()));
    }

    /// Also adds the missing constraints between the VMs and their `storage`.
    @Override
    public Element in(Snapshot cluster) {
        var writer = new VmResources(cluster);
        Element changed = in(cluster.document(), cluster.now());
        for (var it : storage.entrySet())
            changed = writer.withStorage(changed, it.getKey(), it.getValue());
        return changed;
    }

    @Override
    public List<String> notes(ChangePlan plan) {
        return remarks;
    }

    @Override
    public Element withReason(Element document, String reason) {
        return resources.isEmpty()
                ? document
                : CibValues.withOption(document, CibValues.REASON, reason);
    }

    @Override
    public Optional<String> objection(Element document) {
        return resources.isEmpty()
                ? Optional.of(("Nothing has changed. " + String.join(" ", remarks)).strip())
                : Optional.empty();
    }

    @Override
    public Progress progress(ClusterView view) {
        return new Progress.Done("The copies are equal on all hosts that answer.");
    }

    @Override
    public String command() {
        return "systole edit --sync " + String.join(" ", resources);
    }
}
