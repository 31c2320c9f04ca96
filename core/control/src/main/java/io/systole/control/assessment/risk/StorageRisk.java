package io.systole.control.assessment.risk;

import io.systole.cib.status.DrbdReport;
import io.systole.control.assessment.status.PlacedResource;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.DependencyGraph;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.guest.facts.DrbdFence;
import io.systole.model.NameList;
import io.systole.model.Policy;
import io.systole.model.Task;
import io.systole.scheduler.facts.storage.Replication;
import io.systole.scheduler.facts.storage.StorageOutage;
import io.systole.scheduler.facts.storage.StoragePaths;
import io.systole.simulator.remedy.RemedyFactory;
import java.util.List;
import java.util.stream.Stream;

/// Storage that does not answer, has only one current copy, or endangers all hosts although no VM needs it.
sealed interface StorageRisk extends Risk {

    record Away(StorageOutage outage) implements StorageRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return cluster.storageOutages().stream()
                    .filter(_ -> !cluster.isShutDown())
                    .map(Away::new);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            if (cluster.snapshot().policy() != Policy.CONTINUITY)
                return new Description(
                        outage.storage() + " does not answer on any host",
                        "Bring back its server or network. The policy pacemaker stops what uses it, and fences each host where that fails. The policy continuity waits instead.",
                        cluster.checked(_ -> RemedyFactory.continuity()));
            String users =
                    outage.users().isEmpty()
                            ? ""
                            : "What uses it (%s) is frozen, and then goes on by itself. "
                                    .formatted(NameList.and(outage.users()));
            return new Description(
                    outage.describe(),
                    "This is an emergency: bring back its server or network. %sDon't clean up."
                            .formatted(users));
        }
    }

    record Suspected(StorageOutage outage) implements StorageRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return cluster.observed().storageOutages().stream()
                    .filter(it -> it.stage() == StorageOutage.Stage.ASKING)
                    .map(Suspected::new);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(outage.describe(), "`systole status --watch` shows the answer.");
        }
    }

    record LastCopy(Replication copies) implements StorageRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return cluster.observed().replications().stream()
                    .filter(it -> it.isBehind() && it.current().size() == 1)
                    .map(LastCopy::new);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    copies.describe(),
                    "Keep %s on. %s".formatted(copies.current().getFirst(), copies.advice()));
        }
    }

    record BrokenReplication(Replication copies) implements StorageRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return cluster.observed().replications().stream()
                    .filter(Replication::isBroken)
                    .map(BrokenReplication::new);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            boolean isFenced =
                    !copies.reports().isEmpty()
                            ? copies.reports().values().stream()
                                            .noneMatch(it ->
                                                    it.fencing() == DrbdReport.Fencing.UNKNOWN)
                                    && copies.unfenced().isEmpty()
                            : CibValues.entries(cluster.document(), "constraints")
                                    .anyMatch(it ->
                                            it.id().startsWith(Replication.FENCE_CONSTRAINT)
                                                    && ResourceSettings.primitives(
                                                                    cluster.document(),
                                                                    it.attribute("rsc", ""))
                                                            .contains(copies.resource()));
            boolean mayBeOld =
                    !isFenced
                            && !DrbdFence.isSet(cluster.document(), copies.resource())
                            && copies.copies().values().stream().anyMatch(Replication.Copy::isOld);
            boolean isKnownUnfenced = copies.reports().isEmpty() || !copies.unfenced().isEmpty();
            String loss =
                    ". If %s is lost, %s %s"
                            .formatted(
                                    NameList.or(copies.current()),
                                    copies.vms().isEmpty()
                                            ? "what uses it"
                                            : NameList.and(copies.vms()),
                                    !mayBeOld
                                            ? "can't start"
                                            : isKnownUnfenced
                                                    ? "would start on old data"
                                                    : "may start on old data");
            return new Description(
                    copies.describe()
                            + (copies.hosts(Replication.Copy.CURRENT).size() > 1 ? "" : loss),
                    copies.advice()
                            + (mayBeOld && isKnownUnfenced
                                    ? " DRBD's fencing would prevent a start on old data: set it up."
                                    : ""));
        }
    }

    record UnfencedReplication(List<String> subjects) implements StorageRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return Risk.ifAny(
                    cluster.observed().replications().stream()
                            .filter(it -> !it.unfenced().isEmpty())
                            .map(Replication::resource)
                            .toList(),
                    UnfencedReplication::new);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            if (cluster.observed().replications().stream()
                    .flatMap(it -> it.reports().values().stream())
                    .anyMatch(it -> it.fencing() == DrbdReport.Fencing.BROKEN))
                return new Description(
                        "DRBD's fencing does not work for " + NameList.and(subjects),
                        "Under DRBD 9 `crm-fence-peer.sh` always fails, so a lost link freezes the guest. Name `crm-fence-peer.9.sh` and `crm-unfence-peer.9.sh` on each host, and run `drbdadm adjust all`.");
            return new Description(
                    "DRBD's fencing is not set up for " + NameList.and(subjects),
                    "If the replication link fails, a VM may start on old data, or both copies may change. Set `fencing resource-and-stonith` and a handler `fence-peer` on each host, as in \"Two hosts with DRBD\" in the manual, and run `drbdadm adjust all`.");
        }
    }

    record UnusedMount(List<String> subjects) implements StorageRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            var graph = new DependencyGraph(cluster.snapshot().cib());
            return Risk.ifAny(
                    cluster.resources().stream()
                            .map(PlacedResource::id)
                            .filter(it -> graph.isCloned(it) && isNetworkMount(it, cluster))
                            .filter(it ->
                                    cluster.observed().fencesAfterFailedStop(it)
                                            && !graph.isNeeded(it)
                                            && UntiedDisk.uses(cluster).stream()
                                                    .noneMatch(use ->
                                                            graph.overlap(it, use.storage())))
                            .toList(),
                    UnusedMount::new);
        }

        private static boolean isNetworkMount(String id, AssessedCluster cluster) {
            return cluster.snapshot().cib().resources().primitives(id).stream()
                            .anyMatch(it -> it.agent().type().equals("Filesystem"))
                    && cluster.parameters(id + ":0").anyMatch(StoragePaths::isNetworkMount);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    "a failed stop of %s, which no VM depends on, would fence each host"
                            .formatted(NameList.or(subjects)),
                    "While its server is away, it can't be unmounted on any host. With on-fail=block for its stop, the VMs keep running. If VMs do have disks there, order and colocate them with it instead.",
                    cluster.checked(all ->
                            subjects.stream()
                                    .flatMap(it ->
                                            all.blockAfterFailedStop(
                                                    it, cluster.operationId(it, Task.STOP)))));
        }
    }
}
