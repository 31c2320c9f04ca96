package io.systole.scheduler.order.precedence;

import static io.systole.clusters.PastOperation.op;
import static io.systole.clusters.SmallCluster.LOST;
import static io.systole.clusters.SmallCluster.dummy;
import static io.systole.clusters.SmallCluster.vm;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.clusters.SmallCluster;
import io.systole.model.Policy;
import io.systole.scheduler.Stages;
import io.systole.scheduler.Steps;
import java.util.List;
import org.junit.jupiter.api.Test;

/// `app` runs on xen1 and depends on `db`, which runs on xen2. xen2 is lost.
class StopsAfterFencingTest {
    private static final String FENCING = "stonith-xen2-reboot on xen2";
    private static final String STOP = "app_stop_0 on xen1";

    private static SmallCluster cluster(String app, String... hosts) {
        return new SmallCluster(hosts)
                .option("enable-startup-probes", "false")
                .withFencing()
                .resource(vm("db"))
                .resource(app)
                .constraint("<rsc_order id='db-app' first='db' then='app'/>")
                .running("db", "xen2")
                .running("app", "xen1")
                .state("xen2", LOST);
    }

    private static SmallCluster twoHosts() {
        return cluster(vm("app"), "xen1", "xen2");
    }

    private static SmallCluster threeHosts() {
        return cluster(vm("app"), "xen1", "xen2", "xen3");
    }

    /// Returns the rounds of the plan, without the stop of the fence device.
    private static List<String> steps(SmallCluster cluster) {
        return Steps.inRounds(Stages.schedule(cluster, Policy.CONTINUITY)).stream()
                .map(round -> round.replace("fence_stop_0 on xen1 + ", ""))
                .toList();
    }

    private static void assertStopsAtOnce(SmallCluster cluster) {
        assertEquals(STOP + " + " + FENCING, steps(cluster).getFirst());
    }

    @Test
    void ofTwoHostsTheDependantStopsOnlyWhenTheFencingHasWorked() {
        assertEquals(
                List.of(FENCING, STOP, "db_start_0 on xen1", "app_start_0 on xen1"),
                steps(twoHosts()));
    }

    @Test
    void soItDoesOnADrainedHostWhereNothingCanStart() {
        assertEquals(List.of(FENCING, STOP), steps(twoHosts().attribute("xen1", "standby", "on")));
    }

    @Test
    void theDependantsOfTheDependantWaitToo() {
        var cluster =
                twoHosts()
                        .resource(vm("web"))
                        .constraint("<rsc_order id='app-web' first='app' then='web'/>")
                        .running("web", "xen1");
        assertEquals(List.of(FENCING, "web_stop_0 on xen1", STOP), steps(cluster).subList(0, 3));
    }

    @Test
    void itWaitsIfAHostKeepsItsResourcesWithoutQuorum() {
        assertEquals(FENCING, steps(threeHosts().option("no-quorum-policy", "freeze")).getFirst());
    }

    @Test
    void itStopsDuringTheFencingIfTheLostHostStopsItsResourcesAnyway() {
        assertStopsAtOnce(threeHosts());
    }

    @Test
    void aRequestedStopDoesNotWait() {
        assertStopsAtOnce(cluster(vm("app", "target-role", "Stopped"), "xen1", "xen2"));
    }

    @Test
    void theStopOfAnotherDependencyThatHasFailedDoesNotWait() {
        assertStopsAtOnce(
                twoHosts()
                        .resource(dummy("disk"))
                        .constraint("<rsc_order id='disk-app' first='disk' then='app'/>")
                        .history("xen1", "disk", op("start").rc(1, 0)));
    }

    @Test
    void aShutdownOfItsHostDoesNotDelayTheStop() {
        assertStopsAtOnce(twoHosts().transientAttribute("xen1", "shutdown", "1"));
    }
}
