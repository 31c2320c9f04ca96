package io.systole.clusters;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// One operation in a node's history of a resource. It was successful, unless a test says otherwise.
public final class PastOperation {
    /// The digest of a resource without parameters.
    public static final String NO_PARAMETERS = "f2317cad3d54cec5d7d7aa7d0bf35cf8";

    private final String task;
    private final Map<String, String> more = new LinkedHashMap<>();
    private Optional<String> slot = Optional.empty();
    private int step = 1;
    private long interval;
    private int call = 1;
    private int exitCode;
    private int expected;
    private int status;

    private PastOperation(String task) {
        this.task = task;
    }

    public static PastOperation op(String task) {
        return new PastOperation(task);
    }

    public PastOperation every(long millis) {
        interval = millis;
        return this;
    }

    public PastOperation call(int number) {
        call = number;
        return this;
    }

    /// @param second of its last change, since 1970
    public PastOperation at(long second) {
        return with("last-rc-change", Long.toString(second));
    }

    /// Returned this code, as expected.
    public PastOperation rc(int code) {
        return rc(code, code);
    }

    public PastOperation rc(int code, int expectedCode) {
        exitCode = code;
        expected = expectedCode;
        return this;
    }

    public PastOperation pending() {
        call = -1;
        exitCode = 193;
        status = -1;
        return this;
    }

    /// Recorded as the last failure, which a later success doesn't replace.
    public PastOperation lastFailure() {
        return recordedAs("last_failure_0");
    }

    /// @param suffix of the entry's id, such as `last_0`
    public PastOperation recordedAs(String suffix) {
        slot = Optional.of(suffix);
        return this;
    }

    /// @param number of its step in the transition, which may carry a note
    public PastOperation step(int number) {
        step = number;
        return this;
    }

    /// @param code the executor's: 2 is a timeout
    public PastOperation status(int code) {
        status = code;
        return this;
    }

    /// Part of a live migration between these nodes.
    public PastOperation migrating(String source, String target) {
        return with("migrate_source", source).with("migrate_target", target);
    }

    /// Sets any attribute.
    public PastOperation with(String name, String value) {
        more.put(name, value);
        return this;
    }

    String xml(String resource, String node) {
        String key = "%s_%s_%d".formatted(resource, task, interval);
        String transition =
                "%d:1:%d:11111111-2222-3333-4444-555555555555".formatted(step, expected);
        var attributes = new LinkedHashMap<String, String>();
        attributes.put("id", slot.map(it -> resource + "_" + it).orElse(key));
        attributes.put("operation_key", key);
        attributes.put("operation", task);
        attributes.put("interval", Long.toString(interval));
        attributes.put("call-id", Integer.toString(call));
        attributes.put("rc-code", Integer.toString(exitCode));
        attributes.put("op-status", Integer.toString(status));
        attributes.put("on_node", node);
        attributes.put("transition-key", transition);
        attributes.put("transition-magic", "%d:%d;%s".formatted(status, exitCode, transition));
        attributes.putAll(more);
        var text = new StringBuilder("<lrm_rsc_op");
        attributes.forEach((name, value) -> text.append(" %s='%s'".formatted(name, value)));
        return text.append("/>").toString();
    }
}
