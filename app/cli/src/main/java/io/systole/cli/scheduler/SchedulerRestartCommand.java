package io.systole.cli.scheduler;

import io.systole.pacemaker.handover.Approval;
import io.systole.pacemaker.handover.Handover;
import java.util.Optional;
import java.util.function.Supplier;

/// `systole scheduler restart`: starts the installed version of Systole in place of the running one.
final class SchedulerRestartCommand extends SchedulerSubcommand {
    /// The options `--plan` and `--yes`.
    final Supplier<Approval> consent = SchedulerCommand.consent(options, /* more= */ "");

    SchedulerRestartCommand(SchedulerCommand parent) {
        super(parent);
        describe(
                        "restart",
                        "Start the installed version of Systole in place of the running one.",
                        EXIT_CODES,
                        "  systole scheduler restart")
                .description(
                        "",
                        "An upgrade of the package does this by itself, unless the new version would stop or move something.",
                        "");
    }

    @Override
    public Integer call() {
        return parent.execute(this, consent.get(), /* why= */ Optional.empty(), Handover::restart);
    }
}
