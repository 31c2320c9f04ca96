package io.systole.pacemaker.tools;

import io.systole.pacemaker.tools.Programs.Result;
import io.systole.pacemaker.tools.ToolException.Reason;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Changes which program Pacemaker runs as its scheduler on this host. It calls the script `switch-scheduler`, which is installed
/// with Systole.
public final class SchedulerSwitch {
    /// The program that Pacemaker starts.
    public enum Program {
        SYSTOLE,
        STOCK,
        /// Pacemaker is not installed.
        NONE
    }

    /// The new scheduler is in place, but starts only with Pacemaker's next start: the running daemon can't be ended without
    /// harm.
    ///
    /// @param text why, and what to do
    public record Postponement(String text) {}

    /// The timeout of the script. It should never be reached, because the script ends by itself.
    private static final Duration LIMIT = Duration.ofMinutes(30);

    // Exit codes of the script.
    private static final int POSTPONED = 10;
    private static final int NO_ANSWER = 70;
    private static final int TIMEOUT = 75;
    private static final int NOT_INSTALLED = 69;
    private static final int NOT_ALLOWED = 77;

    private final Programs programs;
    private final Path script;

    /// @param installation the directory that holds `switch-scheduler`
    public SchedulerSwitch(Programs programs, Path installation) {
        this.programs = programs;
        this.script = installation.resolve("switch-scheduler");
    }

    public Program program() throws ToolException {
        String answer = run("which").output();
        return switch (answer) {
            case "systole" -> Program.SYSTOLE;
            case "stock" -> Program.STOCK;
            case "none" -> Program.NONE;
            default ->
                    throw new ToolException(
                            Reason.FAILED,
                            "`switch-scheduler which` answered '%s'. Install the package systole again."
                                    .formatted(answer));
        };
    }

    /// Returns whether Pacemaker has no process on this host, as opposed to not answering.
    public boolean isPacemakerStopped() throws ToolException {
        return run("runs").output().equals("no");
    }

    /// Runs Systole's scheduler daemon on test requests, apart from the cluster.
    public void tryOut() throws ToolException {
        Result result = runUnchecked("try");
        if (result.exitCode() != 0)
            throw new ToolException(
                    result.exitCode() == TIMEOUT ? Reason.TIMEOUT : Reason.FAILED,
                    "Systole's scheduler has failed its self-test on this host. "
                            + (result.errors() + " " + result.output()).strip());
    }

    /// Makes Systole the scheduler of this host, and replaces a running daemon of Pacemaker.
    ///
    /// Returns normally even if Systole does not answer yet. The caller must then wait for Systole, or switch back.
    public Optional<Postponement> useSystole() throws ToolException {
        Result result = runUnchecked("systole");
        return result.exitCode() == NO_ANSWER
                ? Optional.empty()
                : postponement(requireSuccess("systole", result));
    }

    /// Makes Pacemaker's own scheduler the scheduler of this host, and replaces a running Systole.
    public Optional<Postponement> useStock() throws ToolException {
        return postponement(run("stock"));
    }

    /// Replaces a running Systole with the installed version.
    public Optional<Postponement> restart() throws ToolException {
        return postponement(run("restart"));
    }

    /// Completes an interrupted exchange.
    public void finish() throws ToolException {
        run("finish");
    }

    private static Optional<Postponement> postponement(Result result) {
        return result.exitCode() == POSTPONED
                ? Optional.of(new Postponement(result.errors()))
                : Optional.empty();
    }

    private Result run(String subcommand) throws ToolException {
        return requireSuccess(subcommand, runUnchecked(subcommand));
    }

    private Result requireSuccess(String subcommand, Result result) throws ToolException {
        String message = (result.errors() + " " + result.output()).strip();
        return switch (result.exitCode()) {
            case 0, POSTPONED -> result;
            case NOT_INSTALLED -> throw new ToolException(Reason.NOT_INSTALLED, message);
            case NOT_ALLOWED -> throw new ToolException(Reason.NOT_ALLOWED, message);
            case NO_ANSWER -> throw new ToolException(Reason.FAILED, message);
            case TIMEOUT -> throw new ToolException(Reason.TIMEOUT, message);
            default ->
                    throw new ToolException(
                            Reason.FAILED,
                            "`%s %s` failed: %s".formatted(script, subcommand, message));
        };
    }

    private Result runUnchecked(String subcommand) throws ToolException {
        try {
            return programs.run(LIMIT, List.of(script.toString(), subcommand));
        } catch (ToolException failure) {
            if (failure.reason() != Reason.NOT_INSTALLED) throw failure;
            throw new ToolException(
                    Reason.NOT_INSTALLED,
                    "Systole's scheduler is not installed on this host: there is no %s. Install the package systole."
                            .formatted(script));
        }
    }
}
