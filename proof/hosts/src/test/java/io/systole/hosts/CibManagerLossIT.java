package io.systole.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.CibManagerKiller;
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
                assertTrue(CibManagerKiller.kill(host), "Pacemaker restarts its daemons");
                assertEquals("same", operator.ask("compare"));
                cluster.untilComplete();
                cluster.untilIdle();
                assertEquals("same", operator.ask("compare"));
            }
        }
    }
}
