package io.systole.cli.scheduler;

import io.systole.cli.command.Options;
import io.systole.cli.command.Options.Flag;
import io.systole.cli.command.Options.Value;
import io.systole.pacemaker.handover.Consent;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;

/// `systole scheduler use`: exchanges the scheduler of this host.
final class SchedulerUseCommand implements Callable<Integer> {
    enum Scheduler {
        systole,
        stock
    }

    private final SchedulerCommand parent;
    private final Options options = new Options();

    final Value<Scheduler> scheduler =
            options.unnamed(
                    "1",
                    Scheduler.class,
                    "systole|stock",
                    "Systole, or Pacemaker's own scheduler.");

    final Supplier<Consent> consent =
            SchedulerCommand.consent(
                    options,
                    "systole: also if this host is the DC and others come first."
                            + " stock, under continuity: accepts no interruption, but sets the policy back, and has resources looked at anew"
                            + " where Pacemaker's own scheduler would interrupt them because of old failures.");

    final Value<String> reason = SchedulerCommand.reason(options);

    final Flag help = options.help();

    private final CommandSpec command = CommandSpec.wrapWithoutInspection(this);

    SchedulerUseCommand(SchedulerCommand parent) {
        this.parent = parent;
        options.addTo(command);
        SchedulerCommand.describeExitCodes(command.usageMessage());
        command.usageMessage()
                .header("Exchange the scheduler of this host.")
                .description(
                        "",
                        "Both schedulers plan for the cluster first; where they differ, this is told with the reason."
                                + " If this host is the DC, the cluster is in maintenance mode for some seconds, so that the"
                                + " other hosts don't take it for lost. Go from host to host, the DC last.",
                        "")
                .footerHeading("%nExamples:%n")
                .footer(
                        "  systole scheduler use systole       Systole decides here",
                        "  systole scheduler use systole --plan   what it would do differently",
                        "  systole scheduler use stock         Pacemaker's own scheduler decides here",
                        "  systole scheduler use stock --yes   the same, and ends the policy continuity");
    }

    CommandSpec command() {
        return command;
    }

    @Override
    public Integer call() {
        return parent.answer(
                command.commandLine(),
                consent.get(),
                reason.given(),
                (handover, given) ->
                        switch (scheduler.given().orElseThrow()) {
                            case systole -> handover.useSystole(given);
                            case stock -> handover.useStock(given);
                        });
    }
}
