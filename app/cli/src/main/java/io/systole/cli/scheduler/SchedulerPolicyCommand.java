package io.systole.cli.scheduler;

import io.systole.cli.command.Options.Value;
import io.systole.model.Policy;
import io.systole.pacemaker.handover.Approval;
import java.util.function.Supplier;

/// `systole scheduler policy`: sets the scheduling policy of the whole cluster.
final class SchedulerPolicyCommand extends SchedulerSubcommand {
    final Value<Policy> policy =
            options.positional(
                    "1",
                    Policy.class,
                    "continuity|pacemaker",
                    "continuity: nothing that runs is interrupted needlessly. pacemaker: the rules of Pacemaker's own"
                            + " scheduler.");

    final Supplier<Approval> consent =
            SchedulerCommand.consent(options, "continuity: also if a host is offline.");

    final Value<String> reason = SchedulerCommand.reason(options);

    SchedulerPolicyCommand(SchedulerCommand parent) {
        super(parent);
        describe(
                        "policy",
                        "Set the cluster's scheduling policy.",
                        EXIT_CODES,
                        "  systole scheduler policy continuity",
                        "  systole scheduler policy pacemaker --plan   what would happen by it")
                .description(
                        "",
                        "Plans with both policies first, and shows where they differ. Then sets the cluster option scheduling-policy. It takes effect at once, on all hosts.",
                        "");
    }

    @Override
    public Integer call() {
        return parent.execute(
                this,
                consent.get(),
                reason.given(),
                (handover, given) -> handover.usePolicy(policy.given().orElseThrow(), given));
    }
}
