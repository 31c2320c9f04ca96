package io.systole.pacemaker.live;

import io.systole.control.cluster.report.TaskFailure;
import io.systole.control.cluster.report.TaskStatus;
import io.systole.model.NodeName;
import io.systole.pacemaker.tools.HostSlowness;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.ToolException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Tracks which tasks of this host's `systoled` are failing. Each failure is logged once, and published as a [TaskFailure]. Any
/// thread may report; one thread publishes.
public final class FailingTasks {
    private final Consumer<String> log;
    private final Map<TaskStatus, TaskFailure> entries = new LinkedHashMap<>();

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
            public void failed(String problem, String usualAdvice) {
                String advice = HostSlowness.advice(problem, usualAdvice);
                var entry = new TaskFailure(Optional.empty(), name, problem, advice);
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
        List<TaskFailure> all;
        synchronized (entries) {
            all = List.copyOf(entries.values());
        }
        if (all.isEmpty() && isWithdrawn) return;
        isWithdrawn = false;
        if (TaskFailure.TYPE.isNew(host, all, tools.reports(TaskFailure.TYPE)))
            tools.publish(TaskFailure.TYPE, all);
        isWithdrawn = all.isEmpty();
    }
}
