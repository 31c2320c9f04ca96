package io.systole.cli.history;

import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Options;
import io.systole.cli.command.Options.Value;
import io.systole.cli.command.TimeArgument;
import io.systole.cli.render.ConfigurationTable;
import io.systole.control.past.history.ConfigurationHistory;
import java.time.ZoneId;
import java.util.List;
import picocli.CommandLine;

/// `systole config history`: lists the changes of the cluster's configuration, with times and users.
final class ConfigHistoryCommand extends ClusterCommand {
    static final List<String> EXIT_CODES =
            ExitCodes.with(
                    "66:there is no such configuration",
                    "69:no server answers, or there is no history on this host",
                    "77:not allowed: not in the group haclient, or the ACLs hide a part of the cluster");

    private static final String USUAL_TIME = "30d";

    private final Value<String> since =
            options.named("--since")
                    .text("TIME", "90m, 12h, 30d (the default) or a date, with or without a time.");
    private final Options.Flag all =
            options.named("--all")
                    .flag("Also what Systole notes for itself during drains and moves.");
    private final HistoryOptions source = new HistoryOptions(options);

    ConfigHistoryCommand(ClusterAccess access) {
        super(access);
        describe(
                "history",
                "List configuration changes, with times and users.",
                EXIT_CODES,
                "  systole config history --since 12h");
    }

    @Override
    public Integer call() {
        ZoneId zone = ZoneId.systemDefault();
        ConfigurationHistory history =
                PastConfigurations.since(
                        now -> TimeArgument.past(since.given().orElse(USUAL_TIME), now, zone),
                        source,
                        PastConfigurations.cluster(this));
        print(
                source.format.render(
                        history::changes,
                        () -> ConfigurationTable.of(history, zone, all.isGiven())));
        return CommandLine.ExitCode.OK;
    }
}
