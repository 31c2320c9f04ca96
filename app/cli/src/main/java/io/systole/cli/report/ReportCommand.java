package io.systole.cli.report;

import io.systole.cli.access.ClusterAccess;
import io.systole.cli.command.Command;
import io.systole.cli.command.Failure;
import io.systole.cli.command.Options.Value;
import io.systole.pacemaker.tools.Programs;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import picocli.CommandLine;

/// `systole report`: writes the archive for a bug report.
public final class ReportCommand extends Command {
    private static final int DEFAULT_INPUTS = 20;

    private final Value<Path> file =
            options.positional(
                    "0..1",
                    Path.class,
                    "FILE",
                    "The archive to write (default: systole-report-TIME.tar.gz).");
    private final Value<Integer> inputs =
            options.named("--inputs")
                    .value(
                            Integer.class,
                            "N",
                            "How many of the latest scheduler inputs to include (default: "
                                    + DEFAULT_INPUTS
                                    + ").");
    private final ClusterAccess access;
    private final Programs programs;
    private final Path root;
    private final String version;

    /// @param root the root directory of the file system
    /// @param version as `systole --version` prints it
    public ReportCommand(ClusterAccess access, Programs programs, Path root, String version) {
        this.access = access;
        this.programs = programs;
        this.root = root;
        this.version = version;
        describe(
                        "report",
                        "Write an archive for a bug report.",
                        List.of(
                                " 0:written, also if parts are missing",
                                "64:invalid usage",
                                "74:the archive can't be written",
                                "77:not allowed"),
                        "  systole report",
                        "  systole report bug.tar.gz --inputs 200    reach further back")
                .description(
                        "",
                        "It holds the versions, the CIB, the hosts' reports, and this host's latest scheduler inputs and log lines of Systole. Secrets are masked; names and addresses are not. Run it as root on the DC, and on the host that has the problem.",
                        "");
    }

    @Override
    public Integer call() {
        int count = inputs.given().orElse(DEFAULT_INPUTS);
        if (count < 0) throw new Failure(Failure.USAGE, "--inputs needs a number of 0 or more.");
        Path target = file.given().orElseGet(ReportCommand::defaultName);
        List<String> missing;
        try (var archive = new ReportArchive(target)) {
            missing = new ReportCollector(archive, programs, root).collect(version, access, count);
            archive.finish();
        } catch (IOException failure) {
            throw new Failure(
                    Failure.IO,
                    "%s can't be written: %s. Name another file."
                            .formatted(target, cause(failure)));
        }
        missing.forEach(it -> err().println("Not included: " + it));
        out().printf("Wrote %s. Secrets are masked; names and addresses are not.%n", target);
        return CommandLine.ExitCode.OK;
    }

    private static Path defaultName() {
        String time =
                DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss")
                        .format(LocalDateTime.now(ZoneId.systemDefault()));
        return Path.of("systole-report-" + time + ".tar.gz");
    }

    /// Returns the cause in words, because the messages of these exceptions name only the file.
    static String cause(IOException failure) {
        return switch (failure) {
            case FileAlreadyExistsException _ -> "it exists already";
            case NoSuchFileException _ -> "there is no such file or directory";
            case AccessDeniedException _ -> "permission denied";
            default -> String.valueOf(failure.getMessage());
        };
    }
}
