package io.systole.control.assessment.risk;

import io.systole.cib.document.Element;
import io.systole.control.assessment.status.NextStep;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.load.ClusterLoad;
import io.systole.control.cluster.load.LoadLimits;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.scheduler.facts.hostfact.MemoryShortfall;
import io.systole.simulator.audit.AuditFinding;
import io.systole.simulator.remedy.Fix;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Hosts that are full, or that nothing keeps from being overfilled. [HostLoss] has what would not fit after a failure.
sealed interface CapacityRisk extends Risk {

    record Overfilled(NodeName host, long excess) implements CapacityRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            var memory = cluster.observed().memory();
            return memory.overfilled().entrySet().stream()
                    .filter(_ -> memory.counts())
                    .map(it -> new Overfilled(it.getKey(), it.getValue()));
        }

        @Override
        public List<NodeName> subjects() {
            return List.of(host);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    "the VMs on %s may use %d MB more than it has for guests"
                            .formatted(host, excess),
                    "If they do, guests are killed. " + MemoryShortfall.REMEDY);
        }
    }

    private static boolean ignoresMemory(AssessedCluster cluster) {
        return !cluster.observed().memory().counts()
                && !cluster.observed().countsCapacity()
                && !cluster.vms().isEmpty();
    }

    private static boolean knowsMemory(AssessedCluster cluster) {
        return !cluster.hosts(it -> it.memory().isPresent()).isEmpty();
    }

    record UtilizationIgnored() implements CapacityRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return Risk.when(
                    ignoresMemory(cluster)
                            && knowsMemory(cluster)
                            && cluster.losses().harms().stream()
                                    .noneMatch(HostLoss.Overfilled.class::isInstance),
                    new UtilizationIgnored());
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return withStrategy(
                    cluster,
                    "utilization is configured, but has no effect without placement-strategy",
                    "The scheduler may start more VMs on a host than fit there.");
        }
    }

    /// No capacities are declared, although the memory is not measured, or would not suffice after a failure.
    record Undeclared() implements CapacityRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            boolean wouldOverfill =
                    cluster.observed().memory().overfilled().isEmpty()
                            && cluster.auditFindings()
                                    .anyMatch(it -> it.effect() == AuditFinding.Effect.OVERFILL);
            return Risk.when(
                    wouldOverfill || (ignoresMemory(cluster) && !knowsMemory(cluster)),
                    new Undeclared());
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            if (cluster.observed().memory().counts())
                return new Description(
                        "after a host failure, VMs start even where they don't fit",
                        "With declared capacities, those of the lowest priority would stay down instead.",
                        NextStep.Known.CAPACITY_PLAN.with());
            return withStrategy(
                    cluster,
                    "the cluster does not know how much memory its hosts have",
                    "After a host failure it may start more VMs on another host than fit there. Under the policy continuity, systoled measures it. To declare it yourself, each VM needs a utilization, too; VirtualDomain sets hv_memory itself.");
        }
    }

    /// Divides the hosts in service by whether their measured load is full.
    private static Map<Boolean, List<NodeName>> byFullness(AssessedCluster cluster) {
        ClusterLoad loads =
                ClusterLoad.of(cluster.snapshot()).only(it -> !cluster.snapshot().isDrained(it));
        LoadLimits limits = LoadLimits.of(cluster.snapshot());
        return loads.hosts().keySet().stream()
                .collect(Collectors.groupingBy(it -> loads.isFull(it, limits)));
    }

    record AllFull() implements CapacityRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return Risk.when(byFullness(cluster).keySet().equals(Set.of(true)), new AllFull());
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    "all hosts are full, by their measured load",
                    "No migration can relieve one. Add a host, or stop VMs.");
        }
    }

    record Full(List<NodeName> hosts) implements CapacityRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            var hosts = byFullness(cluster);
            return Risk.when(hosts.size() == 2, new Full(hosts.getOrDefault(true, List.of())));
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    "full by measured load: " + NameList.and(hosts),
                    "The VMs there may lack CPU time or memory.",
                    NextStep.Known.BALANCE_PLAN.with());
        }
    }

    /// Describes a risk whose fix is a placement strategy. That is advised only if it interrupts nothing, and each host has all
    /// utilization attributes of the resources. If they have none yet, `hv_memory` is assumed, which `VirtualDomain` sets.
    static Description withStrategy(AssessedCluster cluster, String what, String why) {
        SortedSet<String> needs = utilization(CibValues.entries(cluster.document(), "resources"));
        if (needs.isEmpty()) needs.add("hv_memory");
        for (NodeName host : cluster.snapshot().hosts()) {
            var node =
                    CibValues.entries(cluster.document(), "nodes")
                            .filter(it -> host.isSame(it.attribute("uname", it.id())));
            if (!utilization(node).containsAll(needs))
                return new Description(
                        what,
                        "%s First give each host its capacity (the utilization %s), then set placement-strategy=balanced."
                                .formatted(why, String.join(", ", needs)));
        }
        Optional<Fix> fix =
                cluster.advisor()
                        .confirm(it -> it.option("placement-strategy", "balanced"))
                        .filter(it -> it.consequences().interruptions().isEmpty());
        String notYet =
                " Don't set it yet: the VMs would not fit the configured capacities, now or in a drain.";
        return new Description(what, fix.isPresent() ? why : why + notYet, NextStep.of(fix));
    }

    private static SortedSet<String> utilization(Stream<Element> owners) {
        return owners.flatMap(Element::selfAndDescendants)
                .filter(it -> it.is("utilization"))
                .flatMap(it -> it.children("nvpair"))
                .map(it -> it.attribute("name", ""))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
