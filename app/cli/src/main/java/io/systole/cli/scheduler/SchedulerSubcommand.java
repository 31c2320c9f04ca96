package io.systole.cli.scheduler;

import io.systole.cli.command.Command;
import java.util.List;

/// The base class of the subcommands of `systole scheduler`, with their common exit codes.
abstract class SchedulerSubcommand extends Command {
    static final List<String> EXIT_CODES =
            List.of(
                    "0:done",
                    "1:failed",
                    "11:with --plan: something would be stopped, demoted, moved or fenced",
                    "12:refused, and nothing was changed; the reason is shown",
                    "64:invalid usage",
                    "69:no cluster answers on this host, or something is not installed",
                    "75:timed out while still in progress",
                    "77:only root may do this");

    final SchedulerCommand parent;

    SchedulerSubcommand(SchedulerCommand parent) {
        this.parent = parent;
    }
}
