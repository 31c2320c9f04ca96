package io.systole.cli.scheduler;

import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Options;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/// A command below `systole scheduler`.
abstract class SchedulerSubcommand implements Callable<Integer> {
    private static final List<String> EXIT_CODES =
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
    final Options options = new Options();
    final CommandSpec command = CommandSpec.wrapWithoutInspection(this);

    SchedulerSubcommand(SchedulerCommand parent) {
        this.parent = parent;
    }

    /// To be called once, after all options are declared.
    final UsageMessageSpec usage() {
        options.help();
        options.addTo(command);
        ExitCodes.describe(command, EXIT_CODES);
        return command.usageMessage();
    }
}
