package io.systole.scheduler.facts.inventory;

import io.systole.cib.Cib;
import io.systole.cib.config.NameValueBlock;
import io.systole.cib.config.ResourceDefinition.PrimitiveDefinition;
import io.systole.cib.rule.RuleContext;
import io.systole.cib.rule.RuleContext.Changes;
import io.systole.cib.status.ResourceHistory;
import io.systole.model.Interval;
import io.systole.model.Policy;
import io.systole.model.Score;
import io.systole.model.TaskName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Builds the [Inventory] from the configuration in a CIB. Nodes and resources can still be added while the histories are read.
///
/// Each resource gets the next index when it is created, parents before children.
public final class InventoryBuilder {
    private final Cib cib;
    private final Instant now;
    private final Policy policy;
    private final NextChange changes;
    private final NextChange ruleChanges;
    private final ClusterOptions options;
    private final NodeRegistry nodes;
    private final List<Resource> all = new ArrayList<>();
    private final List<Resource> topLevel = new ArrayList<>();
    private final Map<String, List<Resource>> byId = new HashMap<>();
    private final Parameters parameters;
    private final OperationTable operations;
    private final ResourceBuilder builder;
    private final List<CopyLimit> copyLimits = new ArrayList<>();
    private boolean hasFenceResource;

    private InventoryBuilder(Cib cib, Instant now, Policy policy) {
        this.cib = cib;
        this.now = now;
        this.policy = policy;
        this.changes = new NextChange(now);
        this.ruleChanges = new NextChange(now);
        var context = RuleContext.at(now, ruleChanges);
        this.options = ClusterOptionsReader.read(cib, context, now);
        this.nodes = new NodeRegistry(cib, options, context);
        this.parameters = new Parameters(context);
        this.operations = new OperationTable(cib, options, parameters, context);
        this.builder = new ResourceBuilder(this, context, parameters);
    }

    static InventoryBuilder open(Cib cib, Instant now, Policy policy) {
        var inventoryBuilder = new InventoryBuilder(cib, now, policy);
        inventoryBuilder.readConfiguration();
        return inventoryBuilder;
    }

    /// Creates the configured resources and the implicit connections of guest nodes, links them, and sorts them by
    /// priority.
    private void readConfiguration() {
        var guestConnections = GuestNodes.find(cib, nodes);
        for (var definition : cib.configuration().resources()) builder.topLevel(definition);
        for (var connection : guestConnections) builder.topLevel(connection);
        forEachPrimitive(this::resolveLauncher);
        for (Resource resource : topLevel) {
            if (resource instanceof Primitive primitive && primitive.isConnection())
                link(primitive);
        }
        topLevel.sort(Comparator.comparingInt(Resource::priority).reversed());
    }

    /// Gives the primitive its launcher: the VM or container that its meta-attribute `container` names.
    private void resolveLauncher(Primitive primitive) {
        if (primitive.launcher().isPresent()) return;
        primitive
                .meta("container")
                .filter(id -> !id.equals(primitive.id()))
                .flatMap(this::primitive)
                .ifPresent(primitive::setLauncher);
    }

    /// Links a connection to the node of the same name, if there is one.
    private void link(Primitive connection) {
        nodes.named(connection.id()).ifPresent(node -> link(connection, node));
    }

    /// Links a remote node and its connection resource. If a VM or container launches the connection, the node is a guest
    /// node, and rules see Pacemaker's built-in attribute `#kind=container`.
    void link(Primitive connection, Node node) {
        node.setConnection(connection);
        connection.setRemoteNode(node);
        if (connection.launcher().isPresent()) {
            if (node.kind() == Node.Kind.REMOTE) node.setKind(Node.Kind.GUEST);
            node.mutableAttributes().put("#kind", "container");
        }
    }

    public Cib cib() {
        return cib;
    }

    public Instant now() {
        return now;
    }

    public Policy policy() {
        return policy;
    }

    public ClusterOptions options() {
        return options;
    }

    /// Returns the collector of instants at which the decision may change without a new CIB, such as the end of a backoff.
    /// Instants that come from rules are in [#ruleChanges].
    public Changes changes() {
        return changes;
    }

    /// Returns the collector of instants at which the results of rules may change.
    public Changes ruleChanges() {
        return ruleChanges;
    }

    /// Returns the earliest future instant in [#changes] and [#ruleChanges].
    public Optional<Instant> nextChange() {
        return Stream.of(changes, ruleChanges)
                .flatMap(kind -> kind.earliest().stream())
                .min(Comparator.naturalOrder());
    }

    /// Returns the earliest future instant in [#changes] alone.
    public Optional<Instant> nextRetry() {
        return changes.earliest();
    }

    /// All nodes so far, in natural name order.
    public List<Node> nodes() {
        return nodes.nodes();
    }

    public Optional<Node> node(String name) {
        return nodes.named(name);
    }

    public Optional<Node> nodeWithId(String id) {
        return nodes.withId(id);
    }

    /// The DC (designated controller), if the CIB names a known node.
    public Optional<Node> dc() {
        return nodes.dc();
    }

    /// Adds the transient attributes from the status to the configured ones.
    public void addTransient(
            Node node, List<NameValueBlock> attributes, List<NameValueBlock> utilization) {
        nodes.addTransient(node, attributes, utilization);
    }

    /// Top-level resources so far: by descending priority, those found in history last.
    public List<Resource> topLevel() {
        return Collections.unmodifiableList(topLevel);
    }

