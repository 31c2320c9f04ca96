package io.systole.cli.maintenance;

import io.systole.cli.command.Failure;
import io.systole.cli.command.Terminal;
import io.systole.cli.request.ReadyCommand;
import io.systole.control.cluster.workflow.MaintenanceRun.Remark;
import io.systole.control.cluster.workflow.RunOptions;
import io.systole.model.NodeName;
import java.io.IOException;
import java.util.Optional;

/// The work that a maintenance run does on each drained host: a shell command, or manual work that the operator confirms.
///
/// @param command a shell command with `{}` for the host's name; if empty, the operator at the terminal does the work. The
///                command is not stored in the cluster, where others could read or change it
/// @param reboots whether the host is rebooted afterwards, unless the command has done that
/// @param ready what must succeed before each drain
record HostWork(Optional<String> command, boolean reboots, Optional<ReadyCommand> ready) {
    /// The exit code of ssh if its host goes down.
    private static final int DISCONNECTED = 255;

    /// The exit code of a shell after Ctrl-C.
    private static final int INTERRUPTED = 130;

    /// The reason why the work was not completed.
    ///
    /// @param how         the remark to record for the host in the CIB: failed or interrupted
    /// @param mayBeReboot the command has lost its connection, as `ssh` does when the host reboots
    record Unfinished(Remark how, String sentence, boolean mayBeReboot) {}

    /// Creates the work for a `systole` process that drives the run. Manual work needs a terminal at which to confirm it.
    static HostWork of(Optional<String> command, boolean reboots, Optional<ReadyCommand> ready) {
        if (command.isEmpty() && !reboots && !Terminal.isInteractive())
            throw new Failure(Failure.USAGE, "Without a terminal, --work COMMAND is needed.");
        return new HostWork(command, reboots, ready);
    }

    /// Returns the options to store with the run in the CIB.
    ///
    /// @param hasCommand whether this `systole` process drives the run, with or without a shell [#command]. It then
    ///     holds the [RunLease], by which the cluster notices its end
    RunOptions runOptions(boolean hasCommand) {
        return new RunOptions(reboots, command.isPresent(), hasCommand, ready.isPresent());
    }

    /// Returns the command line that resumes a run with this work.
    String resumption() {
        return "systole maintenance resume"
                + (reboots ? " --reboot" : "")
                + option("--work", command)
                + option("--ready", ready.map(ReadyCommand::command));
    }

    private static String option(String name, Optional<String> value) {
        return value.map(it -> " %s '%s'".formatted(name, it.replace("'", "'\\''"))).orElse("");
    }

    /// Runs the work on the host and waits for it; returns empty if it succeeded.
    Optional<Unfinished> on(NodeName host) throws InterruptedException {
        if (command.isEmpty()) {
            if (!reboots)
                Terminal.ask(
                        host
                                + " is empty: shut it down, work on it, switch it on. Then press Enter here.");
            return Optional.empty();
        }
        if (!host.value().matches("[\\w.-]+"))
            return failed("'%s' is not a name that can be put into a command.".formatted(host));
        try {
            int exitCode =
                    new ProcessBuilder("sh", "-c", command.get().replace("{}", host.value()))
                            .inheritIO()
                            .start()
                            .waitFor();
            return switch (exitCode) {
                case 0 -> Optional.empty();
                case INTERRUPTED ->
                        Optional.of(
                                new Unfinished(
                                        Remark.INTERRUPTED,
                                        "The work on %s was interrupted.".formatted(host),
                                        /* mayBeReboot= */ false));
                default ->
                        Optional.of(
                                new Unfinished(
                                        Remark.FAILED,
                                        "The work on %s failed with exit code %d."
                                                .formatted(host, exitCode),
                                        /* mayBeReboot= */ exitCode == DISCONNECTED));
            };
        } catch (IOException missing) {
            return failed("The work can't be started: %s.".formatted(missing.getMessage()));
        }
    }

    static Optional<Unfinished> failed(String sentence) {
        return Optional.of(new Unfinished(Remark.FAILED, sentence, /* mayBeReboot= */ false));
    }
}
