package io.systole.hosts;

import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.ConfigurationPart.guest;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.machine.Command;
import io.systole.hosts.machine.Host;
import io.systole.hosts.operator.CommandLine;
import java.util.List;
import org.junit.jupiter.api.Test;

/// What is said about the quorum and about hosts that are gone, with a real Corosync and a real fencer.
@RealHosts
class VotesIT {
    private static void type(CommandLine systole, String command, int exitCode, String answer) {
        Command typed = systole.type(command);
        assertEquals(exitCode, typed.exitCode(), typed::output);
        assertTrue(typed.output().contains(answer), typed::output);
    }

    @Test
    void whoShutsDownOnlyWhatMayGoKeepsTheQuorum() throws Exception {
        try (var cluster = ClusterSetup.textbook("xen1", "xen2", "xen3").start()) {
            cluster.add(guest("vm1").withStopTimeout("180s"));
            Host xen1 = cluster.host("xen1");
            Host xen3 = cluster.host("xen3");
            var systole = CommandLine.on(xen1);
            var watch = cluster.watch();
            type(systole, "doctor", 0, "all VMs run, and the cluster can lose any one host");
            type(systole, "drain xen3", 0, "xen3 is empty. Shut it down");
            type(systole, "drain xen2", 13, "xen2 is empty, but must stay on for the quorum.");
            xen3.run("kill $(pidof pacemakerd); while pidof pacemakerd; do sleep 0.2; done");
            xen3.cutPower();
            until(
                    "its vote is gone",
                    () ->
                            xen1.attempt("corosync-quorumtool -s | grep 'Total votes: *2'")
                                            .exitCode()
                                    == 0);
            cluster.untilIdle();
            type(systole, "status", 0, "Without xen2 the cluster has 1 vote and needs 2");
            xen1.run("corosync-quorumtool -v 3");
            type(systole, "drain xen2", 0, "xen2 is empty. Shut it down");
            type(systole, "fence xen2 --off --yes", 0, "xen2 was fenced");
            type(systole, "status", 0, "down · was fenced");
            assertEquals(List.of(), watch.interruptions());
        }
    }
}
