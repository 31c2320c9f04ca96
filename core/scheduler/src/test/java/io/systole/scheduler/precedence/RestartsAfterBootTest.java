package io.systole.scheduler.precedence;

import static io.systole.clusters.SmallCluster.dummy;
import static org.junit.jupiter.api.Assertions.assertEquals;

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

    private List<String> rounds() {
        return Steps.inRounds(Stages.schedule(cluster, Policy.CONTINUITY));
    }
}
