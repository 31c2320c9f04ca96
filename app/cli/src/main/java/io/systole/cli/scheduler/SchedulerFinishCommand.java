package io.systole.cli.scheduler;

import io.systole.cli.command.Options;
import io.systole.cli.command.Options.Flag;
import io.systole.pacemaker.handover.Consent;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;

/// `systole scheduler finish`: does what an interrupted exchange has left undone.
final class SchedulerFinishCommand implements Callable<Integer> {
    private final SchedulerCommand parent;
    private final Options options = new Options();

    final Flag help = options.help();

    private final CommandSpec command = CommandSpec.wrapWithoutInspection(this);

    SchedulerFinishCommand(SchedulerCommand parent) {
        this.parent = parent;
        options.addTo(command);
        SchedulerCommand.describeExitCodes(command.usageMessage());
        command.usageMessage()
                .header("Finish an exchange of the scheduler that was interrupted.")
                .description(
                        "",
                        "Waits until the host has joined again, brings its transient attributes back, and ends the maintenance mode that the exchange has set.",
                        "")
                .footerHeading("%nExamples:%n")
                .footer("  systole scheduler finish");
    }

    CommandSpec command() {
        return command;
    }

    @Override
    public Integer call() {
        return parent.answer(
                command.commandLine(),
                Consent.IF_HARMLESS,
                Optional.empty(),
                (handover, _) -> handover.finish());
    }
}
