package io.systole.hosts.cluster;

import io.systole.hosts.machine.Host;
import java.util.List;

/// Kills Pacemaker's CIB manager on a host, so that `pacemakerd` restarts it and the daemons that end with it.
///
/// If one child of `pacemakerd` 2.1.5 ends while it restarts another, it may take Corosync for gone, and never restart that child
/// ("Not respawning"). So the other daemons are suspended, and then end one at a time.
public final class CibManagerKiller {
    private static final List<String> CLIENTS =
            List.of("pacemaker-attrd", "pacemaker-fenced", "pacemaker-controld");

    private CibManagerKiller() {}

    /// @return whether all daemons were restarted, which needs Pacemaker to be running and the host to stay on
    public static boolean kill(Host host) {
        host.attempt("kill -STOP $(pidof %s); sleep 0.3".formatted(String.join(" ", CLIENTS)));
        boolean areRestarted = signalAndAwaitRestart(host, "KILL", "pacemaker-based");
        for (String daemon : CLIENTS) areRestarted &= signalAndAwaitRestart(host, "CONT", daemon);
        return areRestarted;
    }

    private static boolean signalAndAwaitRestart(Host host, String signal, String daemon) {
        String script =
                """
                old=$(pidof -s %2$s) && kill -%1$s $old || exit
                until [[ ! -d /proc/$old ]] && pidof %2$s; do ((SECONDS < 60)) || exit; sleep 0.1; done
                """
                        .formatted(signal, daemon);
        return host.attempt(script).succeeded();
    }
}
