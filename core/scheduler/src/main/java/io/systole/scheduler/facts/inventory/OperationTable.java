package io.systole.scheduler.facts.inventory;

import io.systole.cib.Cib;
import io.systole.cib.config.NameValueBlock;
import io.systole.cib.config.NameValueTable;
import io.systole.cib.config.OperationDefinition;
import io.systole.cib.config.ResourceDefinition;
import io.systole.cib.rule.RuleContext;
import io.systole.cib.rule.RuleDateParser;
import io.systole.model.AgentName;
import io.systole.model.Interval;
import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.model.TaskName;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Resolves the options of operations. From highest to lowest precedence: the attributes of the `op`, its
/// meta-attributes, for probes the timeout of the most frequent monitor, the operation defaults. All rules, and the
/// corrections of single options, mirror Pacemaker.
final class OperationTable {
    private record TaskAndInterval(TaskName task, Interval interval) {}

    /// The part of an operation's options that is the same on all nodes.
    private record Resolved(Optional<OperationDefinition> definition, Map<String, String> meta) {}

    private final ClusterOptions cluster;
    private final Parameters parameters;
    private final RuleContext context;
    private final List<NameValueBlock> defaults;

    /// The instances of a clone share a definition, and so an entry.
    private final IdentityHashMap<ResourceDefinition, Map<TaskAndInterval, Resolved>> tables =
            new IdentityHashMap<>();

    OperationTable(Cib cib, ClusterOptions cluster, Parameters parameters, RuleContext context) {
        this.cluster = cluster;
        this.parameters = parameters;
        this.context = context;
        this.defaults = cib.configuration().operationDefaults();
    }

    OperationOptions options(
            Resource resource, TaskName task, Interval interval, Optional<Node> node) {
        var resolved =
                tables.computeIfAbsent(resource.definition(), _ -> new HashMap<>())
                        .computeIfAbsent(
                                new TaskAndInterval(task, interval),
                                _ -> resolve(resource, task, interval));
        return new OperationOptions(
                resource,
                task,
                interval,
                withFenceDeviceTimeout(resolved.meta(), resource, task, interval, node),
                ownParameters(resolved.definition(), node),
                cluster.fencingEnabled());
    }

    private Resolved resolve(Resource resource, TaskName task, Interval interval) {
        var definition = definition(resource, task, interval);
        return new Resolved(
                definition,
                Collections.unmodifiableMap(meta(resource, definition, task, interval)));
    }

    /// A notification without its own `op` uses the one named `notify`.
    private static Optional<OperationDefinition> definition(
            Resource resource, TaskName task, Interval interval) {
        if (!(resource instanceof Primitive primitive)) return Optional.empty();
        var definition = primitive.operation(task, interval);
        if (definition.isPresent() || !isNotification(task)) return definition;
        return primitive.operation(Task.NOTIFY, Interval.ONCE);
    }

    private static boolean isNotification(TaskName task) {
        return task.toString().contains("notify_") || task.equals(Task.NOTIFIED);
    }

    /// Returns the options that are the same on all nodes, with times in milliseconds. `NameValueTable.fill` adds only
    /// names that are still missing, so the earlier source wins.
    private Map<String, String> meta(
            Resource resource,
            Optional<OperationDefinition> definition,
            TaskName task,
            Interval interval) {
        var agent =
                resource instanceof Primitive primitive
                        ? Optional.of(primitive.agent())
                        : Optional.<AgentName>empty();
        var operationContext = context.forAgent(agent).forOperation(task, interval);
        var table = new LinkedHashMap<String, String>();
        definition.ifPresent(op -> {
            NameValueTable.fill(table, op.metaAttributes(), operationContext);
            table.putAll(op.attributes());
        });
        if (isProbe(task, interval)
                && resource instanceof Primitive primitive
                && !table.containsKey("timeout")) {
            mostFrequentMonitor(primitive)
                    .flatMap(monitor -> monitor.attribute("timeout"))
                    .ifPresent(timeout -> table.put("timeout", timeout));
        }
        NameValueTable.fill(table, defaults, operationContext);

        table.remove("id");
        if (interval.isRecurring()) table.put("interval", Long.toString(interval.millis()));
        else table.remove("interval");
        table.put("timeout", millis(table.getOrDefault("timeout", "")));
        correctOnFail(table, resource, definition, task);
        setStartDelay(table, interval);
        return table;
    }

    static boolean isProbe(TaskName task, Interval interval) {
        return task.equals(Task.MONITOR) && !interval.isRecurring();
    }

    private static Optional<OperationDefinition> mostFrequentMonitor(Primitive primitive) {
        OperationDefinition mostFrequent = null;
        for (OperationDefinition operation : primitive.operations()) {
            if (!operation.task().equals(Task.MONITOR) || !operation.isEnabled()) continue;
            if (!operation.interval().isRecurring()) continue;
            if (mostFrequent == null
                    || operation.interval().millis() < mostFrequent.interval().millis())
                mostFrequent = operation;
        }
        return Optional.ofNullable(mostFrequent);
    }

