package io.systole.cli.history;

import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.Options.Value;
import io.systole.control.cluster.edit.ConfigurationDifference;
import io.systole.control.past.history.ConfigurationHistory;
import io.systole.control.past.history.ConfigurationHistory.Change;
import java.util.List;
import picocli.CommandLine;

/// `systole config diff`: shows the differences between two versions of the cluster's configuration.
final class ConfigDiffCommand extends ClusterCommand {
    private final Value<String> number =
            options.positional(
                    "1",
                    String.class,
                    "N",
                    "The earlier configuration, as `systole config history` calls it.");
    private final Value<String> other =
            options.positional("0..1", String.class, "M", "The later one (default: the latest).");
    private final HistoryOptions source = new HistoryOptions(options);

    ConfigDiffCommand(ClusterAccess access) {
        super(access);
        describe(
                "diff",
                "Show the differences between two configurations.",
                ConfigHistoryCommand.EXIT_CODES,
                "  systole config diff 0.42",
                "  systole config diff 0.42 0.45");
    }

    @Override
    public Integer call() {
        ConfigurationHistory history =
                PastConfigurations.all(source, PastConfigurations.cluster(this));
        Change earlier = PastConfigurations.find(history, number.given().orElseThrow());
        Change later =
                other.given()
                        .map(name -> PastConfigurations.find(history, name))
                        .orElseGet(() -> history.changes().getLast());
        List<String> lines =
                ConfigurationDifference.between(
                        history.document(earlier), history.document(later), source.disclosure());
        print(
                source.format.render(
                        () -> lines,
                        () ->
                                lines.isEmpty()
                                        ? "They are the same.\n"
                                        : String.join("\n", lines) + "\n"));
        return CommandLine.ExitCode.OK;
    }
}
