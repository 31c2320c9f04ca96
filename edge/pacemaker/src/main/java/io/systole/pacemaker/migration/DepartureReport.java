package io.systole.pacemaker.migration;

import io.systole.cib.status.MigrationReport;
import io.systole.control.MigrationProgress;
import io.systole.control.Snapshot;
import io.systole.control.migration.Hypervisor;
import io.systole.control.migration.MigrationSupervisor;
import io.systole.model.NodeName;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.ToolException;
import java.util.Map;
import java.util.function.Consumer;

/// Supervises the VMs that leave this host, and publishes their progress. To be used by one thread.
///
/// The progress is a private node attribute, which lies in the memory of the hosts only and has nothing decided anew.
public final class DepartureReport {
    static final String ATTRIBUTE = "systole-migrations";

    private final PacemakerTools tools;
    private final MigrationSupervisor supervisor;
    private boolean isSomethingTold;

    public DepartureReport(
            NodeName thisHost, PacemakerTools tools, Hypervisor hypervisor, Consumer<String> log) {
        this.tools = tools;
        this.supervisor = new MigrationSupervisor(thisHost, hypervisor, this::publish, log);
    }

    /// To be called every second while the document is up to date.
    public void update(Snapshot now) {
        Map<String, MigrationProgress> progress = supervisor.update(now);
        if (!isSomethingTold && progress.isEmpty()) return;
        try {
            tools.setPrivateAttribute(ATTRIBUTE, ProgressText.write(progress));
            isSomethingTold = !progress.isEmpty();
        } catch (ToolException unheard) {
            // The next one will be heard, or there is no cluster that wants to hear it.
        }
    }

    private boolean publish(String reports) {
        try {
            tools.setAttribute(MigrationReport.ATTRIBUTE, reports);
            return true;
        } catch (ToolException unheard) {
            return false;
        }
    }
}
