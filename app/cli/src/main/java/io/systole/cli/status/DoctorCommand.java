package io.systole.cli.status;

import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.DisplayOptions;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.OutputFormat;
import io.systole.cli.render.DiagnosisText;
import io.systole.cli.simulate.AuditWorkers;
import io.systole.control.assessment.risk.Assessment;
import io.systole.control.assessment.risk.Finding;
import io.systole.control.assessment.risk.Finding.Severity;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.request.execution.OperatedCluster;
import java.util.List;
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
                        " 0:there are at most suggestions and accepted risks",
                        "10:there is a warning: VMs risk avoidable outages",
                        "11:there is a danger, so the cluster is not protected",
                        "64:invalid usage",
                        "69:no cluster answers on this host",
                        "77:not allowed"),
                "  systole doctor",
                "  systole doctor -o json     for the monitoring");
    }

    @Override
    public Integer call() throws InterruptedException {
        Assessment assessment = assess(connect(), access());
        List<Finding> findings = assessment.findings();
        print(
                layout.render(
                        () -> findings.stream().map(Finding::data).toList(),
                        () ->
                                DiagnosisText.render(
                                        assessment.protection(), findings, display.display())));
        // The findings are sorted, the worst first. OUTAGE (11) and LIVE (10) are named after their
        // meaning in other commands; here they only rank the severity.
        Severity worst = findings.isEmpty() ? Severity.ADVICE : findings.getFirst().severity();
        return switch (worst) {
            case DANGER -> ExitCodes.OUTAGE;
            case WARNING -> ExitCodes.LIVE;
            case ADVICE -> CommandLine.ExitCode.OK;
        };
    }

    static Assessment assess(OperatedCluster cluster, ClusterAccess access)
            throws InterruptedException {
        cluster.cluster().repeatPrechecks();
        ClusterView view = cluster.view();
        return Assessment.thorough(
                view,
                cluster.status(view),
                cluster.cluster(),
                AuditWorkers.showingProgress(),
                access.isDaemonEnabled());
    }
}
