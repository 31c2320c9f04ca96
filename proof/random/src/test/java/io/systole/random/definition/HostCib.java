package io.systole.random.definition;

import io.systole.cib.document.Element;
import io.systole.control.CibStore;
import io.systole.control.ClusterReply;
import io.systole.simulated.SimulatedCluster;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;

/// The CIB as the tasks of one simulated host see and change it.
final class HostCib implements CibStore {
    private final SimulatedCluster cluster;
    private final HostSteps steps;

    /// The host's own copy of the CIB, which is used until `detachedUntil`. See [#detach].
    private Element detached = Element.of("cib");

    private Instant detachedUntil = Instant.EPOCH;

    HostCib(SimulatedCluster cluster, HostSteps steps) {
        this.cluster = cluster;
        this.steps = steps;
    }

    /// Lets the host keep, for this time, a copy of the CIB that is cut off from the DC's. The copy accepts changes, which
    /// are lost afterwards.
    void detach(Duration duration) {
        detached = document();
        detachedUntil = cluster.now().plus(duration);
        // Records how long this fault lasts.
        steps.hinder(duration);
    }

    private boolean isDetached() {
        return cluster.now().isBefore(detachedUntil);
    }

    @Override
    public Element document() {
        return isDetached() ? detached : cluster.document();
    }

    @Override
    public void watch(Consumer<Element> listener) {
        cluster.watch(listener);
    }

    @Override
    public ClusterReply change(Element basis, Element changed) {
        return change(basis, changed, steps);
    }

    ClusterReply change(Element basis, Element changed, HostSteps caller) {
        try {
            return caller.take(
                    StepFault.Step.CHANGE_CIB,
                    () -> {
                        if (!isDetached()) return cluster.change(basis, changed);
                        detached = changed;
                        return ClusterReply.accepted();
                    });
        } catch (IOException failure) {
            return new ClusterReply.Refused(String.valueOf(failure.getMessage()));
        }
    }
}
