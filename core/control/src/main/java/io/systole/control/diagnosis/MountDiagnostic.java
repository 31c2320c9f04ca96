package io.systole.control.diagnosis;

import io.systole.cib.config.ResourceDefinition.PrimitiveDefinition;
import io.systole.control.edit.DependencyGraph;
import io.systole.control.status.NextStep;
import io.systole.control.view.Snapshot;
import io.systole.model.NameList;
import io.systole.model.Policy;
import io.systole.scheduler.storage.StorageOutage;
import io.systole.simulator.remedy.Advisor;
import io.systole.simulator.remedy.RemedyFactory;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Finds storage that answers on no host, and network mounts that endanger all hosts although no VM needs them.
final class MountDiagnostic {
    private MountDiagnostic() {}

    /// Reports the outages under either policy, although only `continuity` waits for their end.
    static Stream<Finding> outages(Snapshot cluster, Advisor advisor) {
        Snapshot waiting =
                cluster.policy() == Policy.CONTINUITY
                        ? cluster
                        : new Snapshot(cluster.document(), cluster.now(), _ -> Policy.CONTINUITY);
        return waiting.observe().storageOutages().stream()
                .filter(it -> it.stage() != StorageOutage.Stage.ASKING)
                .map(it ->
                        cluster.policy() == Policy.CONTINUITY
                                ? Finding.danger(
                                        it.describe() + ".",
                                        "Bring back its server or network. What uses it is frozen, and then goes on by itself.",
                                        NextStep.NONE)
                                : Finding.danger(
                                        it.storage() + " does not answer on any host.",
                                        "Bring back its server or network. The policy pacemaker stops what uses it, and fences each host where that fails. The policy continuity waits instead.",
                                        NextStep.checked(() ->
                                                advisor.confirm(_ -> RemedyFactory.continuity()))));
    }

    static void examine(DiagnosisContext cluster, Consumer<Finding> found) {
        Snapshot snapshot = cluster.snapshot();
        var graph = new DependencyGraph(snapshot.cib());
        List<PrimitiveDefinition> unused =
                snapshot.cib()
                        .resources()
                        .all()
                        .flatMap(it ->
                                it instanceof PrimitiveDefinition primitive
                                        ? Stream.of(primitive)
                                        : Stream.empty())
                        .filter(it ->
                                graph.isCloned(it.id())
                                        && isNetworkMount(it, snapshot)
                                        && snapshot.observe().fencesAfterFailedStop(it.id())
                                        && !graph.isNeeded(it.id()))
                        .toList();
        if (unused.isEmpty()) return;
        found.accept(
                Finding.warning(
                        "A failed stop of %s, which no VM depends on, would fence each host."
                                .formatted(
                                        NameList.or(
                                                unused.stream()
                                                        .map(PrimitiveDefinition::id)
                                                        .toList())),
                        "While its server is away, it can't be unmounted on any host. With on-fail=block for its stop, the VMs keep running. If VMs do have disks there, order and colocate them with it instead.",
                        cluster.checked(remedies ->
                                unused.stream()
                                        .flatMap(it ->
                                                remedies.blockAfterFailedStop(
                                                        it.id(), stopId(it))))));
    }

    private static boolean isNetworkMount(PrimitiveDefinition it, Snapshot cluster) {
        return it.agent().type().equals("Filesystem")
                && cluster.hosts().stream()
                        .anyMatch(host ->
                                cluster.observe()
                                        .parameters(it.id() + ":0", host)
                                        .getOrDefault("fstype", "")
                                        .matches("nfs4?|cifs|smb.*|glusterfs|ceph"));
    }

    private static String stopId(PrimitiveDefinition mount) {
        return mount.operations().stream()
                .filter(it -> it.attribute("name", "").equals("stop"))
                .map(it -> it.attribute("id", ""))
                .findFirst()
                .orElse(mount.id() + "-stop");
    }
}
