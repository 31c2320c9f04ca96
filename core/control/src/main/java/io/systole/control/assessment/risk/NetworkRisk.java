package io.systole.control.assessment.risk;

import io.systole.cib.status.HostFact;
import io.systole.control.assessment.status.SuspicionText;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.PublishedFacts;
import io.systole.control.cluster.report.MigrationProblem;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A host on which VMs run, but are not reached by their clients.
sealed interface NetworkRisk extends Risk {
    /// The hosts in service that report the same about a network, or about a service that they no longer reach.
    ///
    /// @param cutOff the VMs that run there all the same
    record Lacking(
            List<NodeName> hosts, HostFact.Unfit example, List<String> vms, List<String> cutOff)
            implements NetworkRisk {
        private record Report(NodeName host, HostFact.Unfit fact, boolean runsThere) {}

        static Stream<Risk> find(AssessedCluster cluster, boolean isOfNetwork) {
            var reports = new ArrayList<Report>();
            for (NodeName host : cluster.online()) {
                // Under the policy `pacemaker` only the prechecks have them.
                var facts =
                        (cluster.snapshot().policy() == Policy.CONTINUITY
                                        ? PublishedFacts.suspicions(cluster.document(), host)
                                        : cluster
                                                .snapshot()
                                                .reports()
                                                .prechecks()
                                                .problems()
                                                .stream()
                                                .filter(it -> it.host().equals(host))
                                                .flatMap(it -> it.asFact().stream()))
                                .filter(it ->
                                        it.defect().isSuspicion()
                                                && it.defect().isOfNetwork() == isOfNetwork)
                                .toList();
                if (facts.isEmpty()) continue;
                List<String> there = cluster.observed().runningOn(host);
                boolean isDrained = Drain.isOn(cluster.document(), host);
                for (HostFact.Unfit it : facts)
                    if (!isDrained || there.contains(it.resource()))
                        reports.add(new Report(host, it, there.contains(it.resource())));
            }
            reports.sort(Comparator.comparing(it -> !it.runsThere));
            var occupied =
                    reports.stream()
                            .filter(Report::runsThere)
                            .map(Report::host)
                            .collect(Collectors.toSet());
            return Risk.alike(
                            reports.stream(),
                            it -> it.fact.defect() + it.fact.subject() + occupied.contains(it.host))
                    .map(all ->
                            new Lacking(
                                    all.stream().map(Report::host).distinct().toList(),
                                    all.getFirst().fact,
                                    all.stream().map(it -> it.fact.resource()).distinct().toList(),
                                    all.stream()
                                            .filter(Report::runsThere)
                                            .map(it -> it.fact.resource())
                                            .distinct()
                                            .toList()));
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    (cutOff.isEmpty()
                                    ? NameList.and(vms) + " would be cut off"
                                    : Description.subject(cutOff, "is", "are") + " cut off")
                            + " on "
                            + NameList.and(hosts)
                            + ": "
                            + example.describe("there").replaceFirst("\\bits\\b", "the"),
                    MigrationProblem.of(hosts.getFirst(), example).advice());
        }
    }

    record Suspected(SuspicionText text) implements NetworkRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return SuspicionText.of(cluster.snapshot()).stream().map(Suspected::new);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(text.what(), text.advice());
        }
    }
}
