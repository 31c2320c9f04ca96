package io.systole.cli.history;

import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.ExitCodes;
import picocli.CommandLine;

/// `systole config`: groups the subcommands that list, compare and roll back configuration changes.
public final class ConfigCommand extends ClusterCommand {
    public ConfigCommand(ClusterAccess access) {
        super(access);
        describe(
                "config",
                "Show configuration changes, or roll them back.",
                ExitCodes.QUERY,
                "  systole config history",
                "  systole config diff 0.42           what has changed since then",
                "  systole config rollback 0.42       shows it first");
        command()
                .addSubcommand("history", new ConfigHistoryCommand(access).command())
                .addSubcommand("diff", new ConfigDiffCommand(access).command())
                .addSubcommand("rollback", new ConfigRollbackCommand(access).command());
    }

    @Override
    public Integer call() {
        command().commandLine().usage(out());
        return CommandLine.ExitCode.OK;
    }
}
