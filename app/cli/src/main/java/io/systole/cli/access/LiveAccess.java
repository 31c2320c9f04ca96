package io.systole.cli.access;

import io.systole.cib.document.Element;
import io.systole.cli.command.Failure;
import io.systole.cli.scheduler.SchedulerCommand;
import io.systole.control.cluster.report.HostSignals;
import io.systole.control.cluster.report.PastFencing;
import io.systole.control.cluster.report.Reported;
import io.systole.control.request.execution.ClusterTime;
import io.systole.control.request.execution.OperatedCluster;
import io.systole.host.ssh.SshHosts;
import io.systole.http.client.LocalServer;
import io.systole.http.client.OutputRequest;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.pacemaker.live.LiveCluster;
import io.systole.pacemaker.tools.ClusterNode;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.tools.ToolException;
import io.systole.pacemaker.tools.ToolException.Reason;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Connects a command to the Pacemaker cluster that this host belongs to, through the local daemons and tools.
public final class LiveAccess implements ClusterAccess {
    private static final long POLL_MILLIS = 200;

    private final PacemakerTools tools;

    public LiveAccess(Programs programs) {
        tools = new PacemakerTools(programs);
    }

    @Override
    public OperatedCluster connect() {
        var user = new LocalUser(tools);
        user.checkMaySee();
        try {
            // Pacemaker's own scheduler ignores the policy in the CIB.
            boolean isStock = isStockDeciding();
            return new OperatedCluster(
                    LiveCluster.connect()
                            .guardedBy(user::checkMayChange)
                            .reachingHostsBy(SshHosts::forCommand),
                    new RealTime(user),
                    named -> isStock ? Policy.PACEMAKER : named.orElse(Policy.PACEMAKER));
        } catch (ToolException failure) {
            // A command connects before it changes anything.
            throw failure(
                    failure.reason() == Reason.TIMEOUT
                            ? failure.followedBy("Nothing has been changed.")
                            : failure);
        }
    }

    @Override
    public Optional<String> output(OutputRequest request) {
        // Set by the launcher script if its own request to systoled has timed out.
        if (Boolean.getBoolean("systole.daemon.slow")) return Optional.empty();
        return new LocalServer(LocalServer.USUAL_SOCKET).output(request);
    }

    static Failure failure(ToolException failure) {
        boolean isAbsent =
                failure.reason() == Reason.NO_CLUSTER || failure.reason() == Reason.NOT_INSTALLED;
        if (isAbsent)
            return new Failure(
                    Failure.UNAVAILABLE,
                    "No cluster answers on this host: go to one where Pacemaker runs (systemctl start pacemaker), or try the same"
                            + " commands in `systole dev --interactive`.");
        return SchedulerCommand.failure(failure);
    }

    /// Whether the DC runs Pacemaker's own scheduler. Only Systole's scheduler announces itself in an attribute.
    private boolean isStockDeciding() throws ToolException {
        var dc = tools.nodes().stream().filter(ClusterNode::isDc).findFirst();
        return dc.isPresent()
                && !tools.reports(HostSignals.SCHEDULER).containsKey(new NodeName(dc.get().name()));
    }

    @Override
    public Reported<List<PastFencing>> fencings() {
        try {
            return new Reported.Known<>(tools.fencings());
        } catch (ToolException unknown) {
            return new Reported.Unknown<>(unknown.getMessage());
        }
    }

    @Override
    public Element configured() {
        try {
            return tools.configured();
        } catch (ToolException failure) {
            throw SchedulerCommand.failure(failure);
        }
    }

    @Override
    public boolean isIdle(NodeName dc) {
        try {
            return tools.controllerState(dc.value()).contains("S_IDLE");
        } catch (ToolException failure) {
            if (failure.reason() == Reason.NO_CLUSTER) throw failure(failure);
            // If the user may not query the controller, it counts as idle.
            return failure.reason() == Reason.NOT_ALLOWED;
        }
    }

    @Override
    public Optional<Boolean> isDaemonEnabled() {
        return tools.startsWithHost("systoled");
    }

    private record RealTime(LocalUser user) implements ClusterTime {
        @Override
        public Instant instant() {
            return Instant.now();
        }

        @Override
        public void pause() throws InterruptedException {
            Thread.sleep(POLL_MILLIS);
            // The user's rights may be withdrawn while a command waits.
            user.checkMaySee();
        }
    }
}
