package io.systole.scheduler.facts.status;

import static io.systole.clusters.SmallCluster.dummy;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.systole.clusters.SmallCluster;
import io.systole.model.Policy;
import io.systole.scheduler.Stages;
import org.junit.jupiter.api.Test;

class GuestsTest {
    /// Contradictory histories can say so. The search for a host that could be fenced must end.
    @Test
    void aGuestThatRunsInsideItselfCanNotBeFenced() {
        var situation =
                Stages.situation(
                        new SmallCluster("xen1", "xen2")
                                .option("stonith-enabled", "true")
                                .resource(
                                        "<bundle id='b'><podman image='i' replicas='3'/><network control-port='9999'/>"
                                                + dummy("a")
                                                + "</bundle>")
                                .state("b-1", "remote_node='true'")
                                .running("b-podman-1", "b-1"),
                        Policy.PACEMAKER);
        var guest = situation.inventory().node("b-1").orElseThrow();
        assertFalse(situation.canFence(guest));
    }
}
