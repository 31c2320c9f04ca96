package io.systole.cli.maintenance;

import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.ExitCodes;
import io.systole.control.text.output.ProgressText;
import picocli.CommandLine;

/// `systole maintenance status`: shows the progress of the current maintenance run.
final class MaintenanceStatusCommand extends ClusterCommand {
    MaintenanceStatusCommand(ClusterAccess access) {
        super(access);
        describe(
                "status",
                "Show the progress of the run.",
                ExitCodes.QUERY,
                "  systole maintenance status");
    }

    @Override
    public Integer call() {
        ProgressText.ofRun(connect()).forEach(out()::println);
        return CommandLine.ExitCode.OK;
    }
}
