package io.systole.scheduler.order.precedence;

import static io.systole.clusters.PastOperation.op;
import static io.systole.clusters.SmallCluster.dummy;
import static io.systole.clusters.SmallCluster.vm;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.clusters.SmallCluster;
import io.systole.model.Policy;
import io.systole.scheduler.Stages;
import io.systole.scheduler.Steps;
import java.util.List;
import org.junit.jupiter.api.Test;

class RestartsAfterBootTest {
    /// web needs one of two databases. Only db1 runs, and db2 is about to start.
    private final SmallCluster cluster =
            new SmallCluster("node1")
                    .option("enable-startup-probes", "false")
                    .resource(dummy("db2"))
                    .resource(dummy("web"))
                    .constraint(
                            """
                            <rsc_order id='order' kind='Mandatory'>
                              <resource_set id='databases' require-all='false' sequential='false'>
                                <resource_ref id='db1'/><resource_ref id='db2'/>
                              </resource_set>
                              <resource_set id='users'><resource_ref id='web'/></resource_set>
                            </rsc_order>
                            """)
                    .running("db1", "node1")
                    .running("web", "node1");

    @Test
    void theLastMemberOfASetKeepsRunningWhileAnotherStarts() {
        cluster.resource(dummy("db1", "target-role", "Stopped"));

        assertEquals(List.of("db2_start_0 on node1"), rounds());
    }

    @Test
    void aMemberWithoutItsTicketDoesNotWaitForAnother() {
        cluster.resource(dummy("db1"))
                .constraint("<rsc_ticket id='site' rsc='db1' ticket='site' loss-policy='stop'/>");

        assertEquals(List.of("db1_stop_0 on node1 + db2_start_0 on node1"), rounds());
    }

    private static String migratable(String id) {
        return vm(id, "allow-migrate", "true");
    }

    /// app runs and depends on db. web depends on app.
    private static SmallCluster chain() {
        return new SmallCluster("node1", "node2", "node3")
                .state("node3", "in_ccm='false' crmd='offline' join='down' expected='down'")
                .resource(migratable("db"))
                .resource(migratable("app"))
                .resource(migratable("web"))
                .constraint("<rsc_order id='db-app' first='db' then='app'/>")
                .constraint("<rsc_order id='app-web' first='app' then='web'/>")
                .running("app", "node1")
                .history("node2", "app", op("stop"));
    }

    /// db has migrated to node3, which was then fenced. Its start waits for a probe.
    private static SmallCluster chainWithLostDatabase() {
        return chain().history(
                        "node1",
                        "db",
                        op("migrate_to")
                                .migrating("node1", "node3")
                                .recordedAs("migrate_to_0")
                                .call(5)
                                .at(100),
                        op("monitor").rc(7, 7).call(6).at(110));
    }

    private static SmallCluster withStopped(String vm, SmallCluster cluster) {
        return cluster.history("node1", vm, op("stop")).history("node2", vm, op("stop"));
    }

    private static boolean starts(String vm, SmallCluster cluster) {
        return rounds(cluster).stream().anyMatch(it -> it.contains(vm + "_start_0"));
    }

    @Test
    void nothingBootsThatWouldBeRestartedAfterTheProbe() {
        assertFalse(starts("web", withStopped("web", chainWithLostDatabase())));
    }

    @Test
    void thatHoldsBehindAnyNumberOfRunningDependants() {
        var longer =
                chainWithLostDatabase()
                        .running("web", "node1")
                        .history("node2", "web", op("stop"))
                        .resource(migratable("proxy"))
                        .constraint("<rsc_order id='web-proxy' first='web' then='proxy'/>");

        assertFalse(starts("proxy", withStopped("proxy", longer)));
    }

    @Test
    void anUnrelatedVmBootsDuringTheProbe() {
        assertTrue(
                starts(
                        "mail",
                        withStopped("mail", chainWithLostDatabase().resource(migratable("mail")))));
    }

    private List<String> rounds() {
        return rounds(cluster);
    }

    private static List<String> rounds(SmallCluster cluster) {
        return Steps.inRounds(Stages.schedule(cluster, Policy.CONTINUITY));
    }
}
