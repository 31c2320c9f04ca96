package io.systole.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.machine.Host;
import io.systole.hosts.operator.Operator;
import java.util.List;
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

    /// The other daemons end when it is gone, and are held back here so that they do so one at a time. If one child of `pacemakerd`
    /// 2.1.5 ends while it restarts another, it may take Corosync for gone, and never restart that child ("Not respawning").
    private static void killCibManager(Host host) {
        List<String> others = List.of("pacemaker-attrd", "pacemaker-fenced", "pacemaker-controld");
        host.run("kill -STOP $(pidof %s); sleep 0.3".formatted(String.join(" ", others)));
        signalAndAwaitSuccessor(host, "KILL", "pacemaker-based");
        others.forEach(daemon -> signalAndAwaitSuccessor(host, "CONT", daemon));
    }

    private static void signalAndAwaitSuccessor(Host host, String signal, String daemon) {
        host.run(
                "old=$(pidof -s %2$s); kill -%1$s $old; until [[ ! -d /proc/$old ]] && pidof %2$s; do sleep 0.1; done"
                        .formatted(signal, daemon));
    }
}
