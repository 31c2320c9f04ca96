package io.systole.scheduler.facts.inventory;

import io.systole.cib.Cib;
import io.systole.cib.rule.RuleContext;
import io.systole.model.Interval;
import io.systole.model.Policy;
import io.systole.model.TaskName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// The nodes and resources to schedule, with their effective options and with clones and bundles expanded to instances.
/// [InventoryBuilder] builds it from a CIB, and all later stages read it.
public final class Inventory {
    private final Cib cib;
    private final Instant now;
    private final Policy policy;
    private final ClusterOptions options;
    private final List<Node> nodes;
    private final List<Resource> topLevel;
    private final List<Resource> all;
    private final List<Primitive> primitives = new ArrayList<>();
    private final Map<String, Resource> byId = new HashMap<>();
    private final Parameters parameters;
    private final OperationTable operations;
    private final List<CopyLimit> copyLimits;

    Inventory(InventoryBuilder builder, Parameters parameters, List<CopyLimit> copyLimits) {
        this.cib = builder.cib();
        this.now = builder.now();
        this.policy = builder.policy();
        this.options = builder.options();
        this.nodes = List.copyOf(builder.nodes());
        this.topLevel = List.copyOf(builder.topLevel());
        this.all = List.copyOf(builder.all());
        this.parameters = parameters;
        this.operations = builder.operations();
        this.copyLimits = List.copyOf(copyLimits);
        for (Resource resource : all) {
            byId.putIfAbsent(resource.id(), resource);
            if (resource instanceof Primitive primitive) primitives.add(primitive);
        }
    }

    /// Expands the configuration. Reading the status then adds the resources that are known only from histories.
    public static InventoryBuilder expand(Cib cib, Instant now, Policy policy) {
        return InventoryBuilder.open(cib, now, policy);
    }

    /// Returns the scheduling policy that is set in the CIB. An invalid value counts as not set.
    public static Optional<Policy> configuredPolicy(Cib cib, Instant now) {
        var options = ClusterOptionsReader.read(cib, RuleContext.at(now, _ -> {}), now);
        return options.raw("scheduling-policy")
                .map(word -> word.toLowerCase(Locale.ROOT))
                .flatMap(Policy::named);
    }

    public Cib cib() {
        return cib;
    }

    public Instant now() {
        return now;
    }

    /// The scheduling policy. It is checked wherever the behaviour may deviate from Pacemaker.
    public Policy policy() {
        return policy;
    }

    public ClusterOptions options() {
        return options;
    }

    /// All nodes in natural name order.
    public List<Node> nodes() {
        return nodes;
    }

    public boolean hasRemoteNodes() {
        for (Node node : nodes) if (node.isPacemakerRemote()) return true;
        return false;
    }

    public Optional<Node> node(String name) {
        for (Node node : nodes) if (node.name().isSame(name)) return Optional.of(node);
        return Optional.empty();
    }

    /// Top-level resources: by descending priority, then in configuration order; removed ones last.
    public List<Resource> topLevel() {
        return topLevel;
    }

    /// Every resource; `all().get(resource.index()) == resource`.
    public List<Resource> all() {
        return all;
    }

    /// The primitives among [#all], in the same order.
    public List<Primitive> primitives() {
        return Collections.unmodifiableList(primitives);
    }

    /// The resource with this internal id.
    public Optional<Resource> resource(String id) {
        return Optional.ofNullable(byId.get(id));
    }

    /// Clones and bundles that have fewer instances than requested.
    public List<CopyLimit> copyLimits() {
        return copyLimits;
    }

    /// Returns instance attributes as they apply on the node, or without regard to any node.
    public Map<String, String> parameters(Resource resource, Optional<Node> node) {
        return parameters.of(resource, node);
    }

    /// Returns the options of an operation that does not recur, without regard to any node.
    public OperationOptions operation(Resource resource, TaskName task) {
        return operations.options(resource, task, Interval.ONCE, Optional.empty());
    }

    OperationTable operations() {
        return operations;
    }

    /// Whether there is a fence device, or a watchdog in its place.
    public boolean hasFenceDevice() {
        return options.haveWatchdog() || primitives.stream().anyMatch(Primitive::isFenceDevice);
    }
}
