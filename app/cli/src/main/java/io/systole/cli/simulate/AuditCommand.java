package io.systole.cli.simulate;

import io.systole.cib.Problem;
import io.systole.cib.check.DocumentChecks;
import io.systole.cli.command.Failure;
import io.systole.cli.command.Layout;
import io.systole.cli.command.Options;
import io.systole.cli.command.Options.Flag;
import io.systole.cli.command.Options.Value;
import io.systole.cli.files.Documents;
import io.systole.cli.render.AuditJson;
import io.systole.control.text.AuditText;
import io.systole.simulator.audit.Audit;
import java.time.Instant;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/// `systole audit`: what would hurt one day, from a document alone.
public final class AuditCommand implements Callable<Integer> {
    private static final int OUTAGE = 11;

    private final Options options = new Options();

    final Value<String> file =
            options.unnamed("1", String.class, "FILE", "The document; - for standard input.");

    final Layout.Choice layout = Layout.option(options);

    final Flag help = options.help();

    private final CommandSpec command = CommandSpec.wrapWithoutInspection(this);

    public AuditCommand() {
        options.addTo(command);
        command.name("audit")
                .usageMessage()
                .header("Tell what maintenance and failures would interrupt, and what avoids it.")
                .description(
                        "",
                        "On paper, each host is emptied and each host is lost, in turn: what would be interrupted, by which rule? Told"
                                + " is what need not be: resources on other hosts, those that can migrate live, those that would not"
                                + " come up again. Every command it advises has been tried on paper. Nothing is touched.",
                        "")
                .sortOptions(false)
                .footerHeading("%nExamples:%n")
                .footer(
                        "  cibadmin -Q | systole audit -     the cluster of this host",
                        "  systole audit cib.xml -o json     for programs")
                .exitCodeListHeading("%nExit codes:%n")
                .exitCodeList(
                        UsageMessageSpec.keyValuesMap(
                                " 0:nothing would be interrupted needlessly",
                                "11:something would",
                                "64:wrong usage",
                                "66:there is no such input",
                                "78:the document can't be used"));
    }

    /// As picocli knows it.
    public CommandSpec command() {
        return command;
    }

    @Override
    public Integer call() {
        CommandLine line = command.commandLine();
        var document = Documents.read(file.given().orElseThrow(), line.getErr());
        var errors =
                DocumentChecks.check(document.cib(), document.title()).stream()
                        .filter(Problem::isError)
                        .toList();
        if (!errors.isEmpty()) line.getErr().println(Documents.tell(errors));
        if (document.cib().status().nodes().isEmpty())
            throw new Failure(
                    Failure.CONFIGURATION,
                    "%s has no status, so it does not tell what runs where.%nTake the document of a running cluster: cibadmin -Q"
                            .formatted(document.title()));
        var audit = Audit.of(document.cib(), Instant.now(), AuditWorkers.showingProgress());
        line.getOut().print(layout.tell(() -> AuditJson.data(audit), () -> AuditText.tell(audit)));
        line.getOut().flush();
        return audit.findings().isEmpty() ? CommandLine.ExitCode.OK : OUTAGE;
    }
}
