package io.systole.cli.simulate;

import io.systole.cib.Problem;
import io.systole.cib.validation.CibValidator;
import io.systole.cli.command.Command;
import io.systole.cli.command.DisplayOptions;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Failure;
import io.systole.cli.command.Options.Value;
import io.systole.cli.command.OutputFormat;
import io.systole.cli.files.CibFiles;
import io.systole.cli.render.AuditJson;
import io.systole.cli.render.AuditText;
import io.systole.control.assessment.risk.Assessment;
import io.systole.control.assessment.risk.AuditReport;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.Policy;
import io.systole.scheduler.Scheduler;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine;

/// `systole audit`: simulates the drain, failure and return of each host in a CIB file, and reports avoidable outages with fixes.
public final class AuditCommand extends Command {
    final Value<String> file =
            options.positional(
                    /* arity= */ "1", String.class, "FILE", "The CIB; - for standard input.");

    final OutputFormat.Choice layout = OutputFormat.option(options);

    final DisplayOptions display = DisplayOptions.of(options);

    public AuditCommand() {
        describe(
                        "audit",
                        "Simulate the drain and failure of each host, and suggest fixes.",
                        List.of(
                                " 0:there are at most warnings and accepted risks",
                                "11:there is a danger or an avoidable outage, or nothing could be simulated",
                                "64:invalid usage",
                                "66:there is no such input",
                                "78:the CIB is invalid"),
                        "  cibadmin -Q | systole audit -     the cluster of this host",
                        "  systole audit cib.xml -o json     for programs")
                .description(
                        "",
                        "Reports the dangers and warnings of `doctor` that a CIB shows. Then simulates the drain, the failure and the return of each host, and reports the outages that could be"
                                + " avoided: of resources on other hosts, of those that can migrate live, and of those that would"
                                + " stay down or lose their primary. Every suggested fix has been simulated. Nothing is changed.",
                        "");
    }

    @Override
    public Integer call() {
        var document = CibFiles.read(file.given().orElseThrow(), err());
        var errors =
                CibValidator.validate(document.cib(), document.title()).stream()
                        .filter(Problem::isError)
                        .toList();
        if (!errors.isEmpty()) err().println(CibFiles.render(errors));
        if (document.cib().status().nodes().isEmpty())
            throw new Failure(
                    Failure.CONFIGURATION,
                    "%s has no status, so it does not show what runs where.%nUse the CIB of a running cluster: cibadmin -Q"
                            .formatted(document.title()));
        Instant now = Instant.now();
        Policy policy = Scheduler.policyOf(document.cib(), now).orElse(Policy.PACEMAKER);
        AuditReport report =
                Assessment.audit(
                        Snapshot.ofSaved(document.cib(), now, policy),
                        /* comparesPolicies= */ policy == Policy.PACEMAKER
                                || layout.isData()
                                || display.display().verbose(),
                        AuditWorkers.showingProgress());
        print(
                layout.render(
                        () -> AuditJson.data(report),
                        () -> AuditText.render(report, display.display())));
        return report.isPassed() ? CommandLine.ExitCode.OK : ExitCodes.OUTAGE;
    }
}
