package io.systole.pacemaker.live;

import io.systole.cib.document.Element;
import io.systole.control.edit.CibValues;
import io.systole.control.report.TaskFailure;
import io.systole.control.report.TaskStatus;
import io.systole.model.ForeignText;
import io.systole.model.NodeName;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.ToolException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// Tracks which tasks of this host's `systoled` are failing. Each failure is logged once, and published in a private node
/// attribute as `TASK PROBLEM => ADVICE|…`. Any thread may report; one thread publishes.
public final class FailingTasks {
    private static final String ATTRIBUTE = "systole-failures";
    private static final Pattern ENTRY = Pattern.compile("(\\S+) (.+) => (.*)");
    private static final int MAX_LENGTH = 500;

    private final Consumer<String> log;
    private final Map<TaskStatus, String> entries = new LinkedHashMap<>();

    /// Whether the attribute is known to be empty.
    private boolean isWithdrawn;

    public FailingTasks(Consumer<String> log) {
        this.log = log;
    }

    /// Returns a new status for a task to report to. Two statuses are independent, even if they have the same name.
    ///
    /// @param name     one word
    /// @param recovery logged when the task succeeds after a failure; empty if the task logs that itself
    public TaskStatus task(String name, String recovery) {
        return new TaskStatus() {
            @Override
            public void failed(String problem, String advice) {
                String entry = name + " " + printable(problem) + " => " + printable(advice);
                synchronized (entries) {
                    if (entry.equals(entries.put(this, entry))) return;
                }
                log.accept(problem + " " + advice);
            }

            @Override
            public void succeeded() {
                synchronized (entries) {
                    if (entries.remove(this) == null) return;
                }
                if (!recovery.isEmpty()) log.accept(recovery);
            }
        };
    }

    /// Writes the failures to the attribute, but only if its value differs, because all hosts log each change. The value is read
    /// back, because an earlier `systoled` may have left entries, or a restart of Pacemaker may have lost them.
    public void publish(NodeName host, PacemakerTools tools) throws ToolException {
        String text;
        synchronized (entries) {
            text = String.join("|", entries.values());
        }
        if (text.isEmpty() && isWithdrawn) return;
        isWithdrawn = false;
        if (!text.equals(tools.attribute(ATTRIBUTE).getOrDefault(host.value(), "")))
            tools.setPrivateAttribute(ATTRIBUTE, text);
        isWithdrawn = text.isEmpty();
    }

    /// Returns the failures that the hosts report, or one failure that says why they are unknown.
    ///
    /// @param connectionProblem why the CIB may be out of date
    static List<TaskFailure> of(
            PacemakerTools tools, Element document, Optional<String> connectionProblem) {
        String advice = "Check `systemctl status pacemaker` on the host that answers.";
        if (connectionProblem.isPresent())
            return List.of(
                    new TaskFailure(
                            Optional.empty(),
                            "connection",
                            "The connection to Pacemaker is lost (%s), so this state may be out of date."
                                    .formatted(connectionProblem.get()),
                            advice));
        try {
            return reported(tools, document);
        } catch (ToolException failure) {
            return List.of(TaskFailure.ofReports(failure.getMessage(), advice));
        }
    }

    /// Returns the failures of all online hosts.
    private static List<TaskFailure> reported(PacemakerTools tools, Element document)
            throws ToolException {
        Map<String, String> texts = tools.attribute(ATTRIBUTE);
        var failures = new ArrayList<TaskFailure>();
        for (NodeName host : CibValues.clusterNodes(document).keySet()) {
            if (!CibValues.isOnline(document, host)) continue;
            for (String text : texts.getOrDefault(host.value(), "").split("\\|", -1)) {
                var entry = ENTRY.matcher(text.replaceAll("\\p{Cc}", " "));
                if (entry.matches())
                    failures.add(
                            new TaskFailure(
                                    Optional.of(host),
                                    ForeignText.name(entry.group(1)),
                                    ForeignText.plain(entry.group(2)),
                                    ForeignText.plain(entry.group(3))));
            }
        }
        return List.copyOf(failures);
    }

    private static String printable(String text) {
        String line = text.replace('"', '\'').replaceAll("[|\\s\\p{Cc}]+", " ");
        return line.length() > MAX_LENGTH ? line.substring(0, MAX_LENGTH) + "..." : line;
    }
}
