package io.systole.control.assessment.risk;

import io.systole.control.assessment.status.NextStep;
import io.systole.control.cluster.quorum.QuorumLoss;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.scheduler.result.explain.Outcome;
import io.systole.scheduler.result.explain.Reason;
import io.systole.simulator.remedy.Fix;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// A quorum that is lost, or an unsuitable reaction to its loss. If SBD has only a watchdog, a host without quorum resets,
/// whatever `no-quorum-policy` says.
sealed interface QuorumRisk extends Risk {

    private static String policyOf(AssessedCluster cluster) {
        return cluster.observed()
                .option("no-quorum-policy")
                .orElse("stop")
                .toLowerCase(Locale.ROOT);
    }

    private static boolean is(QuorumLoss reaction, AssessedCluster cluster) {
        return cluster.snapshot().quorumLoss() == reaction;
    }

    private static boolean isFencedPair(AssessedCluster cluster) {
        return cluster.snapshot().clusterNodes().size() == 2 && !cluster.isFencingDisabled();
    }

    private static NextStep freeze(AssessedCluster cluster) {
        return cluster.checked(it -> it.option("no-quorum-policy", "freeze"));
    }

    record Lost(List<NodeName> missing) implements QuorumRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            var missing = new ArrayList<>(cluster.snapshot().clusterNodes());
            missing.removeAll(cluster.online());
            return Risk.when(cluster.lacksQuorum() && !cluster.isShutDown(), new Lost(missing));
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            // The resources that the plan interrupts on the hosts that are still there.
            var stopping =
                    cluster.plan().outcomes().stream()
                            .filter(it -> it.disturbed() && !missing.containsAll(it.before()))
                            .map(Outcome::name)
                            .filter(it -> !cluster.snapshot().cib().resources().isFenceDevice(it))
                            .toList();
            Optional<Fix> fix = stopping.stream().findFirst().flatMap(cluster.advisor()::fix);
            return new Description(
                    "the cluster has no quorum"
                            + (missing.isEmpty() ? "" : " without " + NameList.and(missing)),
                    "It starts nothing"
                            + (stopping.isEmpty() ? "" : ", and stops " + NameList.and(stopping))
                            + ". Bring back the hosts that are missing."
                            + fix.map(it -> " To keep running what still runs: " + it.text() + ".")
                                    .orElse("")
                            + ifHostStaysOff(cluster),
                    NextStep.of(fix));
        }

        @Override
        public Description summarize(AssessedCluster cluster) {
            return new Description(
                    is(QuorumLoss.RESET, cluster)
                            ? "the cluster has no quorum, so SBD resets each host that has lost it"
                            : "the cluster has no quorum, so it starts nothing",
                    "Bring back the hosts that are missing." + ifHostStaysOff(cluster));
        }

        private String ifHostStaysOff(AssessedCluster cluster) {
            return new Reason.NoQuorum(missing, /* value= */ "")
                    .ifHostStaysOff(cluster.snapshot().clusterNodes().size())
                    .map(" "::concat)
                    .orElse("");
        }
    }

    record Ignored() implements QuorumRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return Risk.when(
                    is(QuorumLoss.IGNORE, cluster) && !isFencedPair(cluster), new Ignored());
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    "the cluster ignores the loss of its quorum",
                    "When the network splits, each part starts the VMs of the other.",
                    freeze(cluster));
        }
    }

    /// Between two hosts it is fencing that decides a split, and `ignore` is the older way to let the survivor go on.
    record IgnoredByTwo() implements QuorumRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return Risk.when(
                    is(QuorumLoss.IGNORE, cluster) && isFencedPair(cluster), new IgnoredByTwo());
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    "the cluster ignores the loss of its quorum",
                    "A host that boots while the network is split fences the other, and takes over its VMs. On two hosts, use freeze only with two_node or a quorum device in Corosync: otherwise nothing is recovered after the loss of a host."
                            + (cluster.quorumOutlastsLoss() ? "" : " Set up one of them first."),
                    cluster.quorumOutlastsLoss() ? freeze(cluster) : NextStep.NONE);
        }
    }

    record StopsVms(String policy) implements QuorumRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return Risk.when(
                    (is(QuorumLoss.STOP, cluster) || is(QuorumLoss.FENCE, cluster))
                            && cluster.snapshot().cib().hasQuorum()
                            && cluster.snapshot().clusterNodes().size() > 2,
                    new StopsVms(policyOf(cluster)));
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    "VMs are stopped when the cluster loses its quorum (no-quorum-policy=%s)"
                            .formatted(policy),
                    "With freeze, the VMs on the remaining hosts keep running.",
                    freeze(cluster));
        }
    }

    record Overruled(String policy) implements QuorumRisk {
        static Stream<Risk> find(AssessedCluster cluster, String policy) {
            return Risk.when(
                    is(QuorumLoss.RESET, cluster) && policyOf(cluster).equals(policy),
                    new Overruled(policy));
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    "no-quorum-policy=%s keeps no VM running, because SBD has no disk"
                            .formatted(policy),
                    "A host that loses the quorum resets with all its VMs.",
                    cluster.checked(it -> it.withoutOption("no-quorum-policy")));
        }
    }

    record WatchdogWithTwoNode() implements QuorumRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return cluster.snapshot().votes().stream()
                    .filter(it -> it.isTwoNode() && is(QuorumLoss.RESET, cluster))
                    .map(_ -> new WatchdogWithTwoNode());
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    "SBD has no disk, and Corosync has two_node",
                    "When one host is lost or shut down, the other resets with all its VMs. Add a quorum device or an SBD disk.");
        }
    }

    record DeviceUnknown() implements QuorumRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return Risk.when(
                    is(QuorumLoss.RESET, cluster)
                            && isFencedPair(cluster)
                            && cluster.snapshot().votes().isEmpty(),
                    new DeviceUnknown());
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    "the loss of a host is survived only with a quorum device, which the CIB does not show",
                    "SBD has no disk, so without that device the other host resets, too. To see the votes: corosync-quorumtool -s");
        }
    }
}
