package io.systole.cli.scheduler;

import io.systole.cli.command.Options;
import io.systole.pacemaker.handover.Approval;
import java.util.Optional;

/// `systole scheduler finish`: completes a scheduler exchange that was interrupted.
final class SchedulerFinishCommand extends SchedulerSubcommand {
    private final Options.Flag plan =
            options.named("--plan").flag("Show what would happen, and change nothing.");

    SchedulerFinishCommand(SchedulerCommand parent) {
        super(parent);
        describe(
                        "finish",
                        "Finish an interrupted change of the scheduler.",
                        EXIT_CODES,
                        "  systole scheduler finish")
                .description(
                        "",
                        "Waits until the host has joined again, brings its transient attributes back, and ends the maintenance mode that the exchange has set.",
                        "");
    }

    /// Finishes the exchange, or with `--plan` only describes that. The parent prints the result and chooses the exit code.
    @Override
    public Integer call() {
        // Finishing needs no consent, so the operation ignores its second argument, the approval.
        // The command has no `--reason` either, so there is none to record in the CIB.
        return parent.execute(
                this,
                /* consent= */ plan.isGiven() ? Approval.PLAN_ONLY : Approval.IF_HARMLESS,
                /* why= */ Optional.empty(),
                (handover, _) -> plan.isGiven() ? handover.planFinish() : handover.finish());
    }
}