    private static String millis(String timeout) {
        return Long.toString(Interval.timeout(timeout).toMillis());
    }

    /// For starts and probes of fence devices `pcmk_monitor_timeout` overrides the timeout.
    private Map<String, String> withFenceDeviceTimeout(
            Map<String, String> meta,
            Resource resource,
            TaskName task,
            Interval interval,
            Optional<Node> node) {
        if (!(resource instanceof Primitive primitive) || !primitive.isFenceDevice()) return meta;
        if (!task.equals(Task.START) && !isProbe(task, interval)) return meta;
        String timeout = parameters.of(primitive, node).get("pcmk_monitor_timeout");
        if (timeout == null) return meta;
        var changed = new LinkedHashMap<>(meta);
        changed.put("timeout", millis(timeout));
        return Collections.unmodifiableMap(changed);
    }

    /// Returns the instance attributes of the `op` itself, as they apply on the node; empty without a node.
    Map<String, String> ownParameters(
            Resource resource, TaskName task, Interval interval, Optional<Node> node) {
        return ownParameters(definition(resource, task, interval), node);
    }

    private Map<String, String> ownParameters(
            Optional<OperationDefinition> definition, Optional<Node> node) {
        if (definition.isEmpty() || node.isEmpty()) return Map.of();
        var blocks = definition.get().instanceAttributes();
        if (blocks.isEmpty()) return Map.of();
        var table = new LinkedHashMap<String, String>();
        NameValueTable.fill(table, blocks, context.onNode(node.get().attributes()));
        return Collections.unmodifiableMap(table);
    }

    /// Removes `on-fail` values that are invalid for the operation, so that the default applies. A failed stop can't be
    /// answered by anything that needs another stop or a demotion, and `demote` is valid only for a promotion or a monitor
    /// of the promoted role. A failed deletion of a history is always ignored.
    private static void correctOnFail(
            Map<String, String> table,
            Resource resource,
            Optional<OperationDefinition> definition,
            TaskName task) {
        String wanted = table.get("on-fail");
        switch (task) {
            case Task.STOP -> {
                if (isAnyOf(wanted, "standby", "demote", "stop")) table.remove("on-fail");
            }
            case Task.FORGET_HISTORY -> table.put("on-fail", "ignore");
            case Task.DEMOTE -> {
                if (wanted == null) {
                    onFailOfPromotedMonitor(resource)
                            .ifPresent(onFail -> table.put("on-fail", onFail));
                } else if (isAnyOf(wanted, "demote")) {
                    table.remove("on-fail");
                }
            }
            default -> {
                if (isAnyOf(wanted, "demote")
                        && definition.filter(OperationTable::mayDemote).isEmpty()) {
                    table.remove("on-fail");
                }
            }
        }
    }

    private static boolean isAnyOf(@Nullable String text, String... words) {
        for (String word : words) if (word.equalsIgnoreCase(text)) return true;
        return false;
    }

    private static boolean mayDemote(OperationDefinition operation) {
        return operation.task().equals(Task.PROMOTE) || isMonitorOfPromoted(operation);
    }

    private static boolean isMonitorOfPromoted(OperationDefinition operation) {
        return operation.task().equals(Task.MONITOR)
                && operation.interval().isRecurring()
                && Role.parse(operation.attribute("role", "")) == Role.PROMOTED;
    }

    /// A failed demotion is handled like a failure of the *last* monitor of the promoted role that sets `on-fail` (a
    /// quirk of Pacemaker).
    private static Optional<String> onFailOfPromotedMonitor(Resource resource) {
        if (!(resource instanceof Primitive primitive)) return Optional.empty();
        Optional<String> last = Optional.empty();
        for (OperationDefinition operation : primitive.operations()) {
            var onFail = operation.attribute("on-fail");
            if (onFail.isEmpty() || onFail.get().equalsIgnoreCase("demote")) continue;
            if (isMonitorOfPromoted(operation) && operation.isEnabled()) last = onFail;
        }
        return last;
    }

    /// Converts `start-delay` to milliseconds. Without that option, `interval-origin` delays a recurring operation until
    /// the next time that is a whole number of intervals away from the origin.
    private void setStartDelay(Map<String, String> table, Interval interval) {
        String delay = table.get("start-delay");
        if (delay != null) {
            long millis = Interval.parse(delay).map(Interval::millis).orElse(0L);
            table.put("start-delay", Long.toString(Math.min(millis, Integer.MAX_VALUE)));
            return;
        }
        String origin = table.get("interval-origin");
        if (origin == null || !interval.isRecurring()) return;
        RuleDateParser.parse(origin, context.now())
                .ifPresent(from -> {
                    long seconds = Math.max(interval.millis() / 1000, 1);
                    long sinceLastRun =
                            (context.now().getEpochSecond() - from.getEpochSecond()) % seconds;
                    // The remainder is negative if the origin is still ahead.
                    long wait = sinceLastRun <= 0 ? -sinceLastRun : seconds - sinceLastRun;
                    table.put("start-delay", Long.toString(wait * 1000));
                });
    }
}
