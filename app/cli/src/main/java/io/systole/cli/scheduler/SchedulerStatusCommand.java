package io.systole.cli.scheduler;

import io.systole.cli.command.OutputFormat;
import io.systole.cli.render.SchedulerStatusText;
import io.systole.pacemaker.tools.ToolException;
import picocli.CommandLine;

/// `systole scheduler status`: shows the scheduler of each host, and the policy. It changes nothing.
final class SchedulerStatusCommand extends SchedulerSubcommand {
    final OutputFormat.Choice layout = OutputFormat.option(options);

    SchedulerStatusCommand(SchedulerCommand parent) {
        super(parent);
        describe(
                "status",
                "Show the scheduler of each host, and the policy.",
                EXIT_CODES,
                "  systole scheduler status",
                "  systole scheduler status -o json");
    }

    @Override
    public Integer call() {
        try {
            var status = parent.handover(this).status();
            print(
                    layout.render(
                            () -> SchedulerStatusText.data(status),
                            () -> SchedulerStatusText.text(status)));
            return CommandLine.ExitCode.OK;
        } catch (ToolException failure) {
            throw SchedulerCommand.failure(failure);
        }
    }
}