    /// Calls the action for every primitive so far, in the order of [#topLevel].
    public void forEachPrimitive(Consumer<Primitive> action) {
        for (Resource resource : topLevel) resource.forEachPrimitive(action);
    }

    /// Every resource so far, by index.
    public List<Resource> all() {
        return Collections.unmodifiableList(all);
    }

    /// The resource with this internal id.
    public Optional<Resource> resource(String id) {
        var named = resources(id);
        return named.isEmpty() ? Optional.empty() : Optional.of(named.getFirst());
    }

    /// The resource with this internal id, and removed ones with the same id.
    public List<Resource> resources(String id) {
        return byId.getOrDefault(id, List.of());
    }

    private Optional<Primitive> primitive(String id) {
        return resource(id).filter(Primitive.class::isInstance).map(Primitive.class::cast);
    }

    /// Whether `a` comes before `b`: parents before children, siblings and top-level resources in their own order.
    public boolean precedes(Resource a, Resource b) {
        var pathOfA = a.lineage().reversed();
        var pathOfB = b.lineage().reversed();
        for (int depth = 0; depth < Math.min(pathOfA.size(), pathOfB.size()); depth++) {
            var stepOfA = pathOfA.get(depth);
            var stepOfB = pathOfB.get(depth);
            if (stepOfA == stepOfB) continue;
            var siblings = depth == 0 ? topLevel : pathOfA.get(depth - 1).children();
            return siblings.indexOf(stepOfA) < siblings.indexOf(stepOfB);
        }
        return pathOfA.size() < pathOfB.size();
    }

    /// Whether there is a fence device, or a watchdog in its place.
    public boolean hasFenceDevice() {
        return options.haveWatchdog() || hasFenceResource;
    }

    /// Adds a clone instance, for a history that no existing instance can take.
    public Resource addInstance(Clone clone) {
        return builder.addInstance(clone);
    }

    /// Adds a resource that is known only from a history, because it was removed from the configuration. A removed
    /// connection also gets a remote node, whose id and name are the connection's id.
    public Primitive addRemoved(ResourceHistory history) {
        var definition =
                new PrimitiveDefinition(
                        history.attributes(),
                        /* metaAttributes= */ List.of(),
                        /* instanceAttributes= */ List.of(),
                        /* utilization= */ List.of(),
                        /* operations= */ List.of(),
                        /* template= */ Optional.empty());
        var primitive = builder.primitive(definition, ResourceBuilder.Place.REMOVED);
        if (primitive.isConnection()) {
            link(primitive, obtainRemoteNode(primitive.id(), Score.ZERO));
        }
        return primitive;
    }

    /// Sets the launcher (the containing VM or container) of a resource that is known only from a history.
    public void setLauncher(Primitive resource, Primitive launcher) {
        resource.setLauncher(launcher);
        resource.remoteNode()
                .filter(node -> node.kind() == Node.Kind.REMOTE)
                .ifPresent(node ->
                        node.setKind(launcher.isBundled() ? Node.Kind.BUNDLE : Node.Kind.GUEST));
    }

    /// Returns instance attributes as they apply on the node, or without regard to any node.
    public Map<String, String> parameters(Resource resource, Optional<Node> node) {
        return parameters.of(resource, node);
    }

    /// Returns the options of an operation as they apply on the node, or without regard to any node.
    public OperationOptions operation(
            Resource resource, TaskName task, Interval interval, Optional<Node> node) {
        return operations.options(resource, task, interval, node);
    }

    /// Returns only the instance attributes of the operation itself.
    public Map<String, String> ownParameters(
            Resource resource, TaskName task, Interval interval, Node node) {
        return operations.ownParameters(resource, task, interval, Optional.of(node));
    }

    /// Returns the finished inventory, with the nodes and resources that were added so far.
    public Inventory freeze() {
        return new Inventory(this, parameters, copyLimits);
    }

    /// Records a [CopyLimit] if fewer instances are created than requested.
    void noteCopies(String resource, int asked, int made) {
        if (made < asked) copyLimits.add(new CopyLimit(resource, asked, made));
    }

    /// Returns the node of that name, which is added as a remote node if there is none.
    Node obtainRemoteNode(String name, Score score) {
        return nodes.named(name).orElseGet(() -> nodes.add(name, name, Node.Kind.REMOTE, score));
    }

    int nextIndex() {
        return all.size();
    }

    OperationTable operations() {
        return operations;
    }

    /// Adds a new resource; it must be called for each one. It also notes how many nodes exist, because some
    /// of Pacemaker's rules ignore the nodes that a bundle or a history adds after the resource.
    void register(Resource resource) {
        resource.setNodesAtCreation(nodes.size());
        all.add(resource);
        if (resource.parent().isEmpty()) topLevel.add(resource);
        byId.computeIfAbsent(resource.id(), _ -> new ArrayList<>(1)).add(resource);
        if (resource instanceof Primitive it && it.isFenceDevice()) hasFenceResource = true;
    }

    /// Keeps the earliest future instant.
    private static final class NextChange implements Changes {
        private final Instant now;
        private Optional<Instant> earliest = Optional.empty();

        NextChange(Instant now) {
            this.now = now;
        }

        @Override
        public void at(Instant instant) {
            if (instant.isAfter(now) && (earliest.isEmpty() || instant.isBefore(earliest.get()))) {
                earliest = Optional.of(instant);
            }
        }

        Optional<Instant> earliest() {
            return earliest;
        }
    }
}
