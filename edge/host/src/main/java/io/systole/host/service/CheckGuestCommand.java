package io.systole.host.service;

import io.systole.cib.status.FailedCheck;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.report.CheckResult;
import io.systole.host.check.GuestAgent;
import io.systole.host.check.ServiceProber;
import io.systole.host.files.FileErrors;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.tools.ToolException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// The command `helper check ACTION [DEADLINE]`, which does the work of the script `check-guest`. The deadline is in epoch seconds.
public final class CheckGuestCommand {
    /// The exit code that makes the script fail the agent's operation. Java itself never ends with it.
    public static final int FAIL = 13;

    /// The exit code that makes the script run the action `await` in the background.
    public static final int AWAIT = 14;

    private final AgentContext context;
    private final ServiceProber prober;
    private final Consumer<String> out;

    public CheckGuestCommand(
            Programs programs,
            ServiceProber prober,
            Map<String, String> environment,
            Consumer<String> out) {
        this.context = new AgentContext(programs, environment);
        this.prober = prober;
        this.out = out;
    }

    /// Returns the exit code.
    public int run(String action, String argument) throws InterruptedException {
        try {
            return switch (action) {
                case "now" -> now(argument);
                case "await" -> await();
                case "after-migration" ->
                        afterMigration(Instant.ofEpochSecond(Long.parseLong(argument)));
                default -> inOperation(action, Instant.ofEpochSecond(Long.parseLong(argument)));
            };
        } catch (IOException | ToolException failure) {
            if (action.equals("now")) {
                out.accept(FileErrors.describe(failure));
                return 2;
            }
            context.warn(
                    "%s was not checked in %s: %s"
                            .formatted(context.vm(), action, FileErrors.describe(failure)));
            return 0;
        }
    }

    private int inOperation(String action, Instant deadline)
            throws IOException, ToolException, InterruptedException {
        Optional<OperationCheck> check = OperationCheck.of(context, prober);
        if (check.isEmpty()) return 0;
        if (action.equals("start")) return check.get().start(deadline) ? AWAIT : 0;
        if (action.equals("monitor"))
            return check.get().monitor(deadline).map(it -> print(it.output(), FAIL)).orElse(0);
        check.get().arrive(deadline);
        return 0;
    }

    private int print(String text, int exitCode) {
        out.accept(text);
        return exitCode;
    }

    private int await() throws IOException, ToolException, InterruptedException {
        String own = OperationCheck.stateLine(context);
        try {
            Optional<OperationCheck> check = OperationCheck.of(context, prober);
            if (check.isPresent()) check.get().await();
        } finally {
            // A later start uses the same attribute.
            String latest = OperationCheck.stateLine(context);
            if (latest.equals(own) || !latest.contains("starting")) context.endWait();
        }
        return 0;
    }

    private int now(String vm) throws IOException, ToolException, InterruptedException {
        CheckResult result =
                OperationCheck.of(context.about(vm), prober)
                        .orElseThrow(() -> new IOException(vm + " has no check"))
                        .now();
        out.accept(result.hasPassed() ? "passed" : result.hasRun() ? "failed" : "not-checked");
        return print(result.output(), 0);
    }

    /// The check of `migration-check=20`.
    private int afterMigration(Instant deadline) throws IOException, ToolException {
        GuestAgent guest = context.guest();
        var limit =
                Duration.ofSeconds(
                        Math.max(1, Duration.between(Instant.now(), deadline).toSeconds()));
        CheckResult result =
                prober.attempt("agent", limit, _ -> guest.checkAfterMigration()).join();
        if (result.hasPassed()) return 0;
        // Only the scheduler's own monitor after a migration has this setting, and no interval.
        String onFail =
                context.operation("interval").matches("0?")
                                && context.operation("name").matches("(monitor)?")
                        ? context.operation("on-migration-check-fail")
                        : "";
        try {
            if (!onFail.isEmpty() && !context.vm().isEmpty())
                context.note(
                        ResourceSettings.value(context.resource(), FailedCheck.ATTRIBUTE)
                                        .isPresent()
                                ? FailedCheck.Occasion.OTHER
                                : FailedCheck.Occasion.MIGRATION,
                        Instant.now(),
                        result);
        } catch (ToolException refused) { // `systoled` then takes the note from the history.
        }
        if (result.hasRun()) return print(result.output(), FAIL);
        // A check that could not run fails only where that is just reported. Elsewhere it would
        // restart a guest that may be well.
        if (!onFail.equals("alert"))
            context.warn(
                    "The guest %s was not checked: %s".formatted(guest.domain(), result.output()));
        return print("not checked: " + result.output(), onFail.equals("alert") ? FAIL : 0);
    }
}
