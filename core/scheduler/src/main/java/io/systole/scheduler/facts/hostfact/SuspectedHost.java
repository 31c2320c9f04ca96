package io.systole.scheduler.facts.hostfact;

import io.systole.cib.status.CutOffNote;
import io.systole.cib.status.FailedCheck;
import io.systole.model.NodeName;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A host on which the service of a VM has failed with its migration. No further VM migrates there voluntarily.
///
/// @param isCutOff whether the service still answered on that host itself
public record SuspectedHost(NodeName host, String vm, boolean isCutOff) {
    /// A service that fails on another host, too, says nothing against the first.
    ///
    /// @param active where the VM runs
    public static List<SuspectedHost> of(
            Primitive vm, Optional<FailedCheck> failure, List<Node> active) {
        var found = new ArrayList<SuspectedHost>(0);
        for (NodeName host : CutOffNote.parse(vm.meta(CutOffNote.ATTRIBUTE)).hosts())
            found.add(new SuspectedHost(host, vm.id(), /* isCutOff= */ true));
        failure.filter(it ->
                        it.blamesHost()
                                && active.stream().anyMatch(node -> node.name().equals(it.host())))
                .ifPresent(it ->
                        found.add(new SuspectedHost(it.host(), vm.id(), /* isCutOff= */ false)));
        return found;
    }

    public static List<NodeName> hosts(List<SuspectedHost> all) {
        return all.stream().map(SuspectedHost::host).distinct().toList();
    }

    /// Whether the fault seems to lie in migration itself, and not in one target.
    public static boolean stopAll(List<SuspectedHost> all) {
        return hosts(all).size() > 1;
    }
}
