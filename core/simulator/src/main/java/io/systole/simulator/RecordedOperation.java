package io.systole.simulator;

import io.systole.cib.document.Element;
import io.systole.cib.status.TransitionKey;
import io.systole.model.AgentName;
import io.systole.model.ExecutionStatus;
import io.systole.model.OperationKey;
import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.transition.Step;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Builds the history entries (`lrm_rsc_op`) that record the result of a simulated operation, as Pacemaker's controller does.
///
/// @param entryId the id of the entry; empty if the id is derived from the result
/// @param extra   further attributes, after the others
public record RecordedOperation(
        OperationKey key, AgentName agent, Optional<String> entryId, Map<String, String> extra) {
    /// The earlier name of the operation that [Task#RELOAD] stands for.
    private static final TaskName OLD_RELOAD = TaskName.of("reload");

    static RecordedOperation of(OperationKey key, AgentName agent) {
        return new RecordedOperation(
                key,
                agent,
                // A migration gets an entry of its own, named after its key.
                key.task().isMigration() ? Optional.of(key.toString()) : Optional.empty(),
                Map.of());
    }

    /// Creates the operation of a step. After a reload the resource counts as started with its new parameters.
    public static RecordedOperation of(Step step) {
        var resource = step.resource().orElseThrow();
        boolean reloads =
                step.operation().equals(OLD_RELOAD) || step.operation().equals(Task.RELOAD);
        TaskName task = reloads ? Task.START : step.operation();
        var key = new OperationKey(resource.id(), task, step.intervalMillis());
        var operation =
                of(key, new AgentName(resource.standard(), resource.provider(), resource.type()));
        if (task.isMigration())
            for (String end : List.of("migrate_source", "migrate_target"))
                operation = operation.with(end, step.meta(end));
        if (task.equals(Task.NOTIFY)) {
            String phase = step.meta("notify_type").orElse("n/a");
            String about = step.meta("notify_operation").orElse("n/a");
            operation = operation.inEntry(phase + "_notify_" + about);
        }
        return operation.with("op-digest", Optional.of(step.parameterDigest()));
    }

    /// Returns this operation, to be recorded in an entry of its own with the id `RESOURCE_NAME_0`.
    RecordedOperation inEntry(String name) {
        return new RecordedOperation(key, agent, Optional.of(id(name)), extra);
    }

    RecordedOperation with(String attribute, Optional<String> value) {
        var more = new LinkedHashMap<>(extra);
        value.ifPresent(it -> more.put(attribute, it));
        return new RecordedOperation(key, agent, entryId, more);
    }

    public Element emptyHistory() {
        var element = Element.of("lrm_resource", "id", key.resource(), "class", agent.standard());
        if (!agent.provider().isEmpty()) element = element.with("provider", agent.provider());
        return element.with("type", agent.type());
    }

    /// Returns the history entries for a result. Each replaces an existing entry with the same id.
    ///
    /// @param call the number of the operation on its node (`call-id`)
    public List<Element> entries(
            String node, TransitionKey transition, long call, AgentResult result) {
        boolean isPending = result.status() == ExecutionStatus.PENDING;
        var attributes = new LinkedHashMap<String, String>();
        // The id is set below. This only makes it the first attribute.
        attributes.put("id", "");
        attributes.put("operation_key", key.toString());
        attributes.put("operation", key.task().toString());
        attributes.put("crm-debug-origin", "crm_simulate");
        attributes.put("crm_feature_set", "3.20.5");
        attributes.put("transition-key", transition.toString());
        attributes.put(
                "transition-magic",
                result.status().code() + ":" + result.exitCode() + ";" + transition);
        attributes.put("exit-reason", result.reason());
        attributes.put("on_node", node);
        attributes.put("call-id", isPending ? "-1" : Long.toString(call));
        attributes.put("rc-code", Integer.toString(result.exitCode()));
        attributes.put("op-status", Integer.toString(result.status().code()));
        attributes.put("interval", Long.toString(key.intervalMillis()));
        attributes.put("last-rc-change", Long.toString(result.began().getEpochSecond()));
        attributes.put("exec-time", Long.toString(result.took().toMillis()));
        attributes.put("queue-time", "0");
        attributes.putAll(extra);
        var entry = Element.of("lrm_rsc_op", attributes, List.of());
        boolean failed = !isPending && !result.isAsExpected(transition.expectedExitCode());
        return entryIds(failed).stream().map(id -> entry.with("id", id)).toList();
    }

    /// A failed one-time operation gets two entries: as the last failure, and as the last result.
    private List<String> entryIds(boolean failed) {
        if (entryId.isPresent()) return List.of(entryId.get());
        if (key.intervalMillis() > 0) return List.of(failed ? id("last_failure") : key.toString());
        return failed ? List.of(id("last_failure"), id("last")) : List.of(id("last"));
    }

    private String id(String name) {
        return key.resource() + "_" + name + "_0";
    }
}
