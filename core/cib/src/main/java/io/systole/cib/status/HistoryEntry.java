package io.systole.cib.status;

import io.systole.cib.document.Attributed;
import io.systole.model.Interval;
import io.systole.model.LenientParser;
import io.systole.model.OperationKey;
import io.systole.model.StepNumber;
import io.systole.model.Task;
import io.systole.model.TaskName;
import java.util.Map;
import java.util.Optional;

/// One `lrm_rsc_op`: the last result of one operation of one resource on one node.
///
/// Exit codes, call ids and times that are missing or can't be read are −1, as in Pacemaker.
public final class HistoryEntry implements Attributed {
    private final Map<String, String> attributes;
    private final String id;
    private final TaskName task;
    private final Interval interval;
    private final int status;
    private final int exitCode;
    private final int expectedExitCode;
    private final long callId;
    private final long lastChange;
    private final Optional<TransitionKey> transitionKey;

    public HistoryEntry(Map<String, String> attributes) {
        this.attributes = attributes;
        this.id = attributes.getOrDefault("id", "");
        this.task = TaskName.of(attributes.getOrDefault("operation", ""));
        this.interval = new Interval(Math.clamp(number("interval", 0), 0, 0xFFFF_FFFFL));
        this.status =
                Math.clamp(
                        number("op-status", Integer.MIN_VALUE),
                        Integer.MIN_VALUE,
                        Integer.MAX_VALUE);
        this.exitCode = Math.clamp(number("rc-code", -1), Integer.MIN_VALUE, Integer.MAX_VALUE);
        this.transitionKey = TransitionKey.parse(attributes.getOrDefault("transition-key", ""));
        this.expectedExitCode = transitionKey.map(TransitionKey::expectedExitCode).orElse(-1);
        this.callId = number("call-id", -1);
        this.lastChange = number("last-rc-change", -1);
    }

    private long number(String name, long fallback) {
        String text = attributes.get(name);
        return text == null ? fallback : LenientParser.integer(text).orElse(fallback);
    }

    @Override
    public Map<String, String> attributes() {
        return attributes;
    }

    public String id() {
        return id;
    }

    public TaskName task() {
        return task;
    }

    public Interval interval() {
        return interval;
    }

    public boolean isProbe() {
        return task.equals(Task.MONITOR) && !interval.isRecurring();
    }

    /// Whether this records the last failure rather than the last result.
    public boolean isLastFailure() {
        return id.endsWith("_last_failure_0");
    }

    /// The key under which the executor knows the operation.
    public String key() {
        return attributes.getOrDefault("operation_key", id);
    }

    public Optional<OperationKey> operationKey() {
        return OperationKey.parse(key());
    }

    /// The recorded `op-status`. Only −1, 0 and 2 … 11 are valid; an entry with any other status can't be used.
    public int status() {
        return status;
    }

    public int exitCode() {
        return exitCode;
    }

    public int expectedExitCode() {
        return expectedExitCode;
    }

    public long callId() {
        return callId;
    }

    /// When the result last changed, in epoch seconds, or −1.
    public long lastChange() {
        return lastChange;
    }

    public Optional<String> node() {
        return attribute("on_node");
    }

    /// What the plan that ordered the operation has noted for later ones.
    public StepNumber.Note note() {
        long number = transitionKey.isPresent() ? transitionKey.get().action() : 0;
        return interval.isRecurring()
                ? StepNumber.noteInRecurring(number)
                : StepNumber.noteIn(number);
    }

    public Optional<TransitionKey> transitionKey() {
        return transitionKey;
    }

    @Override
    public String toString() {
        return id + " call " + callId + " rc " + exitCode + " status " + status;
    }
}
