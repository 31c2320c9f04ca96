package io.systole.cli.status;

import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.DisplayOptions;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.OutputFormat;
import io.systole.cli.render.DiagnosisText;
import io.systole.cli.simulate.AuditWorkers;
import io.systole.control.diagnosis.ClusterDiagnosis;
import io.systole.control.diagnosis.DiagnosisContext;
import io.systole.control.diagnosis.Finding;
import io.systole.control.diagnosis.Finding.Severity;
import io.systole.control.status.ClusterStatus;
import io.systole.control.status.HostFencing;
import io.systole.control.view.Snapshot;
import io.systole.simulator.audit.Audit;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;

/// `systole doctor`: diagnoses risks in a running cluster, and suggests fixes.
public final class DoctorCommand extends ClusterCommand {
    private final OutputFormat.Choice layout = OutputFormat.option(options);
    private final DisplayOptions display = DisplayOptions.of(options);

    public DoctorCommand(ClusterAccess access) {
        super(access);
        describe(
                "doctor",
                "Check the cluster for risks and suggest fixes.",
                List.of(
                        " 0:nothing is wrong; there may be advice",
                        "10:VMs risk avoidable outages",
                        "11:VMs stay down or are damaged if a host fails now",
                        "64:invalid usage",
                        "69:no cluster answers on this host",
                        "77:not allowed"),
                "  systole doctor",
                "  systole doctor -o json     for the monitoring");
    }

    @Override
    public Integer call() throws InterruptedException {
        var cluster = connect();
        cluster.cluster().repeatPrechecks();
        Snapshot snapshot = cluster.snapshot();
        ClusterStatus status = cluster.status();
        Optional<Audit> audit =
                ClusterDiagnosis.audit(snapshot, status, AuditWorkers.showingProgress());
        List<Finding> findings =
                ClusterDiagnosis.of(
                        new DiagnosisContext(
                                snapshot,
                                status,
                                HostFencing.of(cluster.cluster(), snapshot),
                                audit,
                                access().schedulers(),
                                access().isDaemonEnabled()));
        print(
                layout.render(
                        () -> findings.stream().map(Finding::data).toList(),
                        () -> DiagnosisText.render(status, findings, display.display())));
        // The findings are sorted, the worst first. OUTAGE (11) and LIVE (10) are named after their
        // meaning in other commands; here they only rank the severity.
        Severity worst = findings.isEmpty() ? Severity.ADVICE : findings.getFirst().severity();
        return switch (worst) {
            case DANGER -> ExitCodes.OUTAGE;
            case WARNING -> ExitCodes.LIVE;
            case ADVICE -> CommandLine.ExitCode.OK;
        };
    }
}
