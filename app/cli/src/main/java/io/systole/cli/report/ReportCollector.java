package io.systole.cli.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.cib.secret.Secrets;
import io.systole.cib.xml.CibWriter;
import io.systole.cli.access.ClusterAccess;
import io.systole.cli.command.Failure;
import io.systole.cli.files.CibFileSearch;
import io.systole.cli.files.CibFiles;
import io.systole.control.cluster.secret.CibMasking;
import io.systole.control.request.execution.OperatedCluster;
import io.systole.http.json.Json;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.tools.ToolException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Collects the parts of a bug report for `systole report`, and masks their secrets. An unavailable part is listed as missing,
/// and the others are still written.
final class ReportCollector {
    private static final String INPUTS = "var/lib/pacemaker/pengine";
    private static final String PACEMAKER_LOG = "var/log/pacemaker/pacemaker.log";
    private static final String PACEMAKER_CIB = "var/lib/pacemaker/cib/cib.xml";
    private static final int LOG_LINES = 5000;

    /// The minimum number of saved inputs that are searched for secrets, even if the archive includes fewer.
    private static final int SEARCHED_INPUTS = 20;

    private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(30);
    private static final List<String> VERSIONS =
            List.of(
                    "pacemakerd --version",
                    "corosync -v",
                    "virsh --version",
                    "uname -srm",
                    "grep ^PRETTY_NAME /etc/os-release");

    /// A CIB with the time at which its rules are evaluated while it is masked.
    private record TimedCib(Element document, Instant now) {}

    private final ReportArchive archive;
    private final Programs programs;
    private final Path root;
    private final List<String> missing = new ArrayList<>();

    /// The logs and reports, by file name. They are written only if a CIB has shown which secrets to mask in them.
    private final Map<String, String> texts = new LinkedHashMap<>();

    ReportCollector(ReportArchive archive, Programs programs, Path root) {
        this.archive = archive;
        this.programs = programs;
        this.root = root;
    }

    /// Writes all parts to the archive.
    ///
    /// @param inputs how many of the latest saved inputs to include
    /// @return the parts that are missing, each with its cause
    List<String> collect(String version, ClusterAccess access, int inputs) throws IOException {
        var versions = new StringBuilder(version + "\n");
        for (String command : VERSIONS)
            versions.append(command)
                    .append(": ")
                    .append(output(command).flatMap(it -> it.lines().findFirst()).orElse("unknown"))
                    .append('\n');
        archive.add("versions.txt", versions.toString());
        readLogs();
        Optional<TimedCib> present = readCluster(access);
        List<Path> latest = latestInputs(Math.max(inputs, SEARCHED_INPUTS));
        // Collect the secrets of many CIBs. A single CIB may lack a former password, or the history
        // which shows that a parameter is private.
        var secrets =
                Secrets.ofAll(
                        Stream.concat(
                                        present.stream(),
                                        Stream.concat(latest.stream(), formerCibs().stream())
                                                .flatMap(it -> read(it).stream()))
                                .map(TimedCib::document));
        if (present.isPresent()) add("cib.xml", present.get(), secrets);
        boolean hasCib = present.isPresent();
        for (Path input : latest.subList(Math.max(0, latest.size() - inputs), latest.size())) {
            Optional<TimedCib> cib = readOrNote(input);
            hasCib |= cib.isPresent();
            if (cib.isPresent())
                add(
                        "pengine/"
                                + String.valueOf(input.getFileName()).replaceFirst("\\..*", "")
                                + ".xml",
                        cib.get(),
                        secrets);
        }
        if (!hasCib) missing.add("the logs, because without a CIB their secrets can't be masked");
        else
            for (var text : texts.entrySet())
                archive.add(text.getKey(), secrets.maskedIn(text.getValue()));
        if (!missing.isEmpty()) archive.add("missing.txt", String.join("\n", missing) + "\n");
        return missing;
    }

