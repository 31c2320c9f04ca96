package io.systole.bench;

import io.systole.cib.document.Element;
import io.systole.cib.status.TransitionKey;
import io.systole.model.ExecutionStatus;
import io.systole.model.ExitCode;
import io.systole.model.OperationKey;
import io.systole.model.ParameterDigest;
import io.systole.model.Task;
import io.systole.simulator.AgentResult;
import io.systole.simulator.NodeStateEditor;
import io.systole.simulator.RecordedOperation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.TreeMap;

/// Builds the status section of a generated CIB: all hosts are online, and everything runs where the [ClusterLayout] says.
///
/// Operations carry digests of their parameters, so that a scheduler has to compare them, as in a real cluster.
final class StatusWriter {
    static final String FEATURES = "3.16.1";

    /// The time for which to schedule; all operations are an hour older.
    static final String NOW = "1760000000";

    private static final Instant THEN = Instant.ofEpochSecond(Long.parseLong(NOW) - 3600);
    private static final String UUID = "a1b2c3d4-0000-4000-8000-0123456789ab";

    private final ClusterShape shape;
    private final ClusterLayout layout;
    private int calls;

    StatusWriter(ClusterShape shape, ClusterLayout layout) {
        this.shape = shape;
        this.layout = layout;
    }

    Element status() {
        var states = new ArrayList<Element>();
        for (int host = 0; host < shape.hosts(); host++) states.add(state(host));
        return Element.of("status").withChildren(states);
    }

    private Element state(int host) {
        String id = Integer.toString(host + 1);
        var empty =
                Element.of("node_state", "id", id, "uname", GeneratedNames.host(host))
                        .adding(Element.of("lrm", "id", id).adding(Element.of("lrm_resources")));
        var node =
                new NodeStateEditor(empty)
                        .setOnline(true)
                        .setExpected(true)
                        .set("crm-debug-origin", "do_state_transition");
        if (shape.history() == ClusterShape.History.NONE) return node.freeze();
        for (int other = 0; other < shape.hosts(); other++)
            history(node, host, GeneratedResource.fence(other), fenceHost(other) == host);
        history(node, host, GeneratedResource.STORAGE, true);
        for (int vm = 0; vm < shape.vms(); vm++)
            history(node, host, GeneratedResource.vm(vm), layout.hostOf(vm) == host);
        return node.freeze();
    }

    /// A fence device runs on the next host, or on the one after it if the next one is drained.
    private int fenceHost(int target) {
        int next = (target + 1) % shape.hosts();
        return next == layout.drained() ? (next + 1) % shape.hosts() : next;
    }

    private void history(NodeStateEditor node, int host, GeneratedResource resource, boolean runs) {
        if (runs) {
            record(node, host, resource, Task.START, 0, ExitCode.OK);
            record(
                    node,
                    host,
                    resource,
                    Task.MONITOR,
                    resource.monitorSeconds() * 1000L,
                    ExitCode.OK);
        } else if (shape.history() == ClusterShape.History.PROBED)
            record(node, host, resource, Task.MONITOR, 0, ExitCode.NOT_RUNNING);
    }

    private void record(
            NodeStateEditor node,
            int host,
            GeneratedResource resource,
            Task task,
            long interval,
            int exitCode) {
        var parameters = new TreeMap<>(resource.parameters());
        if (interval > 0)
            parameters.put(
                    ParameterDigest.TIMEOUT, Long.toString(resource.timeoutSeconds() * 1000L));
        var extra = new LinkedHashMap<String, String>();
        extra.put("crm-debug-origin", "do_update_resource");
        extra.put("crm_feature_set", FEATURES);
        extra.put("op-digest", ParameterDigest.of(parameters));
        var key = new OperationKey(resource.id(), task, interval);
        var operation = new RecordedOperation(key, resource.agent(), Optional.empty(), extra);
        var transition = new TransitionKey(++calls, 1, exitCode, UUID);
        var result =
                new AgentResult(ExecutionStatus.DONE, exitCode, "", THEN, Duration.ofMillis(20));
        node.replaceEntries(
                operation.emptyHistory(),
                operation.entries(GeneratedNames.host(host), transition, calls, result));
    }
}
