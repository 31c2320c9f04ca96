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
import io.systole.control.diagnosis.ClusterStateDiagnostic;
import io.systole.control.diagnosis.Finding;
import io.systole.control.view.Snapshot;
import io.systole.simulator.audit.Audit;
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
                                " 0:no problem was found",
                                "11:there is a danger, or something would be interrupted needlessly",
                                "64:invalid usage",
                                "66:there is no such input",
                                "78:the CIB is invalid"),
                        "  cibadmin -Q | systole audit -     the cluster of this host",
                        "  systole audit cib.xml -o json     for programs")
                .description(
                        "",
                        "Checks fencing, quorum and maintenance mode first. Then simulates the drain, the failure and the return of each host, and reports the outages that could be"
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
        var audit = Audit.of(document.cib(), now, AuditWorkers.showingProgress());
        List<Finding> dangers =
                ClusterStateDiagnostic.of(Snapshot.ofSaved(document.cib(), now, audit.policy()));
        print(
                layout.render(
                        () -> AuditJson.data(audit, dangers),
                        () -> AuditText.render(audit, dangers, display.display())));
        return audit.findings().isEmpty() && dangers.isEmpty()
                ? CommandLine.ExitCode.OK
                : ExitCodes.OUTAGE;
    }
}