    private Optional<String> output(String command) {
        try {
            Programs.Result result = programs.run(COMMAND_TIMEOUT, List.of(command.split(" ")));
            return Optional.of(result.output()).filter(_ -> result.exitCode() == 0);
        } catch (ToolException absent) {
            return Optional.empty();
        }
    }

    private void readLogs() {
        output(
                        "journalctl --no-pager --output=short-iso --unit=systoled --unit=systole-helper --lines="
                                + LOG_LINES)
                .ifPresentOrElse(
                        it -> texts.put("systoled.log", it + "\n"),
                        () -> missing.add("the log of systoled: journalctl has failed"));
        Path log = root.resolve(PACEMAKER_LOG);
        var latest = new ArrayDeque<String>();
        try (var in = new BufferedReader(new InputStreamReader(Files.newInputStream(log), UTF_8))) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                if (line.contains("(systole)")) latest.add(line + "\n");
                if (latest.size() > LOG_LINES) latest.remove();
            }
            texts.put("scheduler.log", String.join("", latest));
        } catch (IOException failure) {
            missing.add(log + ": " + ReportCommand.cause(failure));
        }
    }

    /// Reads the live CIB and the hosts' reports or, if no cluster answers, the CIB that Pacemaker has stored on disk.
    private Optional<TimedCib> readCluster(ClusterAccess access) {
        try {
            OperatedCluster cluster = access.connect();
            texts.put("reports.json", Json.write(cluster.cluster().reports()));
            return Optional.of(new TimedCib(cluster.document(), cluster.now()));
        } catch (Failure failure) {
            missing.add("the live CIB and the hosts' reports: " + failure.getMessage());
            return readOrNote(root.resolve(PACEMAKER_CIB));
        }
    }

    /// Returns Pacemaker's backups of former configurations, whose secrets the logs may quote.
    private List<Path> formerCibs() {
        Path directory = root.resolve(PACEMAKER_CIB).resolveSibling("");
        try (var files = Files.list(directory)) {
            return files.filter(it -> it.toString().endsWith(".raw")).toList();
        } catch (IOException failure) {
            missing.add(
                    "the former configurations, whose secrets the logs may quote: "
                            + ReportCommand.cause(failure));
            return List.of();
        }
    }

    private List<Path> latestInputs(int count) {
        Path directory = root.resolve(INPUTS);
        try (var files = Files.list(directory)) {
            return files.filter(it -> CibFileSearch.isSavedInput(it.toString()))
                    .sorted(
                            Comparator.comparingLong((Path it) -> it.toFile().lastModified())
                                    .reversed())
                    .limit(count)
                    .toList()
                    .reversed();
        } catch (IOException failure) {
            missing.add(directory + ": " + ReportCommand.cause(failure));
            return List.of();
        }
    }

    private static Optional<TimedCib> read(Path file) {
        try {
            var cib = CibFiles.read(file.toString(), new PrintWriter(Writer.nullWriter())).cib();
            return Optional.of(
                    new TimedCib(cib.root(), cib.executionDate().orElseGet(Instant::now)));
        } catch (Failure unreadable) {
            return Optional.empty();
        }
    }

    /// Reads a CIB, or lists the file as missing. An unparsable file is left out, because its secrets can't be masked. The
    /// parser's message is left out too, because it might quote a secret.
    private Optional<TimedCib> readOrNote(Path file) {
        Optional<TimedCib> cib = read(file);
        if (cib.isEmpty()) missing.add(file + ": it can't be read as a CIB");
        return cib;
    }

    private void add(String name, TimedCib cib, Secrets secrets) throws IOException {
        try {
            archive.add(
                    name,
                    CibWriter.write(
                            CibMasking.of(
                                    TreeEdit.withoutComments(cib.document()), cib.now(), secrets)));
        } catch (RuntimeException bug) {
            // This may be the very bug that the user wants to report.
            missing.add(
                    "%s: its secrets can't be masked (%s at %s)"
                            .formatted(
                                    name,
                                    bug.getClass().getName(),
                                    Stream.of(bug.getStackTrace()).limit(1).toList()));
        }
    }
}
