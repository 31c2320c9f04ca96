package io.systole.control.assessment.risk;

import io.systole.control.assessment.status.CommandAdvice;
import io.systole.control.assessment.status.HostFencing;
import io.systole.control.assessment.status.HostStatus;
import io.systole.control.assessment.status.NextStep;
import io.systole.control.cluster.view.FenceDevices;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import java.util.List;
import java.util.stream.Stream;

/// Fencing that is off, does not work, or is not known to work.
sealed interface FencingRisk extends Risk {
    String CONSEQUENCE =
            "If a host is lost and can't be fenced, its VMs are not started elsewhere.";

    /// Returns the fencing of each host, unless the whole cluster has none.
    private static Stream<HostFencing> ofHosts(AssessedCluster cluster) {
        return cluster.observed().isFencingEnabled() && !cluster.lacksFenceDevice()
                ? cluster.fencing().stream()
                : Stream.empty();
    }

    record Disabled() implements FencingRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return Risk.when(cluster.isFencingDisabled(), new Disabled());
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            String option = FenceDevices.enablingOption(cluster.document());
            return new Description(
                    "fencing is disabled",
                    "When a host can't be reached, its VMs are started elsewhere although they may still run. Two copies of a VM destroy its disk. Configure a fence device for each host, and only then enable fencing.",
                    cluster.fencing().stream().allMatch(it -> it.trouble().isEmpty())
                            ? cluster.checked(it -> it.option(option, "true"))
                            : NextStep.NONE);
        }

        @Override
        public Description summarize(AssessedCluster cluster) {
            return new Description(
                    "there is no fencing, so a VM may run twice when a host can't be reached",
                    "Set up a fence device for each host, and stonith-enabled=true.");
        }
    }

    record NoDevice() implements FencingRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return Risk.when(
                    cluster.observed().isFencingEnabled() && cluster.lacksFenceDevice(),
                    new NoDevice());
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    "there is no fence device",
                    "The cluster starts and recovers nothing, because nothing can make sure that a lost host is off. Configure a fence device for each host.");
        }
    }

    record Unfenceable(List<NodeName> subjects, HostFencing.FencingTrouble trouble)
            implements FencingRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return among(ofHosts(cluster).filter(it -> mattersNow(it.host(), cluster)));
        }

        /// Finds the hosts whose fencing matters only when a host is back, as after work on its power supply.
        static Stream<Risk> findLater(AssessedCluster cluster) {
            return among(ofHosts(cluster).filter(it -> !mattersNow(it.host(), cluster)));
        }

        private static boolean mattersNow(NodeName host, AssessedCluster cluster) {
            List<NodeName> off = cluster.hostsIn(HostStatus.State.OFF);
            return !cluster.isShutDown()
                    && !off.contains(host)
                    && cluster.hosts().size() - off.size() > 1;
        }

        private static Stream<Risk> among(Stream<HostFencing> hosts) {
            return Risk.alike(
                            hosts.filter(it -> it.trouble().isPresent()),
                            it -> it.trouble().orElseThrow().reason())
                    .map(it ->
                            new Unfenceable(
                                    it.stream().map(HostFencing::host).toList(),
                                    it.getFirst().trouble().orElseThrow()));
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            String reason =
                    trouble.reason().replaceFirst(" it$", subjects.size() == 1 ? " it" : " them");
            return new Description(
                    NameList.and(subjects) + " can't be fenced: " + reason,
                    CONSEQUENCE + " " + trouble.remedy() + ".",
                    trouble.command());
        }

        @Override
        public Description summarize(AssessedCluster cluster) {
            return new Description(describe(cluster).what(), trouble.advice(), trouble.command());
        }
    }

    /// @param failedQuery as a sentence
    record Unknown(String failedQuery) implements FencingRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return ofHosts(cluster)
                    .flatMap(it -> it.unknown().stream())
                    .distinct()
                    .map(Unknown::new);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    failedQuery,
                    "It is not known whether fencing works. " + CONSEQUENCE,
                    NextStep.Known.FENCE_DEVICES.with());
        }
    }

    record Untested(List<NodeName> hosts) implements FencingRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return Risk.ifAny(
                    ofHosts(cluster)
                            .filter(it ->
                                    it.trouble().isEmpty()
                                            && it.proof().isEmpty()
                                            && it.unknown().isEmpty())
                            .map(HostFencing::host)
                            .toList(),
                    Untested::new);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            String test = new CommandAdvice(cluster::snapshot).toTestFencing(hosts.getFirst());
            return new Description(
                    "fencing of %s has not been tested since the cluster started"
                            .formatted(NameList.and(hosts)),
                    CONSEQUENCE + " " + test,
                    NextStep.Known.DRAIN_PLAN.with(hosts.getFirst()));
        }
    }
}
