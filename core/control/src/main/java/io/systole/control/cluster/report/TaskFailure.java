package io.systole.control.cluster.report;

import io.systole.model.ForeignText;
import io.systole.model.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// A task of `systoled`, or a query, that currently fails, so that Systole's output may be incomplete.
///
/// @param host    the host whose `systoled` reports it; empty if a query for this output has failed
/// @param task    one word, such as `history` or `load`
/// @param problem what does not work, and the cause, as a sentence
/// @param advice  the next step, as a sentence
public record TaskFailure(Optional<NodeName> host, String task, String problem, String advice) {
    /// The task that compares guests with their definitions.
    public static final String GUESTS = "guests";

    /// Stands for all tasks of a `systoled` that has ended or fallen silent.
    public static final String DAEMON = "daemon";

    /// The failures of a host: `TASK PROBLEM => ADVICE|…`.
    public static final ReportType<List<TaskFailure>> TYPE =
            new ReportType<>(
                    "systole-failures",
                    TaskFailure::parse,
                    all -> all.stream().map(TaskFailure::format).collect(Collectors.joining("|")));

    private static final Pattern ENTRY = Pattern.compile("(\\S+) (.+) => (.*)");
    private static final int MAX_LENGTH = 500;

    public static TaskFailure ofReports(String cause, String advice) {
        return new TaskFailure(
                Optional.empty(),
                "reports",
                "The hosts' reports can't be read (%s), so their checks, loads, Xen domains and failures are unknown."
                        .formatted(cause),
                advice);
    }

    public static TaskFailure ofConnection(String cause, String advice) {
        return new TaskFailure(
                Optional.empty(),
                "connection",
                "The connection to Pacemaker is lost (%s), so this state may be out of date."
                        .formatted(cause),
                advice);
    }

    public String summary() {
        return host.map(it -> "systoled on " + it + ": ").orElse("") + problem;
    }

    public String sentence() {
        return summary() + " " + advice;
    }

    private String format() {
        return task + " " + printable(problem) + " => " + printable(advice);
    }

    /// Returns the text as one short line without double quotes, and without the `|` that separates the entries.
    private static String printable(String text) {
        String line = text.replace('"', '\'').replaceAll("[|\\s\\p{Cc}]+", " ");
        return line.length() > MAX_LENGTH ? line.substring(0, MAX_LENGTH) + "..." : line;
    }

    private static Optional<List<TaskFailure>> parse(NodeName host, String text) {
        var failures = new ArrayList<TaskFailure>();
        for (String each : text.split("\\|", -1)) {
            var entry = ENTRY.matcher(each.replaceAll("\\p{Cc}", " "));
            if (entry.matches())
                failures.add(
                        new TaskFailure(
                                Optional.of(host),
                                ForeignText.name(entry.group(1)),
                                ForeignText.plain(entry.group(2)),
                                ForeignText.plain(entry.group(3))));
        }
        return failures.isEmpty() ? Optional.empty() : Optional.of(List.copyOf(failures));
    }
}
