package io.systole.control.cluster.workflow;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.CutOffNotes;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.view.ClusterView;
import io.systole.model.NodeName;
import java.util.Collection;
import java.util.Optional;

/// Ends a drain of Systole's own if it has cut off a VM that can go nowhere but back. Such a host has never counted as empty.
public final class DrainWithdrawal {
    private DrainWithdrawal() {}

    static Optional<Element> due(ClusterView view) {
        Element document = view.document();
        for (var it : CutOffNotes.origins(document).entrySet()) {
            NodeName origin = it.getValue();
            if (!Drain.isOn(document, origin)
                    || Drain.since(document, origin).isEmpty()
                    || view.isBeingRescued(it.getKey())) continue;
            Element ended =
                    LiveReturn.only(
                            view.snapshot(),
                            MaintenanceRun.current(document).equals(Optional.of(origin))
                                    ? MaintenanceRun.undrained(view.snapshot(), origin)
                                    : Drain.end(document, origin, view.now()));
            if (ActiveOnHost.on(view.snapshot().with(ended).atRest().document(), origin)
                    .contains(it.getKey())) return Optional.of(ended);
        }
        return Optional.empty();
    }

    /// Whether one of these VMs was cut off by its migration, and the cluster is not done with that.
    public static boolean isAnyRescueOpen(ClusterView view, Collection<String> vms) {
        return CutOffNotes.origins(view.document()).keySet().stream()
                .anyMatch(it ->
                        vms.contains(it) && (view.isBeingRescued(it) || due(view).isPresent()));
    }
}
