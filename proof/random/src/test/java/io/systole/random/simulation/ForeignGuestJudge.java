package io.systole.random.simulation;

import io.systole.cib.document.Element;
import io.systole.cib.status.ForeignGuest;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.HostState;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.random.promise.Exemption;
import io.systole.random.promise.Promise;
import io.systole.simulated.AgentCall;
import io.systole.simulated.SimulatedCluster;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Runs the guests outside the cluster, reports them as `systoled` does, and judges what happens to their storage and their hosts.
final class ForeignGuestJudge {
    private final SimulatedCluster cluster;
    private final Health health;
    private final Consumer<String> broken;

    /// The file system of the guest on each host.
    private final Map<NodeName, String> guests = new LinkedHashMap<>();

    private boolean reports;

    /// Whether the quorum was lost under a `no-quorum-policy` that asks for stops.
    private boolean hasLostQuorum;

    ForeignGuestJudge(SimulatedCluster cluster, Health health, Consumer<String> broken) {
        this.cluster = cluster;
        this.health = health;
        this.broken = broken;
    }

    void start(NodeName host, String storage, boolean isReported) {
        reports = isReported;
        hasLostQuorum = false;
        if (!cluster.running().runs(storage, host)) return;
        guests.put(host, storage);
        health.tally.count(Promise.FOREIGN_GUEST_KEPT);
        update();
    }

    /// Judges the state of their hosts, and ends them.
    void endAll() {
        var now = new Snapshot(cluster.document(), cluster.now(), _ -> health.policy);
        for (NodeName host : guests.keySet()) {
            if (isReported(host)
                    && ClusterView.withoutAdvice(now).host(host) instanceof HostState.Empty)
                broken.accept(host + " is called empty beneath a guest");
            if (isReported(host)) cluster.withdraw(host, ForeignGuest.ATTRIBUTE);
        }
        guests.clear();
    }

    /// To be called whenever time has passed.
    void update() {
        noteQuorum();
        guests.keySet().removeIf(it -> !cluster.host(it).isUp());
        guests.forEach((host, storage) -> {
            if (!reports || !CibValues.isOnline(cluster.document(), host) || isReported(host))
                return;
            var guest = new ForeignGuest("stranger", Optional.of(List.of(top(storage))));
            cluster.report(host, ForeignGuest.ATTRIBUTE, ForeignGuest.format(List.of(guest)));
        });
    }

    private void noteQuorum() {
        hasLostQuorum |=
                cluster.document().attribute("have-quorum", "").equals("0")
                        && !CibValues.option(cluster.document(), "no-quorum-policy")
                                .orElse("stop")
                                .matches("ignore|freeze");
    }

    private boolean isReported(NodeName host) {
        return CibValues.transientAttribute(cluster.document(), host, ForeignGuest.ATTRIBUTE)
                .isPresent();
    }

    /// Returns the id by which constraints name the storage: that of its clone, if it has one.
    private String top(String storage) {
        return CibValues.entries(cluster.document(), "resources")
                .filter(it ->
                        it.is("clone")
                                && it.selfAndDescendants()
                                        .anyMatch(part -> part.attribute("id", "").equals(storage)))
                .map(Element::id)
                .findFirst()
                .orElse(storage);
    }

    void called(AgentCall call, NodeName host, Layout layout, boolean isShutdown) {
        String storage = call.resource();
        noteQuorum();
        if (!call.is(Task.STOP)
                || !storage.equals(guests.get(host))
                || isShutdown
                || health.leaving.contains(host)
                || hasLostQuorum) return;
        health.tally
                .broken(Promise.FOREIGN_GUEST_KEPT)
                .unless(
                        Exemption.OWN_FAILURE,
                        () ->
                                Stream.concat(
                                                layout.withNeeded(storage).stream(),
                                                ResourceSettings.primitives(
                                                        cluster.document(), top(storage))
                                                        .stream())
                                        .anyMatch(it ->
                                                health.everFailed.contains(it)
                                                        || health.everFaulty.contains(it)))
                .orElse(() ->
                        broken.accept(
                                "stop of %s beneath a foreign guest on %s"
                                        .formatted(storage, host)));
    }
}
