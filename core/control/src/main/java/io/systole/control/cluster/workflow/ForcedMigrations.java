package io.systole.control.cluster.workflow;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.MigrationRule;
import io.systole.control.cluster.report.MigrationProblem;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.NodeName;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.facts.hostfact.UnfitHosts;
import io.systole.scheduler.placement.observe.PrimitiveState;
import io.systole.scheduler.result.outage.HeldResource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/// Records `--force` in a node attribute of the source host. The attribute lists the VMs that may migrate even to a target that
/// has reported a defect, such as a missing disk, or that lacks the memory. It is removed when the requests to move these VMs have ended.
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
    /// @param plan the plan for `draining`
    public static List<MigrationProblem> ofDrain(
            Snapshot draining, Schedule plan, List<NodeName> hosts) {
        var problems = new ArrayList<MigrationProblem>();
        plan.heldForMemory(hosts)
                .forEach(it -> problems.add(MigrationProblem.of(it.vms().getFirst(), it)));
        // Such a VM has a fit target, so `--force` must not open the unfit ones.
        var tooLarge = problems.stream().map(MigrationProblem::resource).toList();
        var held =
                plan.heldResources().stream()
                        .filter(it ->
                                hosts.contains(it.node()) && !tooLarge.contains(it.resource()))
                        .map(HeldResource::resource)
                        .toList();
        problems.addAll(obstacles(draining, held, /* targets= */ List.of()));
        return problems;
    }

    /// Returns the lack of memory that keeps these VMs, which move together, off the target.
    public static List<MigrationProblem> lackOfMemory(
            Schedule plan, List<String> vms, NodeName target) {
        return vms.stream()
                .flatMap(vm -> plan.lackOfMemory(vm, target).stream())
                .limit(1)
                .flatMap(it -> it.vms().stream().map(vm -> MigrationProblem.of(vm, it)))
                .toList();
    }

    /// Returns the CIB in which these problems are overridden.
    public static Element overriding(Snapshot cluster, List<MigrationProblem> problems) {
        var defective = new HashSet<String>();
        var tooLarge = new HashSet<String>();
        problems.forEach(it ->
                (it.kind() == MigrationProblem.Kind.MEMORY ? tooLarge : defective)
                        .add(it.resource()));
        // In a drain, a forced VM may take the memory that was meant for another.
        for (NodeName host : cluster.clusterNodes()) {
            List<String> there = cluster.observe().runningOn(host);
            if (Drain.isOn(cluster.document(), host)
                    && there.stream()
                            .anyMatch(it -> tooLarge.contains(it) || defective.contains(it)))
                tooLarge.addAll(there);
        }
        return listed(
                listed(cluster.document(), cluster, defective, ""),
                cluster,
                measured(cluster, tooLarge),
                UnfitHosts.ONLY_MEMORY);
    }

    /// Lets the drains in `changed` overfill other hosts if the cluster is overcommitted by choice: some host is overfilled, although
    /// none is missing or drained.
    public static Element keepingOvercommit(
            Snapshot before, Element changed, List<NodeName> drained) {
        boolean isByChoice =
                !before.observe().memory().overfilled().isEmpty()
                        && before.clusterNodes().stream()
                                .allMatch(it ->
                                        CibValues.isOnline(before.document(), it)
                                                && !Drain.isOn(before.document(), it));
        return isByChoice
                ? listed(
                        changed,
                        before,
                        measured(
                                before,
                                drained.stream()
                                        .flatMap(it -> before.observe().runningOn(it).stream())
                                        .toList()),
                        UnfitHosts.ONLY_MEMORY)
                : changed;
    }

    private static List<String> measured(Snapshot cluster, Collection<String> resources) {
        var memory = cluster.observe().memory();
        return resources.stream()
                .filter(it -> memory.counts() && memory.size(it).isPresent())
                .toList();
    }

    /// Returns the CIB in which each of these VMs is listed as forced on the host where it runs.
    public static Element withForcedVms(Snapshot cluster, Collection<String> vms) {
        return listed(cluster.document(), cluster, vms, "");
    }

    private static Element listed(
            Element basis, Snapshot cluster, Collection<String> vms, String suffix) {
        Element document = basis;
        for (PrimitiveState vm : cluster.observe().primitives())
            if (vms.contains(vm.id()))
                for (NodeName host : vm.nodes()) {
                    var all = new LinkedHashSet<>(forcedVms(document, host));
                    all.add(vm.id() + suffix);
                    document = withForcedList(document, host, all);
                }
        return document;
    }

    public static boolean isForced(Element document, NodeName source, String vm) {
        return forcedVms(document, source).contains(vm);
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
                    && vms.stream()
                            .noneMatch(it ->
                                    isAskedToLeave(
                                            view,
                                            changed,
                                            it.replace(UnfitHosts.ONLY_MEMORY, ""),
                                            host)))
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
