package io.systole.control.workflow;

import io.systole.cib.document.Element;
import io.systole.control.edit.CibValues;
import io.systole.control.edit.Drain;
import io.systole.control.edit.MigrationRule;
import io.systole.control.report.MigrationProblem;
import io.systole.control.view.ClusterView;
import io.systole.control.view.Snapshot;
import io.systole.model.NodeName;
import io.systole.scheduler.hostfact.UnfitHosts;
import io.systole.scheduler.observe.PrimitiveState;
import io.systole.scheduler.outage.HeldResource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Records `--force` in a node attribute of the source host. The attribute lists the VMs that may migrate even to a target that
/// has reported a defect, such as a missing disk. It is removed when the requests to move these VMs have ended.
public final class ForcedMigrations {
    private ForcedMigrations() {}

    /// Returns the defects that keep these VMs off the targets. If `targets` is empty, all hosts that are not drained count.
    public static List<MigrationProblem> obstacles(
            Snapshot cluster, Collection<String> vms, List<NodeName> targets) {
        var problems = new ArrayList<MigrationProblem>();
        for (String vm : vms)
            cluster.observe()
                    .unfitTargets(vm)
                    .forEach((host, defects) -> {
                        if (targets.isEmpty()
                                ? !Drain.isOn(cluster.document(), host)
                                : targets.contains(host))
                            defects.forEach(it -> problems.add(MigrationProblem.of(host, it)));
                    });
        return problems;
    }

    /// Returns the defects of other hosts that may keep VMs on the drained `hosts`.
    ///
    /// @param stays the resources that the drain's plan holds where they run
    public static List<MigrationProblem> ofDrain(
            Snapshot draining, List<HeldResource> stays, List<NodeName> hosts) {
        var held =
                stays.stream()
                        .filter(it -> hosts.contains(it.node()))
                        .map(HeldResource::resource)
                        .toList();
        return obstacles(draining, held, /* targets= */ List.of());
    }

    /// Returns the CIB in which these problems are overridden.
    public static Element overriding(Snapshot cluster, List<MigrationProblem> problems) {
        return withForcedVms(
                cluster,
                problems.stream().map(MigrationProblem::resource).collect(Collectors.toSet()));
    }

    /// Returns the CIB in which each of these VMs is listed as forced on the host where it runs.
    public static Element withForcedVms(Snapshot cluster, Collection<String> vms) {
        Element document = cluster.document();
        for (PrimitiveState vm : cluster.observe().primitives())
            if (vms.contains(vm.id()))
                for (NodeName host : vm.nodes()) {
                    var all = new LinkedHashSet<>(forcedVms(document, host));
                    all.add(vm.id());
                    document = withForcedList(document, host, all);
                }
        return document;
    }

    /// Whether any host lists a forced VM.
    static boolean exist(Element document) {
        return CibValues.clusterNodes(document).keySet().stream()
                .anyMatch(it -> !forcedVms(document, it).isEmpty());
    }

    /// Returns the CIB without the attributes of requests that have ended. Empty if there are none, or if a change would
    /// disturb running operations now.
    static Optional<Element> due(ClusterView view) {
        return Optional.of(withoutEnded(view, view.document()))
                .filter(it -> it != view.document() && view.allowsChange());
    }

    /// Removes the attribute of each host on which no listed VM still has to leave.
    ///
    /// @param changed the view's CIB, from which a request may have been removed
    static Element withoutEnded(ClusterView view, Element changed) {
        Element document = changed;
        for (NodeName host : view.snapshot().clusterNodes()) {
            List<String> vms = forcedVms(changed, host);
            if (!vms.isEmpty()
                    && vms.stream().noneMatch(it -> isAskedToLeave(view, changed, it, host)))
                document =
                        CibValues.withoutAttributeAndEmptyBlock(document, host, UnfitHosts.FORCED);
        }
        return document;
    }

    /// Whether the VM still runs on the host, and a drain or a migration request wants it elsewhere.
    private static boolean isAskedToLeave(
            ClusterView view, Element document, String vm, NodeName host) {
        return view.parts(vm).stream().anyMatch(it -> it.nodes().contains(host))
                && (Drain.isOn(document, host)
                        || view.snapshot().clusterNodes().stream()
                                .anyMatch(it -> MigrationRule.isRequested(document, vm, it)));
    }

    private static List<String> forcedVms(Element document, NodeName host) {
        return CibValues.attribute(document, host, UnfitHosts.FORCED)
                .map(it -> List.of(it.split(",")))
                .orElse(List.of());
    }

    private static Element withForcedList(Element document, NodeName host, Collection<String> vms) {
        return CibValues.withAttribute(document, host, UnfitHosts.FORCED, String.join(",", vms));
    }
}
