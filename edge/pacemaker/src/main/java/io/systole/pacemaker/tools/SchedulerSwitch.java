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
    private static final int TIMEOUT = 75;
    private static final int NOT_INSTALLED = 69;
    private static final int NOT_ALLOWED = 77;

    private final Programs programs;
    private final Path installation;

    /// @param installation the folder that holds `switch-scheduler`
    public SchedulerSwitch(Programs programs, Path installation) {
        this.programs = programs;
        this.installation = installation;
    }

    public Program program() throws ToolException {
        return switch (run("which").output()) {
            case "systole" -> Program.SYSTOLE;
            case "stock" -> Program.STOCK;
            default -> Program.NONE;
        };
    }

    /// Lets Systole answer questions of its own, beside the cluster.
    public void tryOut() throws ToolException {
        run("try");
    }

    /// From now on Systole decides on this host; a running daemon of Pacemaker is exchanged.
    public Optional<Postponement> useSystole() throws ToolException {
        return exchange("systole");
    }

    /// From now on Pacemaker's own scheduler decides on this host; a running Systole is exchanged.
    public Optional<Postponement> useStock() throws ToolException {
        return exchange("stock");
    }

    /// A running Systole is exchanged for the installed one.
    public Optional<Postponement> restart() throws ToolException {
        return exchange("restart");
    }

    /// Does what an interrupted exchange has left undone.
    public void finish() throws ToolException {
        run("finish");
    }

    private Optional<Postponement> exchange(String what) throws ToolException {
        Result result = run(what);
        return result.exitCode() == POSTPONED
                ? Optional.of(new Postponement(result.errors()))
                : Optional.empty();
    }

    private Result run(String what) throws ToolException {
        Path script = installation.resolve("switch-scheduler");
        Result result = start(script, what);
        String said = (result.errors() + " " + result.output()).strip();
        return switch (result.exitCode()) {
            case 0, POSTPONED -> result;
            case NOT_INSTALLED -> throw new ToolException(Reason.NOT_INSTALLED, said);
            case NOT_ALLOWED -> throw new ToolException(Reason.NOT_ALLOWED, said);
            case TIMEOUT -> throw new ToolException(Reason.TIMEOUT, said);
            default ->
                    throw new ToolException(
                            Reason.FAILED, "`%s %s` failed: %s".formatted(script, what, said));
        };
    }

    private Result start(Path script, String what) throws ToolException {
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
