package io.systole.scheduler.facts.status;

import static io.systole.clusters.PastOperation.op;
import static io.systole.clusters.SmallCluster.NOW;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.cib.status.IncompatibleHosts;
import io.systole.clusters.PastOperation;
import io.systole.clusters.SmallCluster;
import io.systole.model.Policy;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.Stages;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IncompatibilitiesTest {
    /// xen1 is drained, and xen2 has probed db so many seconds ago, or with -1 not yet.
    @ParameterizedTest
    @CsvSource({
        "features sse, 3, false",
        "'', 3, false",
        "'', -1, false",
        "features avx, 3, true",
        "features sse, 10, true",
        "'', 10, true"
    })
    void aMigrationWaitsUntilAHostThatHasJoinedIsCompared(
            String platform, int secondsAgo, boolean migrates) {
        var cluster =
                new SmallCluster("xen1", "xen2")
                        .resource(
                                "<primitive id='db' class='ocf' provider='heartbeat' type='VirtualDomain'>%s</primitive>"
                                        .formatted(
                                                SmallCluster.meta("db", "allow-migrate", "true")))
                        .history(
                                "xen1",
                                "db",
                                op("start").at(1).with("op-digest", PastOperation.NO_PARAMETERS))
                        .attribute("xen1", "standby", "on")
                        .transientAttribute("xen1", IncompatibleHosts.PLATFORM, "features avx");
        if (secondsAgo >= 0)
            cluster.history(
                    "xen2", "db", op("monitor").rc(7).at(NOW.getEpochSecond() - secondsAgo));
        if (!platform.isEmpty())
            cluster.transientAttribute("xen2", IncompatibleHosts.PLATFORM, platform);

        Schedule plan = Stages.schedule(cluster, Policy.CONTINUITY);

        assertEquals(migrates ? 1 : 0, plan.impact().live().size());
        assertEquals(List.of(), plan.impact().outages());
        if (!migrates)
            assertEquals(
                    Optional.of(
                            NOW.plus(IncompatibleHosts.COMPARISON)
                                    .minusSeconds(Math.max(0, secondsAgo))),
                    plan.recheckBy());
    }
}
