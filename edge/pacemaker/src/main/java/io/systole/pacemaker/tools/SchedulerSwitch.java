package io.systole.pacemaker.tools;

import io.systole.pacemaker.tools.Programs.Result;
import io.systole.pacemaker.tools.ToolException.Reason;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Changes which program Pacemaker runs as its scheduler on this host, by `switch-scheduler`, which is installed with Systole.
public final class SchedulerSwitch {
    /// The program that Pacemaker starts.
    public enum Program {
        SYSTOLE,
        STOCK,
        /// Pacemaker is not installed.
        NONE
    }

    /// The program is in place, but the running daemon can't be ended without harm.
    ///
    /// @param text why, and what to do
    public record Postponement(String text) {}

    /// More than it ever needs: it ends by itself.
    private static final Duration LIMIT = Duration.ofMinutes(30);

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

    /// Whether Pacemaker has no process on this host, as opposed to not answering.
    public boolean isPacemakerStopped() throws ToolException {
        return run("runs").output().equals("no");
    }

    /// Lets Systole answer questions of its own, beside the cluster.
    public void tryOut() throws ToolException {
        run("try");
    }

    /// From now on Systole decides on this host; a running daemon of Pacemaker is exchanged.
    ///
    /// Also returns if Systole does not answer yet: the caller waits for it, or goes back to Pacemaker's own scheduler.
    public Optional<Postponement> useSystole() throws ToolException {
        Result result = start("systole");
        return result.exitCode() == NO_ANSWER
                ? Optional.empty()
                : postponement(judge("systole", result));
    }

    /// From now on Pacemaker's own scheduler decides on this host; a running Systole is exchanged.
    public Optional<Postponement> useStock() throws ToolException {
        return postponement(run("stock"));
    }

    /// A running Systole is exchanged for the installed one.
    public Optional<Postponement> restart() throws ToolException {
        return postponement(run("restart"));
    }

    /// Does what an interrupted exchange has left undone.
    public void finish() throws ToolException {
        run("finish");
    }

    private static Optional<Postponement> postponement(Result result) {
        return result.exitCode() == POSTPONED
                ? Optional.of(new Postponement(result.errors()))
                : Optional.empty();
    }

    private Result run(String what) throws ToolException {
        return judge(what, start(what));
    }

    private Result judge(String what, Result result) throws ToolException {
        String said = (result.errors() + " " + result.output()).strip();
        return switch (result.exitCode()) {
            case 0, POSTPONED -> result;
            case NOT_INSTALLED -> throw new ToolException(Reason.NOT_INSTALLED, said);
            case NOT_ALLOWED -> throw new ToolException(Reason.NOT_ALLOWED, said);
            case NO_ANSWER -> throw new ToolException(Reason.FAILED, said);
            case TIMEOUT -> throw new ToolException(Reason.TIMEOUT, said);
            default ->
                    throw new ToolException(
                            Reason.FAILED, "`%s %s` failed: %s".formatted(script, what, said));
        };
    }

    private Result start(String what) throws ToolException {
        try {
            return programs.run(LIMIT, List.of(script.toString(), what));
        } catch (ToolException failure) {
            if (failure.reason() != Reason.NOT_INSTALLED) throw failure;
            throw new ToolException(
                    Reason.NOT_INSTALLED,
                    "Systole's scheduler is not installed on this host: there is no %s. Install the package systole."
                            .formatted(script));
        }
    }
}
