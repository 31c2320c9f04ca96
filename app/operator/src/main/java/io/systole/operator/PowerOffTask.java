package io.systole.operator;

import io.systole.cib.status.ClusterShutdown;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.report.TaskStatus;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.ShutdownSteps;
import io.systole.host.protocol.HelperRequest;
import io.systole.host.protocol.RootHelper;
import io.systole.model.NodeName;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.ToolException;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/// The task of `systoled` that powers its host off at the end of `systole shutdown --poweroff`. Each host decides for itself, so
/// neither the command nor the DC has to last.
final class PowerOffTask {
    private final NodeName host;
    private final PacemakerTools tools;
    private final RootHelper helper;
    private final TaskStatus status;
    private final Consumer<String> log;

    /// Whether the step before has found everything stopped. Two steps must agree, which lets the command report the end.
    private boolean wasDue;

    PowerOffTask(
            NodeName host,
            PacemakerTools tools,
            RootHelper helper,
            TaskStatus status,
            Consumer<String> log) {
        this.host = host;
        this.tools = tools;
        this.helper = helper;
        this.status = status;
        this.log = log;
    }

    void step(Snapshot cluster) {
        boolean wasDueBefore = wasDue;
        wasDue =
                ShutdownSteps.isPowerOffDue(cluster)
                        && !CibValues.isShuttingDown(cluster.document(), host);
        try {
            keepMark(cluster);
            if (wasDue && wasDueBefore) {
                helper.run(new HelperRequest.PowerOff());
                log.accept("This host powers off, for `systole shutdown --poweroff`.");
            }
            status.succeeded();
        } catch (IOException | ToolException failure) {
            status.failed(
                    "This host can't be powered off (%s).".formatted(failure.getMessage()),
                    "Run `systemctl poweroff` on it.");
        }
    }

    /// A host that has joined during the shutdown would otherwise start the VMs when the others have left.
    private void keepMark(Snapshot cluster) throws ToolException {
        Optional<String> mark =
                cluster.shutdown()
                        .filter(it -> it.isInForce() && it.powersOff())
                        .map(ClusterShutdown::mark);
        if (mark.isPresent()
                && !ClusterShutdown.marked(cluster.document(), mark.get()).contains(host))
            tools.setAttribute(mark.get(), "1");
    }
}
