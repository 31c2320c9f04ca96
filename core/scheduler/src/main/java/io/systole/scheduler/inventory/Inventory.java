package io.systole.scheduler.inventory;

import io.systole.cib.Cib;
import io.systole.cib.rule.RuleContext;
import io.systole.model.Policy;
import java.time.Instant;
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
    private final Map<String, Resource> byId = new HashMap<>();
    private final Parameters parameters;
    private final OperationTable operations;
    private final List<CopyLimit> copyLimits;

    Inventory(
            Cib cib,
            Instant now,
            Policy policy,
            ClusterOptions options,
            List<Node> nodes,
            List<Resource> topLevel,
            List<Resource> all,
            Parameters parameters,
            OperationTable operations,
            List<CopyLimit> copyLimits) {
        this.cib = cib;
        this.now = now;
        this.policy = policy;
        this.options = options;
        this.nodes = List.copyOf(nodes);
        this.topLevel = List.copyOf(topLevel);
        this.all = List.copyOf(all);
        this.parameters = parameters;
        this.operations = operations;
        this.copyLimits = List.copyOf(copyLimits);
        for (Resource resource : all) byId.putIfAbsent(resource.id(), resource);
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

    OperationTable operations() {
        return operations;
    }

    /// Whether there is a fence device, or a watchdog in its place.
    public boolean hasFenceDevice() {
        if (options.haveWatchdog()) return true;
        for (Resource resource : all)
            if (resource instanceof Primitive primitive && primitive.isFenceDevice()) return true;
        return false;
    }
}
