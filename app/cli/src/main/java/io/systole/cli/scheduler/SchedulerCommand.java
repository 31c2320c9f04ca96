package io.systole.cli.scheduler;

import io.systole.cib.document.Element;
import io.systole.cli.command.Command;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Failure;
import io.systole.cli.command.Options;
import io.systole.cli.command.Options.Value;
import io.systole.control.cluster.edit.CibValues;
import io.systole.pacemaker.handover.Approval;
import io.systole.pacemaker.handover.Handover;
import io.systole.pacemaker.handover.HandoverForecaster;
import io.systole.pacemaker.handover.HandoverResult;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.tools.SchedulerSwitch;
import io.systole.pacemaker.tools.StockScheduler;
import io.systole.pacemaker.tools.ToolException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import picocli.CommandLine;

/// `systole scheduler`: groups the subcommands that show or change the scheduler and the policy of a running Pacemaker cluster,
/// and holds the code that they share.
///
/// Exit codes: 0 done; 1 failed; 11 `--plan` has found something that needs consent; 12 refused, nothing was changed; 64 wrong
/// usage; 69 no cluster answers, or something is not installed; 75 timed out while still in progress; 77 not allowed.
public final class SchedulerCommand extends Command {
    /// The operation that a subcommand performs on the [Handover].
    @FunctionalInterface
    interface HandoverOperation {
        HandoverResult fulfil(Handover handover, Approval consent) throws ToolException;
    }

    private final Programs programs;
    private final Function<Element, Optional<Element>> stock;
    private final Duration second;

    public SchedulerCommand() {
        this(
                Programs.ofThisHost(),
                new StockScheduler(Path.of("crm_simulate"))::decide,
                Duration.ofSeconds(1));
    }

    /// @param stock  returns the transition graph of Pacemaker's own scheduler for a CIB
    /// @param second the time unit for waits on the cluster: one second, or less in tests
    SchedulerCommand(
            Programs programs, Function<Element, Optional<Element>> stock, Duration second) {
        this.stock = stock;
        this.programs = programs;
        this.second = second;
        options.help();
        options.addTo(command());
        command()
                .name("scheduler")
                .addSubcommand("status", new SchedulerStatusCommand(this).command())
                .addSubcommand("use", new SchedulerUseCommand(this).command())
                .addSubcommand("policy", new SchedulerPolicyCommand(this).command())
                .addSubcommand("restart", new SchedulerRestartCommand(this).command())
                .addSubcommand("finish", new SchedulerFinishCommand(this).command())
                .usageMessage()
                .header("Show or change the cluster's scheduler and policy.")
                .footerHeading("%nExamples:%n")
                .footer(
                        "  systole scheduler status              which scheduler each host has",
                        "  systole scheduler use systole         on each host: Systole decides here",
                        "  systole scheduler policy continuity   once: no needless interruptions",
                        "  systole scheduler use stock --yes     on each host: the way back");
    }

    @Override
    public Integer call() {
        command().commandLine().usage(out());
        return CommandLine.ExitCode.OK;
    }

    static Value<String> reason(Options options) {
        return options.named("--reason")
                .text("TEXT", "The reason, shown by `systole config history`.");
    }

    /// Declares `--plan` and `--yes`.
    ///
    /// @param more further help text for `--yes`
    static Supplier<Approval> consent(Options options, String more) {
        var plan =
                options.named("--plan")
                        .flag("Show what would happen to the resources, and change nothing.");
        var yes =
                options.named("--yes")
                        .flag(
                                ("Also if something is stopped, demoted, moved or fenced because of it. "
                                                + more)
                                        .strip());
        return () ->
                plan.isGiven()
                        ? Approval.PLAN_ONLY
                        : yes.isGiven() ? Approval.GIVEN : Approval.IF_HARMLESS;
    }

    /// Performs the operation, prints its result, and returns the exit code.
    int execute(
            Command subcommand,
            Approval consent,
            Optional<String> why,
            HandoverOperation operation) {
        Handover handover = handover(subcommand);
        try {
            return switch (operation.fulfil(handover, consent)) {
                case HandoverResult.Done(var text) -> {
                    if (consent != Approval.PLAN_ONLY)
                        why.ifPresent(it -> recordReason(it, subcommand));
                    subcommand.out().println(text);
                    yield CommandLine.ExitCode.OK;
                }
                case HandoverResult.Planned(var text, var needsConsent) -> {
                    subcommand.out().println(text);
                    yield needsConsent ? ExitCodes.OUTAGE : CommandLine.ExitCode.OK;
                }
                case HandoverResult.Refused(var reason, var remedy) -> {
                    subcommand.err().println(reason + "\nNothing has been changed. " + remedy);
                    yield ExitCodes.BLOCKED;
                }
            };
        } catch (ToolException failure) {
            boolean isTimeout = failure.reason() == ToolException.Reason.TIMEOUT;
            boolean isUnchanged =
                    !handover.mayHaveChanged()
                            && (isTimeout || failure.reason() == ToolException.Reason.FAILED);
            if (isUnchanged) throw failure(failure.followedBy("Nothing has been changed."));
            if (isTimeout)
                throw failure(
                        failure.followedBy("`systole scheduler status` shows the present state."));
            // The message of a failed exchange already describes the state that it has left behind.
            throw failure(failure);
        }
    }

    private void recordReason(String reason, Command subcommand) {
        try {
            new PacemakerTools(programs).setClusterOption(CibValues.REASON, reason);
        } catch (ToolException failure) {
            subcommand.err().println("The reason could not be noted: " + failure.getMessage());
        }
    }

    Handover handover(Command subcommand) {
        var directory = Path.of(System.getProperty("systole.installation", "/usr/lib/systole"));
        return new Handover(
                new PacemakerTools(programs),
                new SchedulerSwitch(programs, directory),
                new HandoverForecaster(new PacemakerTools(programs), stock, InstantSource.system()),
                second,
                subcommand.err()::println);
    }

    public static Failure failure(ToolException failure) {
        int exitCode =
                switch (failure.reason()) {
                    case NO_CLUSTER, NOT_INSTALLED -> Failure.UNAVAILABLE;
                    case NOT_ALLOWED -> Failure.NOT_ALLOWED;
                    case TIMEOUT -> Failure.TIMEOUT;
                    case FAILED, OUTDATED, INVALID -> 1;
                };
        return new Failure(exitCode, failure.getMessage());
    }
}
