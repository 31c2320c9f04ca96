package io.systole.control.cluster.report;

/// Receives the result of each attempt of a recurring task of `systoled`. A failure is logged once, and shown as a [TaskFailure]
/// until the task succeeds.
public interface TaskStatus {
    /// Reports a failed attempt.
    ///
    /// @param problem what does not work, and the cause, as a sentence. Each new text is logged, so leave out times and counters
    /// @param advice  the next step, as a sentence
    void failed(String problem, String advice);

    /// Reports a successful attempt, which clears an earlier failure.
    void succeeded();
}
