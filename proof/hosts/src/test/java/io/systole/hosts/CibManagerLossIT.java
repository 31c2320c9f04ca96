package io.systole.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.machine.Host;
import io.systole.hosts.operator.Operator;
import org.junit.jupiter.api.Test;

/// The daemon that holds the document dies, and the operator's copy finds its way back to it.
@RealHosts({})
class CibManagerLossIT {

    @Test
    void theCopyIsTheDocumentAgain() throws Exception {
        try (var cluster = ClusterSetup.of("xen1", "xen2").start()) {
            Host host = cluster.host("xen1");
            try (var operator = Operator.on(host)) {
                assertEquals("same", operator.ask("compare"));
                killCibManager(host);
                assertEquals("same", operator.ask("compare"));
                cluster.untilComplete();
                cluster.untilIdle();
                assertEquals("same", operator.ask("compare"));
            }
        }
    }

    /// The other daemons end when it is gone. Pacemaker 2.1.5 may then never start it again, if one of them ends at the same
    /// moment: so they stand still until it is back.
    private static void killCibManager(Host host) {
        String others = "'pacemaker-(attr|cont|fenc)'";
        host.run("pkill -STOP %s; sleep 0.3".formatted(others));
        host.kill("pacemaker-based");
        host.run("until pidof pacemaker-based; do sleep 0.1; done");
        host.run("pkill -CONT " + others);
    }
}
