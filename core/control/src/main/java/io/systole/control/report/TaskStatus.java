package io.systole.control.report;

/// Where a recurring task of `systoled` reports each attempt. A failure is logged once, and shown as a [TaskFailure] until the task
/// succeeds.
public interface TaskStatus {
    /// @param problem what does not work, and the cause, as a sentence. Each new text is logged, so leave out times and counters
    /// @param advice  the next step, as a sentence
    void failed(String problem, String advice);

    void succeeded();
}
