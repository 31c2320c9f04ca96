package io.systole.cli.status;

import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.Failure;
import io.systole.cli.command.OutputFormat;
import io.systole.cli.command.Terminal;
import io.systole.control.request.execution.OperatedCluster;
import io.systole.control.text.format.Display;
import io.systole.control.text.output.AnsiColors;
import io.systole.control.text.output.Query;
import io.systole.http.client.OutputRequest;
import java.util.Optional;
import picocli.CommandLine;

/// Prints the output of `status`, `why` and `why-not`. `systoled` computes it if it can; otherwise this process does.
final class QueryOutput {
    private QueryOutput() {}

    static int print(
            ClusterCommand command, Query query, OutputFormat.Choice layout, Display display) {
        OutputRequest request = request(query, layout, display);
        // systoled renders only text and JSON.
        Optional<String> fromDaemon =
                layout.given() == OutputFormat.yaml
                        ? Optional.empty()
                        : command.access().output(request);
        command.print(fromDaemon.orElseGet(() -> compute(command.connect(), request, layout)));

        return CommandLine.ExitCode.OK;
    }

    static OutputRequest request(Query query, OutputFormat.Choice layout, Display display) {
        return new OutputRequest(
                query,
                layout.given() == OutputFormat.json,
                display,
                Terminal.isInteractive() ? AnsiColors.ANSI : AnsiColors.NONE);
    }

    static String compute(
            OperatedCluster cluster, OutputRequest request, OutputFormat.Choice layout) {
        request.query()
                .unknownNameError(cluster.snapshot())
                .ifPresent(it -> {
                    throw new Failure(Failure.NO_INPUT, it);
                });
        return layout.given() == OutputFormat.yaml
                ? layout.render(() -> request.query().data(cluster))
                : request.answer(cluster);
    }
}
