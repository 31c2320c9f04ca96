package io.systole.control.cluster.view;

import io.systole.cib.Cib;
import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.CibValues;
import io.systole.model.NodeName;
import io.systole.simulator.Modification;
import io.systole.simulator.forecast.Surroundings;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/// The votes and the fence devices of a [Snapshot], for its forecasts.
final class ClusterSurroundings implements Surroundings {
    private final Snapshot origin;
    private final Runnable beforePlan;
    private @Nullable BiPredicate<String, NodeName> bans;

    ClusterSurroundings(Snapshot origin, Runnable beforePlan) {
        this.origin = origin;
        this.beforePlan = beforePlan;
    }

    @Override
    public List<Modification> reactionTo(Cib cib) {
        List<NodeName> members =
                origin.clusterNodes().stream()
                        .filter(it -> CibValues.isMember(cib.root(), it))
                        .toList();
        if (!cib.hasQuorum() || !origin.losesQuorumWith(members)) return List.of();
        var events = new ArrayList<Modification>(List.of(new Modification.Quorum("false")));
        if (origin.quorumLoss().takesHostsDown())
            members.forEach(it -> events.add(new Modification.NodeFail(it.value())));
        return events;
    }

    /// Only what is certain to fail counts: a device whose monitor has failed may still work.
    @Override
    public boolean canFence(Cib cib, NodeName host) {
        Element document = cib.root();
        if (origin.fencing(host).filter(it -> !it.worked()).isPresent()) return false;
        if (FenceDevices.hasImplicitWatchdog(document)) return true;
        List<NodeName> fencers =
                origin.clusterNodes().stream()
                        .filter(it -> CibValues.isOnline(document, it))
                        .toList();
        List<String> usable =
                FenceDevices.reaching(document, host).stream()
                        .filter(device -> fencers.stream().anyMatch(it -> !isBanned(device, it)))
                        .toList();
        List<List<String>> levels = FenceDevices.levels(document, host);
        return levels.isEmpty() ? !usable.isEmpty() : levels.stream().anyMatch(usable::containsAll);
    }

    private synchronized boolean isBanned(String device, NodeName host) {
        if (bans == null) bans = FenceDevices.bans(origin);
        return bans.test(device, host);
    }

    /// Two hosts keep the quorum after a loss only with `two_node` or a quorum device.
    @Override
    public boolean quorumOutlastsLoss() {
        return origin.clusterNodes().size() != 2
                || origin.votes().filter(it -> it.isTwoNode() || it.device() > 0).isPresent();
    }

    @Override
    public void beforePlan() {
        beforePlan.run();
    }
}
