package io.systole.scheduler.actions.remote;

import static io.systole.clusters.SmallCluster.LOST;
import static io.systole.clusters.SmallCluster.dummy;
import static io.systole.clusters.SmallCluster.meta;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.clusters.SmallCluster;
import io.systole.model.Policy;
import io.systole.scheduler.Stages;
import io.systole.scheduler.Steps;
import java.util.List;
import org.junit.jupiter.api.Test;

/// `web` may run only on `far`, a remote or guest node.
class RemoteNodeOrdersTest {
    private final SmallCluster cluster =
            new SmallCluster("xen1", "xen2")
                    .option("enable-startup-probes", "false")
                    .resource(dummy("web"))
                    .prefer("web", "xen1", "-INFINITY")
                    .prefer("web", "xen2", "-INFINITY");

    private static String connection(String... meta) {
        return "<primitive id='far' class='ocf' provider='pacemaker' type='remote'>"
                + meta("far", meta)
                + "</primitive>";
    }

    /// `far` is connected through xen2, and `web` runs there.
    private SmallCluster connected(String... meta) {
        return cluster.withFencing()
                .resource(connection(meta))
                .running("far", "xen2")
                .state("far", "remote_node='true' in_ccm='true'")
                .running("web", "far");
    }

    private List<String> steps() {
        return Steps.inRounds(Stages.schedule(cluster, Policy.PACEMAKER));
    }

    @Test
    void aResourceStartsOnARemoteNodeWhenTheNodeIsConnected() {
        cluster.resource(connection());
        assertEquals(List.of("far_start_0 on xen1", "web_start_0 on far"), steps());
    }

    @Test
    void aResourceStartsOnAGuestNodeWhenItsVmRuns() {
        cluster.resource(dummy("vm", "remote-node", "far"));
        assertEquals(
                List.of(
                        "vm_start_0 on xen1",
                        "far_start_0 on xen1",
                        "far_monitor_30000 on xen1 + web_start_0 on far"),
                steps());
    }

    @Test
    void resourcesStopBeforeTheConnectionEnds() {
        connected("target-role", "Stopped");
        assertEquals(List.of("web_stop_0 on far", "far_stop_0 on xen2"), steps());
    }

    @Test
    void resourcesKeepRunningWhileAnotherHostTakesOverTheConnection() {
        connected().state("xen2", LOST);
        assertEquals(List.of("far_start_0 on xen1 + stonith-xen2-reboot on xen2"), steps());
    }

    @Test
    void aRemoteNodeThatNoHostCanReachAnyMoreIsFenced() {
        connected().state("xen2", LOST).prefer("far", "xen1", "-INFINITY");
        assertEquals(List.of("stonith-far-reboot on far + stonith-xen2-reboot on xen2"), steps());
    }
}
