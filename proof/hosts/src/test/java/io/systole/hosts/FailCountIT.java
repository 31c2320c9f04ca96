package io.systole.hosts;

import static io.systole.hosts.cluster.ConfigurationPart.guest;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.hosts.cluster.Await;
import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.machine.Host;
import org.junit.jupiter.api.Test;

@RealHosts
class FailCountIT {

    private static final String FAIL_COUNT = "crm_failcount --query --quiet --resource vm1";

    @Test
    void aConfirmedFailureCountsOnceAndAFalseAlarmAfterItNotAtAll() throws Exception {
        try (Cluster cluster = ClusterSetup.of("xen1", "xen2").start()) {
            cluster.add(guest("vm1"));
            Host host = cluster.host(cluster.where("vm1"));

            cluster.eachTime("monitor", "vm1", "[[ -e /shared/stopped ]] || exit 1");
            cluster.nextTime("stop", "vm1", "touch /shared/stopped; \"$agent\" stop");
            Await.until("vm1 is recovered", () -> calls(host, "start 0") == 2);
            cluster.untilIdle();
            assertEquals("1", host.run(FAIL_COUNT));

            cluster.nextTime("monitor", "vm1", "exit 7");
            Await.until("the alarm is raised", () -> calls(host, "monitor 7") == 1);
            int answers = calls(host, "monitor 0");
            Await.until("the host has answered", () -> calls(host, "monitor 0") > answers);
            Await.until("the alarm no longer counts", () -> host.run(FAIL_COUNT).equals("1"));
            assertEquals(2, calls(host, "start 0"));
        }
    }

    private static int calls(Host host, String result) {
        return Integer.parseInt(
                host.run("grep -c 'vm1 %s' /shared/operations.log || true".formatted(result)));
    }
}
