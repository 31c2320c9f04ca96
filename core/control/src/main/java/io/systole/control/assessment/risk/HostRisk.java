package io.systole.control.assessment.risk;

import static io.systole.control.assessment.risk.Description.subject;

import io.systole.control.assessment.status.HostStatus;
import io.systole.control.assessment.status.MaintenanceAdvice;
import io.systole.control.assessment.status.NextStep;
import io.systole.control.cluster.view.HostState;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.MaintenanceRun;
import io.systole.control.cluster.workflow.RunOptions;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A host that is out of service: lost, missing, or in maintenance.
sealed interface HostRisk extends Risk {

    /// A lost host that can't be fenced. Its resources stay down until an operator acts.
    record Unfenced(NodeName host) implements HostRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return cluster.hostsIn(HostStatus.State.LOST).stream()
                    .filter(it -> isStuck(it, cluster))
                    .map(Unfenced::new);
        }

        static boolean isStuck(NodeName host, AssessedCluster cluster) {
            return cluster.snapshot().fencing(host).isPresent()
                    || (cluster.observed().isFencingEnabled()
                            && cluster.fencing().stream()
                                    .anyMatch(it ->
                                            it.host().equals(host) && it.devices().isEmpty()));
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            List<String> waiting = cluster.services(it -> it.hosts().contains(host));
            String what =
                    cluster.snapshot().fencing(host).isPresent()
                            ? host + " is lost, and its fencing has failed"
                            : host + " is lost, and no fence device can reach it";
            if (!waiting.isEmpty()) what += "; " + subject(waiting, "waits", "wait") + " for it";
            return new Description(what, HostState.Lost.confirmation(host));
        }
    }

    record Lost(List<NodeName> hosts) implements HostRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return Risk.ifAny(cluster.hostsIn(HostStatus.State.LOST), Lost::new);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    subject(hosts, "is", "are") + " lost",
                    HostState.Lost.afterLoss(cluster.snapshot(), hosts.getFirst()));
        }

        @Override
        public Stream<ClusterProblem> problems(AssessedCluster cluster) {
            return hosts.stream()
                    .flatMap(it ->
                            ClusterProblem.inDoubt(
                                    it.value(), HostState.Lost.describe(cluster.snapshot(), it)));
        }

        @Override
        public boolean isImplied(AssessedCluster cluster) {
            return cluster.lacksQuorum()
                    || cluster.isShutDown()
                    || hosts.stream().allMatch(it -> Unfenced.isStuck(it, cluster));
        }
    }

    record Missing(List<NodeName> hosts) implements HostRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return Risk.ifAny(cluster.missing(), Missing::new);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            boolean wasLost =
                    hosts.stream().allMatch(it -> cluster.snapshot().fencing(it).isPresent());
            String further =
                    cluster.losses().harms().stream()
                            .findFirst()
                            .map(it -> ". If %s were lost too, %s".formatted(it.host(), it.harm()))
                            .orElse("");
            return new Description(
                    subject(hosts, "is", "are")
                            + (wasLost ? " down" : " out of the cluster")
                            + further,
                    "Switch %s on, and start Pacemaker there.".formatted(NameList.and(hosts)));
        }

        @Override
        public boolean isImplied(AssessedCluster cluster) {
            return cluster.lacksQuorum() || cluster.isShutDown();
        }
    }

    record ShuttingDown(NodeName host, HostState.ShuttingDown state) implements HostRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return cluster.hostsIn(HostStatus.State.SHUTTING_DOWN).stream()
                    .map(it ->
                            new ShuttingDown(it, (HostState.ShuttingDown) cluster.view().host(it)));
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    state.describe(host), "Don't switch it off before it has left the cluster.");
        }
    }

    record Drained(List<NodeName> hosts) implements HostRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return cluster.isShutDown()
                    ? Stream.empty()
                    : Risk.ifAny(cluster.drained(), Drained::new);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            Snapshot snapshot = cluster.snapshot();
            List<NodeName> occupied =
                    cluster.hosts(host ->
                            hosts.contains(host.name())
                                    && host.drain()
                                            .filter(it -> !it.remaining().isEmpty())
                                            .isPresent());
            String what = state(cluster, occupied);
            List<String> byClock =
                    hosts.stream()
                            .flatMap(host ->
                                    snapshot
                                            .standbyRule(host)
                                            .map(it ->
                                                    "%s is on standby by %s."
                                                            .formatted(host, it.describe()))
                                            .stream())
                            .toList();
            if (!byClock.isEmpty()) return new Description(what, String.join(" ", byClock));
            // A maintenance run undrains its host itself.
            if (MaintenanceRun.current(cluster.document()).filter(hosts::contains).isPresent()) {
                Optional<String> next = MaintenanceAdvice.next(snapshot);
                if (next.isPresent() || RunOptions.of(cluster.document()).hasCommand())
                    return new Description(
                            what,
                            next.orElse("`systole maintenance status` shows the progress."),
                            NextStep.Known.MAINTENANCE_STATUS.with());
            }
            return new Description(
                    what,
                    occupied.isEmpty() ? "After the work:" : "To cancel the drain:",
                    NextStep.undrain(cluster.advisor(), hosts));
        }

        @Override
        public Description summarize(AssessedCluster cluster) {
            Description text = describe(cluster);
            return text.why().endsWith(":") ? text.brief() : text;
        }

        private String state(AssessedCluster cluster, List<NodeName> occupied) {
            List<NodeName> empty = hosts.stream().filter(it -> !occupied.contains(it)).toList();
            var parts = new ArrayList<String>();
            if (!occupied.isEmpty()) parts.add(subject(occupied, "is", "are") + " being drained");
            for (NodeName host : occupied)
                if (cluster.view().host(host) instanceof HostState.Blocked it
                        && it.nextTry().isEmpty()
                        && it.awaited().isEmpty())
                    parts.add("%s can't leave %s".formatted(it.names(), host));
            if (!empty.isEmpty()) parts.add(subject(empty, "is", "are") + " drained");
            // A host whose loss was not simulated may still be dispensable.
            if (cluster.losses().survived().isEmpty()
                    && hosts.containsAll(cluster.losses().untried()))
                parts.add(
                        "until %s back, the cluster can lose no other host"
                                .formatted(hosts.size() == 1 ? "it is" : "they are"));
            return String.join("; ", parts);
        }
    }

    /// A loss that the cluster would not survive while other hosts are out of service.
    record NoReserve(HostLoss loss) implements HostRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            if (cluster.hasAllHostsInService()) return Stream.empty();
            var accepted = AcceptedRisks.in(cluster.document());
            return cluster.losses().harms().stream()
                    .filter(it -> accepted.reason(it.kind(), it.subjects()).isEmpty())
                    .map(NoReserve::new);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            Description text = loss.describe(cluster);
            return cluster.drained().isEmpty()
                    ? text
                    : new Description(
                            text.what(),
                            text.why(),
                            new Drained(cluster.drained()).describe(cluster).next());
        }
    }
}
