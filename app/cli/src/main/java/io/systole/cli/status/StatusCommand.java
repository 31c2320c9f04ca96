package io.systole.cli.status;

import io.systole.cib.document.Element;
import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.DisplayOptions;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Options.Flag;
import io.systole.cli.command.OutputFormat;
import io.systole.cli.command.Terminal;
import io.systole.cli.render.Screen;
import io.systole.control.request.execution.OperatedCluster;
import io.systole.control.text.output.Query;
import java.time.Duration;
import java.time.Instant;
import picocli.CommandLine;

/// `systole status`: shows whether the VMs are protected, and what runs where.
public final class StatusCommand extends ClusterCommand {
    /// How often `--watch` refreshes if the CIB is unchanged, because a migration's progress is not in the CIB.
    private static final Duration REFRESH = Duration.ofSeconds(5);

    private final Flag watch =
            options.named("-w", "--watch").flag("Keep running, and show each change.");
    private final OutputFormat.Choice layout = OutputFormat.option(options);

    public StatusCommand(ClusterAccess access) {
        super(access);
        describe(
                "status",
                "Show the cluster's health, and what runs where.",
                ExitCodes.QUERY,
                "  systole status",
                "  systole status --watch",
                "  systole status -o json     for scripts");
    }

    @Override
    public Integer call() {
        if (!watch.isGiven())
            return QueryOutput.print(this, new Query.Status(), layout, DisplayOptions.defaults());
        watch(connect());
        return CommandLine.ExitCode.OK;
    }

    /// Prints the status after each change, until the command is interrupted.
    private void watch(OperatedCluster cluster) {
        boolean isScreen = Terminal.isInteractive() && !layout.isData();
        var height = Terminal.presentHeight();
        var request = QueryOutput.request(new Query.Status(), layout, DisplayOptions.defaults());
        String shown = "";
        try {
            while (true) {
                Element document = cluster.document();
                Instant outdated = cluster.now().plus(REFRESH);
                String text = QueryOutput.compute(cluster, request, layout);
                if (!text.equals(shown))
                    print(isScreen ? Screen.filled(text, height.getAsInt()) : text + "\n");
                shown = text;
                while (cluster.document() == document && cluster.now().isBefore(outdated))
                    cluster.pause();
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }
}
