package io.systole.random.simulation;

import io.systole.control.cluster.report.PastFencing;
import io.systole.model.NodeName;
import io.systole.random.promise.Promise;
import io.systole.simulated.SimulatedCluster;
import io.systole.simulated.SimulatedHost;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/// Judges each fencing by what has really happened: the host must have been down, lost its controller, or failed a stop.
final class FencingJudge {
    private final SimulatedCluster cluster;
    private final Health health;
    private final Consumer<String> broken;

    /// The hosts that have given such a cause since the cluster was last at rest.
    private final Set<NodeName> failed = new HashSet<>();

    private int judged;

    FencingJudge(SimulatedCluster cluster, Health health, Consumer<String> broken) {
        this.cluster = cluster;
        this.health = health;
        this.broken = broken;
    }

    void before(Event event) {
        if (event.kind() == Event.Kind.KILL_CONTROLLER) failed.add(event.host(0));
    }

    /// To be called before and after time passes.
    void update() {
        failed.addAll(health.unclean);
        List<PastFencing> fencings = cluster.fencings().orElse(List.of()).reversed();
        for (PastFencing it : fencings.subList(judged, fencings.size()))
            health.tally
                    .judge(Promise.FENCED_FOR_CAUSE, failed.contains(it.host()))
                    .orElse(() -> broken.accept(it.host() + " is fenced without a cause"));
        judged = fencings.size();
        for (SimulatedHost host : cluster.hosts()) if (!host.isUp()) failed.add(host.name());
    }

    void atRest() {
        failed.clear();
        update();
    }
}
