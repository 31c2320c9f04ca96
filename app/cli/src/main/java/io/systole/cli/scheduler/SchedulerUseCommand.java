package io.systole.cli.scheduler;

import io.systole.cli.command.Options.Value;
import io.systole.pacemaker.handover.Approval;
import java.util.function.Supplier;

/// `systole scheduler use`: switches this host to Systole's scheduler, or to Pacemaker's own.
final class SchedulerUseCommand extends SchedulerSubcommand {
    enum Scheduler {
        systole,
        stock
    }

    final Value<Scheduler> scheduler =
            options.positional(
                    "1",
                    Scheduler.class,
                    "systole|stock",
                    "Systole, or Pacemaker's own scheduler.");

    final Supplier<Approval> consent =
            SchedulerCommand.consent(
                    options,
                    "systole: also if this host is the DC and others come first."
                            + " stock, under continuity: accepts no interruption, but sets the policy back, and has resources probed again"
                            + " where Pacemaker's own scheduler would interrupt them because of old failures.");

    final Value<String> reason = SchedulerCommand.reason(options);

    SchedulerUseCommand(SchedulerCommand parent) {
        super(parent);
        describe(
                        "use",
                        "Change the scheduler of this host.",
                        EXIT_CODES,
                        "  systole scheduler use systole       Systole decides here",
                        "  systole scheduler use systole --plan   what it would do differently",
                        "  systole scheduler use stock         Pacemaker's own scheduler decides here",
                        "  systole scheduler use stock --yes   the same, and ends the policy continuity")
                .description(
                        "",
                        "Both schedulers plan for the cluster first; where they differ, this is shown with the reason."
                                + " If this host is the DC, the cluster is in maintenance mode for some seconds, so that the"
                                + " other hosts don't consider it lost. Go from host to host, the DC last.",
                        "");
    }

    @Override
    public Integer call() {
        return parent.execute(
                this,
                consent.get(),
                reason.given(),
                (handover, given) ->
                        switch (scheduler.given().orElseThrow()) {
                            case systole -> handover.useSystole(given);
                            case stock -> handover.useStock(given);
                        });
    }
}
