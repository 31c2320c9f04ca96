package io.systole.cli.scheduler;

import io.systole.cli.command.Layout;
import io.systole.cli.command.Options;
import io.systole.cli.command.Options.Flag;
import io.systole.cli.render.SchedulerStatusText;
import io.systole.pacemaker.tools.ToolException;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/// `systole scheduler status`: the schedulers of all hosts. Changes nothing.
final class SchedulerStatusCommand implements Callable<Integer> {
    private final SchedulerCommand parent;
    private final Options options = new Options();

    final Layout.Choice layout = Layout.option(options);

    final Flag help = options.help();

    private final CommandSpec command = CommandSpec.wrapWithoutInspection(this);

    SchedulerStatusCommand(SchedulerCommand parent) {
        this.parent = parent;
        options.addTo(command);
        SchedulerCommand.describeExitCodes(command.usageMessage());
        command.usageMessage()
                .header("Tell which scheduler runs on each host, and by which policy it decides.")
                .footerHeading("%nExamples:%n")
                .footer("  systole scheduler status", "  systole scheduler status -o json");
    }

    CommandSpec command() {
        return command;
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
