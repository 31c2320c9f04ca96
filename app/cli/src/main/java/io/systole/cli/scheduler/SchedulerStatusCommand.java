package io.systole.cli.scheduler;

import io.systole.cli.command.Layout;
import io.systole.cli.render.SchedulerStatusText;
import io.systole.pacemaker.tools.ToolException;
import picocli.CommandLine;

/// `systole scheduler status`: the schedulers of all hosts. Changes nothing.
final class SchedulerStatusCommand extends SchedulerSubcommand {

    final Layout.Choice layout = Layout.option(options);

    SchedulerStatusCommand(SchedulerCommand parent) {
        super(parent);
        usage().header("Show the scheduler of each host, and the policy.")
                .footer("  systole scheduler status", "  systole scheduler status -o json");
    }

    @Override
    public Integer call() {
        CommandLine asked = command.commandLine();
        try {
            var status = parent.handover(asked).status();
            asked.getOut()
                    .print(
                            layout.tell(
                                    () -> SchedulerStatusText.data(status),
                                    () -> SchedulerStatusText.text(status)));
            asked.getOut().flush();
            return CommandLine.ExitCode.OK;
        } catch (ToolException failure) {
            throw SchedulerCommand.failure(failure);
        }
    }
}
