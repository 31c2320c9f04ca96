package io.systole.scheduler.facts.inventory;

import io.systole.cib.config.Sbd;
import io.systole.model.Interval;
import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.model.TaskName;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/// The effective options of one operation of a resource, such as its timeout, its parameters and `on-fail`.
///
/// Also covers operations without configuration, and the pseudo-actions of groups, clones and bundles.
public final class OperationOptions {
    private final Resource resource;
    private final TaskName task;
    private final Interval interval;
    private final Map<String, String> meta;
    private final Map<String, String> parameters;
    private final boolean fencingEnabled;

    OperationOptions(
            Resource resource,
            TaskName task,
            Interval interval,
            Map<String, String> meta,
            Map<String, String> parameters,
            boolean fencingEnabled) {
        this.resource = resource;
        this.task = task;
        this.interval = interval;
        this.meta = meta;
        this.parameters = parameters;
        this.fencingEnabled = fencingEnabled;
    }

    public static OperationOptions of(
            Inventory inventory,
            Resource resource,
            TaskName task,
            Interval interval,
            Optional<Node> node) {
        return inventory.operations().options(resource, task, interval, node);
    }

    /// All meta-attributes of the operation. `timeout` (always set), `interval` (if it recurs) and `start-delay` are in
    /// milliseconds, the others as configured.
    public Map<String, String> meta() {
        return meta;
    }

    /// Instance attributes of the operation itself; empty if no node is given.
    public Map<String, String> parameters() {
        return parameters;
    }

    /// Returns the timeout; the default of 20 s is Pacemaker's.
    public Duration timeout() {
        return Duration.ofMillis(Long.parseLong(meta.getOrDefault("timeout", "20000")));
    }

    /// Returns the response to a failure: `on-fail`, or its default. As in Pacemaker, a failure of an established connection
    /// to a remote node resets that node by default, and only stops the connection if the connection is unmanaged.
    ///
    /// @param managed whether the cluster may act on the resource
    public OnFail onFail(boolean managed) {
        // A connection with a launcher is that of a guest node.
        boolean isRemoteNodeConnection =
                resource instanceof Primitive primitive
                        && primitive.isConnection()
                        && primitive.launcher().isEmpty();
        // During a probe or start the connection is not established yet.
        boolean resetsRemote =
                isRemoteNodeConnection
                        && !OperationTable.isProbe(task, interval)
                        && !task.equals(Task.START);
        if (resetsRemote && !managed) return OnFail.STOP;
        OnFail usual = resetsRemote ? OnFail.RESET_REMOTE : OnFail.defaultFor(task, fencingEnabled);
        // The default for a resource inside a VM or container is to restart that.
        return configured().orElse(hasLauncher() ? OnFail.RESTART_CONTAINER : usual);
    }

    /// Whether SBD would reset the host within seconds of a failure, however the plan handles that failure.
    public boolean failureResetsHost(ClusterOptions cluster) {
        return cluster.sbd() == Sbd.WATCHDOG_ONLY && onFail(/* managed= */ true) == OnFail.FENCE;
    }

    /// Returns the configured `on-fail`. `restart-container` is ignored outside a container, and `fence` becomes `stop` if
    /// fencing is disabled.
    private Optional<OnFail> configured() {
        return Optional.ofNullable(meta.get("on-fail"))
                .flatMap(OnFail::parse)
                .filter(it -> it != OnFail.RESTART_CONTAINER || hasLauncher())
                .map(it -> it == OnFail.FENCE && !fencingEnabled ? OnFail.STOP : it);
    }

    private boolean hasLauncher() {
        return resource instanceof Primitive primitive && primitive.launcher().isPresent();
    }

    /// Returns the role to recover to after a failure; STARTED means no particular one. A reset connection with a
    /// `reconnect_interval` stays stopped, because it must wait for that interval.
    public Role roleAfter(OnFail strategy) {
        if (strategy == OnFail.STOP) return Role.STOPPED;
        if (strategy == OnFail.RESET_REMOTE && resource.options().reconnectInterval().isPresent())
            return Role.STOPPED;
        return task.equals(Task.PROMOTE) ? Role.UNPROMOTED : Role.STARTED;
    }
}
