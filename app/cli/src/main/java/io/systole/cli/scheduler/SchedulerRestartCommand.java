package io.systole.cli.scheduler;

import io.systole.cli.command.Options;
import io.systole.cli.command.Options.Flag;
import io.systole.pacemaker.handover.Consent;
import io.systole.pacemaker.handover.Handover;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;

/// `systole scheduler restart`: starts the installed version of Systole in place of the running one.
final class SchedulerRestartCommand implements Callable<Integer> {
    private final SchedulerCommand parent;
    private final Options options = new Options();

    final Supplier<Consent> consent = SchedulerCommand.consent(options, "");

    final Flag help = options.help();

    private final CommandSpec command = CommandSpec.wrapWithoutInspection(this);

    SchedulerRestartCommand(SchedulerCommand parent) {
        this.parent = parent;
        options.addTo(command);
        SchedulerCommand.describeExitCodes(command.usageMessage());
        command.usageMessage()
                .header("Start the installed version of Systole in place of the running one.")
                .description(
                        "",
                        "An upgrade of the package does this by itself, unless the new version would stop or move something.",
                        "")
                .footerHeading("%nExamples:%n")
                .footer("  systole scheduler restart");
    }

    CommandSpec command() {
        return command;
    }

    @Override
    public Integer call() {
        return parent.answer(
                command.commandLine(), consent.get(), Optional.empty(), Handover::restart);
    }
}
