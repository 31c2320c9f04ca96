package io.systole.scheduler.facts.migrationhistory;

import static io.systole.clusters.PastOperation.op;
import static io.systole.clusters.SmallCluster.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.clusters.SmallCluster;
import io.systole.model.Policy;
import io.systole.scheduler.Stages;
import io.systole.scheduler.Steps;
import java.util.List;
import org.junit.jupiter.api.Test;

class FailedProbeTest {
    /// A stop that keeps failing would be repeated without end.
    @Test
    void aFailedStopThatIsToBeIgnoredIsNotRepeated() {
        String ignored =
                "<operations><op id='ignored' name='stop' interval='0' on-fail='ignore'/></operations>";
        var cluster =
                new SmallCluster("a", "b")
                        .resource(primitive("web", ignored))
                        .running("web", "a")
                        .history("b", "web", op("stop").rc(1));
        for (Policy policy : Policy.values())
            assertEquals(
                    List.of(), Steps.inRounds(Stages.schedule(cluster, policy)), policy.toString());
    }
}
