package io.systole.scheduler.actions.probe;

import static io.systole.clusters.PastOperation.op;
import static io.systole.clusters.SmallCluster.cloneOf;
import static io.systole.clusters.SmallCluster.dummy;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.clusters.SmallCluster;
import io.systole.model.Policy;
import io.systole.scheduler.Stages;
import io.systole.scheduler.Steps;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProbesTest {
    private final SmallCluster cluster = new SmallCluster("xen1", "xen2");

    private List<String> steps() {
        return Steps.inRounds(Stages.schedule(cluster, Policy.PACEMAKER));
    }

    @Test
    void aNewResourceIsProbedOnAllNodesBeforeItStarts() {
        cluster.resource(dummy("web"));
        assertEquals(
                List.of("web_monitor_0 on xen1 + web_monitor_0 on xen2", "web_start_0 on xen1"),
                steps());
    }

    @Test
    void aResourceIsNotProbedAgainWhereItsStateIsKnown() {
        cluster.resource(dummy("web")).history("xen1", "web", op("monitor").rc(7));
        assertEquals(List.of("web_monitor_0 on xen2", "web_start_0 on xen1"), steps());
    }

    @Test
    void ofAnonymousInstancesOnlyOneIsProbedOnEachNode() {
        cluster.resource(cloneOf("disks", dummy("disk"), "target-role", "Stopped"));
        assertEquals(List.of("disk:0_monitor_0 on xen1 + disk:0_monitor_0 on xen2"), steps());
    }

    @Test
    void aResourceIsNotProbedWhereItsDiscoveryIsForbidden() {
        cluster.resource(dummy("web"))
                .constraint(
                        "<rsc_location id='l' rsc='web' node='xen2' score='-INFINITY' resource-discovery='never'/>");
        assertEquals(List.of("web_monitor_0 on xen1", "web_start_0 on xen1"), steps());
    }

    @Test
    void probesCanBeDisabled() {
        cluster.resource(dummy("web")).option("enable-startup-probes", "false");
        assertEquals(List.of("web_start_0 on xen1"), steps());
    }
}
