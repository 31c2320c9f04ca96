package io.systole.pacemaker.tools;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.pacemaker.tools.ToolException.Reason;
import io.systole.pacemaker.wire.HeaderLayout;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The real [Programs]: starts child processes, and reads node attributes directly from Pacemaker's attribute daemon.
final class LocalPrograms implements Programs {
    private static final String SBIN = "/usr/sbin";

    /// One connection serves the whole process.
    private static final AttributeDaemon ATTRIBUTES =
            new AttributeDaemon(
                    AttributeDaemon.SERVICE,
                    () ->
                            HeaderLayout.of(
                                    new PacemakerTools(new LocalPrograms()).installedVersion()));

    private final Supplier<HostSlowness> slowness;

    LocalPrograms() {
        this(HostSlowness::now);
    }

    LocalPrograms(Supplier<HostSlowness> slowness) {
        this.slowness = slowness;
    }

    @Override
    public Optional<Map<String, String>> nodeAttribute(String name) {
        return ATTRIBUTES.query(name);
    }

    @Override
    public Result run(Duration timeout, List<String> command) throws ToolException {
        return run(timeout, /* isPatient= */ false, command);
    }

    @Override
    public Result runPatiently(Duration timeout, List<String> command) throws ToolException {
        return run(timeout, /* isPatient= */ true, command);
    }

    /// Runs a program to its end.
    ///
    /// @param isPatient whether the timeout is multiplied by the factor of the [HostSlowness]
    private Result run(Duration timeout, boolean isPatient, List<String> command)
            throws ToolException {
        // Messages name only the program, because the arguments may be a long report, or hold a
        // secret.
        String name = "`%s`".formatted(command.getFirst().replaceFirst(".*/", ""));
        Process process = start(command);
        try (var _ = Wait.begin(name)) {
            process.getOutputStream().close();
            var output = readInBackground(process.getInputStream());
            var errors = readInBackground(process.getErrorStream());
            for (int round = 1;
                    !process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS);
                    round++) {
                HostSlowness now = slowness.get();
                if (isPatient && round < now.factor()) continue;
                // Under load the time waited varies. It is left out, because systoled logs each
                // message that differs from the last.
                String limit =
                        now.isOverloaded() || round > 1
                                ? "in time"
                                : "within %d s".formatted(timeout.toSeconds());
                throw new ToolException(
                        Reason.TIMEOUT, now.explain(name + " did not end " + limit) + ".");
            }
            return new Result(process.exitValue(), output.join().strip(), errors.join().strip());
        } catch (IOException broken) {
            throw new ToolException(Reason.FAILED, command.getFirst() + ": " + broken.getMessage());
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
            throw new ToolException(Reason.FAILED, command.getFirst() + " was interrupted.");
        } finally {
            process.destroyForcibly();
        }
    }

    private static Process start(List<String> command) throws ToolException {
        String program = command.getFirst();
        try {
            return startFromPathOrSbin(command);
        } catch (IOException failure) {
            // A start also fails for lack of memory or of file descriptors.
            if (!isMissing(program))
                throw new ToolException(
                        Reason.FAILED, program + " can't be started: " + failure.getMessage());
            throw new ToolException(
                    Reason.NOT_INSTALLED,
                    program
                            + " can't be run. On a host of the cluster, install Pacemaker with its command-line tools"
                            + " (Debian: pacemaker-cli-utils).");
        }
    }

    private static boolean isMissing(String program) {
        if (program.contains("/")) return Files.notExists(Path.of(program));
        return Stream.of((System.getenv().getOrDefault("PATH", "") + ":" + SBIN).split(":"))
                .map(Path::of)
                // A user's PATH may list directories that only another user can enter.
                .filter(it -> Files.isDirectory(it) && Files.isExecutable(it))
                .allMatch(it -> Files.notExists(it.resolve(program)));
    }

    private static CompletableFuture<String> readInBackground(InputStream stream) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return new String(stream.readAllBytes(), UTF_8);
                    } catch (IOException broken) {
                        throw new UncheckedIOException(broken);
                    }
                },
                task -> Thread.ofVirtual().start(task));
    }

    /// Falls back to `/usr/sbin`, which has Pacemaker's tools but is only in root's PATH.
    private static Process startFromPathOrSbin(List<String> command) throws IOException {
        try {
            return ChildProcesses.builder(command).start();
        } catch (IOException failure) {
            Path other = Path.of(SBIN).resolve(command.getFirst());
            if (!Files.exists(other)) throw failure;
            var line = new ArrayList<>(command);
            line.set(0, other.toString());
            return ChildProcesses.builder(line).start();
        }
    }
}
