package io.systole.cli.request;

import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Failure;
import io.systole.cli.command.Options;
import io.systole.cli.command.Options.Value;
import io.systole.control.request.execution.OperatedCluster;
import io.systole.model.NodeName;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// The option `--ready`: a shell command that must succeed before a host is drained, because storage outside the cluster may still
/// need that host.
///
/// @param command `{}` stands for the name of the host
public record ReadyCommand(String command) {
    private static final Duration PAUSE = Duration.ofSeconds(5);

    /// A command that takes longer counts as failed, so that a hung one is tried again, and `--timeout` holds.
    private static final Duration LIMIT = Duration.ofMinutes(1);

    public ReadyCommand {
        if (command.isBlank()) throw new Failure(Failure.USAGE, "--ready needs a command");
    }

    public static Value<String> option(Options options) {
        return options.named("--ready")
                .text(
                        "COMMAND",
                        "Before a host is drained, wait until this command succeeds; {} stands for its name. For storage outside the cluster, such as Ceph.");
    }

    /// Repeats the command until it succeeds, and returns false if the deadline passes first.
    public boolean await(
            NodeName host, OperatedCluster cluster, RequestExecution execution, Instant deadline)
            throws InterruptedException {
        String reported = "";
        for (var failure = run(host); failure.isPresent(); failure = run(host)) {
            if (!failure.get().equals(reported))
                execution.print(
                        "The drain of %s waits until the command of --ready succeeds. %s"
                                .formatted(host, failure.get()));
            reported = failure.get();
            Instant next = cluster.now().plus(PAUSE);
            if (next.isAfter(deadline)) return false;
            while (cluster.now().isBefore(next)) cluster.pause();
        }
        return true;
    }

    /// Returns how the command has failed, as a sentence.
    private Optional<String> run(NodeName host) throws InterruptedException {
        if (!host.value().matches("[\\w.-]+"))
            throw new Failure(
                    ExitCodes.FAILED,
                    "'%s' is not a name that can be put into a command.".formatted(host));
        try {
            Process process =
                    new ProcessBuilder("sh", "-c", command.replace("{}", host.value()))
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .redirectError(ProcessBuilder.Redirect.INHERIT)
                            .start();
            process.getOutputStream().close();
            if (!process.waitFor(LIMIT)) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly();
                return Optional.of("It has not ended within a minute.");
            }
            return switch (process.exitValue()) {
                case 0 -> Optional.empty();
                case 126, 127 ->
                        throw new Failure(
                                ExitCodes.FAILED,
                                "The shell can't find or run the command of --ready, so %s is not drained. Correct it: %s"
                                        .formatted(host, command));
                default -> Optional.of("Its exit code is %d.".formatted(process.exitValue()));
            };
        } catch (IOException missing) {
            throw new Failure(
                    ExitCodes.FAILED,
                    "The command of --ready can't be started: %s.".formatted(missing.getMessage()));
        }
    }

    /// Runs the command once, so that a misspelled one is refused before anything is changed.
    public void verify(NodeName host) throws InterruptedException {
        var _ = run(host);
    }
}
