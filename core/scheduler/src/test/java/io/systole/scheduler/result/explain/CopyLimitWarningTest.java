package io.systole.scheduler.result.explain;

import static io.systole.clusters.SmallCluster.cloneOf;
import static io.systole.clusters.SmallCluster.dummy;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.clusters.SmallCluster;
import io.systole.scheduler.Stages;
import java.util.List;
import org.junit.jupiter.api.Test;

class CopyLimitWarningTest {
    private static List<PlanLimitWarning> of(SmallCluster cluster) {
        var placed = Stages.place(cluster);
        return PlanLimitWarning.of(placed.inventory(), placed.assignment());
    }

    private static String name(int number) {
        return "r%02d".formatted(number);
    }

    @Test
    void nothingIsSaidWhereThePlanIsWhatWasAskedFor() {
        var cluster = new SmallCluster("n1", "n2");
        for (int i = 0; i < 16; i++) cluster.resource(dummy(name(i)));
        for (int i = 0; i < 16; i++)
            for (int k = 0; k < i; k++) cluster.together(name(i), name(k), "INFINITY");
        cluster.resource(cloneOf("many", dummy("one"), "clone-max", "2000"));
        assertEquals(List.of(), of(cluster));
    }

    @Test
    void aCloneThatAsksForMoreCopiesThanThereAreIsReported() {
        var cluster = new SmallCluster("n1", "n2");
        cluster.resource(cloneOf("many", dummy("one"), "clone-max", "2001"));
        assertEquals(List.of(new PlanLimitWarning.FewerCopies("many", 2001, 2000)), of(cluster));
    }

    @Test
    void aBundleThatAsksForMoreReplicasThanThereAreIsReported() {
        var cluster = new SmallCluster("n1", "n2");
        cluster.resource(
                "<bundle id='web'><podman image='httpd' replicas='101'/><network control-port='3121'/></bundle>");
        assertEquals(List.of(new PlanLimitWarning.FewerCopies("web", 101, 100)), of(cluster));
    }

    @Test
    void thatNotAllCouldBeHeardIsReported() {
        var cluster = new SmallCluster("n1", "n2");
        for (int i = 0; i < 16; i++) cluster.resource(dummy(name(i)));
        for (int i = 0; i < 16; i++)
            for (int k = 0; k < 16; k++)
                if (i != k) cluster.together(name(i), name(k), Integer.toString(100 + i * 16 + k));
        for (int i = 0; i < 16; i++)
            cluster.prefer(name(i), "n" + (1 + i % 2), Integer.toString(i));
        assertEquals(List.of(new PlanLimitWarning.PreferencesOmitted()), of(cluster));
    }
}
