package io.systole.scheduler.facts.inventory;

import io.systole.model.LenientParser;
import io.systole.model.NodeName;
import io.systole.model.Score;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A place where resources can run: a cluster node, remote node or guest node.
///
/// Its current state is in the situation. `index` numbers all nodes of the inventory without gaps;
/// [Inventory#nodes()] lists them in natural name order.
public final class Node {
    public enum Kind {
        /// A member of the cluster.
        CLUSTER,
        /// Reached through an `ocf:pacemaker:remote` connection of its own.
        REMOTE,
        /// Reached through a connection inside a resource of the cluster, such as a VM.
        GUEST,
        /// The guest node inside a bundle's container.
        BUNDLE
    }

    private final int index;
    private final String id;
    private final NodeName name;
    private final Score configuredScore;
    private final Map<String, String> attributes = new LinkedHashMap<>();
    private final Map<String, String> utilization = new LinkedHashMap<>();
    private Kind kind;
    private @Nullable Primitive connection;
    private int bundleNodeSince = Integer.MAX_VALUE;

    Node(int index, String id, NodeName name, Kind kind, Score configuredScore) {
        this.index = index;
        this.id = id;
        this.name = name;
        this.kind = kind;
        this.configuredScore = configuredScore;
    }

    public int index() {
        return index;
    }

    public String id() {
        return id;
    }

    public NodeName name() {
        return name;
    }

    public Kind kind() {
        return kind;
    }

    public boolean isClusterNode() {
        return kind == Kind.CLUSTER;
    }

    /// Whether this is a remote, guest or bundle node, which is reached through a connection resource.
    public boolean isPacemakerRemote() {
        return kind != Kind.CLUSTER;
    }

    /// Whether this is a guest or bundle node.
    public boolean isGuest() {
        return kind == Kind.GUEST || kind == Kind.BUNDLE;
    }

    /// The score every resource starts with here (`score` of the `node` element).
    public Score configuredScore() {
        return configuredScore;
    }

    /// Node attributes, permanent and transient, with the built-in `#uname`, `#kind` ….
    public Map<String, String> attributes() {
        return Collections.unmodifiableMap(attributes);
    }

    public Optional<String> attribute(String attribute) {
        return Optional.ofNullable(attributes.get(attribute));
    }

    /// Capacities as written.
    public Map<String, String> utilization() {
        return Collections.unmodifiableMap(utilization);
    }

    /// The resource that connects to a remote or guest node.
    public Optional<Primitive> connection() {
        return Optional.ofNullable(connection);
    }

    /// The resource that contains a guest node: the VM or container.
    public Optional<Primitive> launcher() {
        return connection().flatMap(Primitive::launcher);
    }

    /// Whether the node is inside a bundle's container. The configuration may also list such a node as a cluster member. The node
    /// is then treated as a member, but no other resources are placed on it.
    public boolean isInsideBundle() {
        return kind == Kind.BUNDLE || bundleNodeSince != Integer.MAX_VALUE;
    }

    /// Whether a connection resource leads to the node. The configuration may still list it as a cluster member.
    public boolean isConnected() {
        return isPacemakerRemote() || connection != null;
    }

    /// Returns the index of the first resource created after this node became a bundle's node; `Integer.MAX_VALUE` if it
    /// never did. Earlier resources treat it as an ordinary node. This mirrors Pacemaker, whose initial scores depend on
    /// the order in which nodes and resources are created.
    public int bundleNodeSince() {
        return bundleNodeSince;
    }

    // Only for use while the inventory is being built.

    Map<String, String> mutableAttributes() {
        return attributes;
    }

    Map<String, String> mutableUtilization() {
        return utilization;
    }

    void setKind(Kind newKind) {
        kind = newKind;
    }

    void setConnection(Primitive newConnection) {
        connection = newConnection;
    }

    void markAsBundleNode(int firstLaterResource) {
        if (kind != Kind.CLUSTER) kind = Kind.BUNDLE;
        bundleNodeSince = firstLaterResource;
    }

    @Override
    public String toString() {
        return name.value();
    }

    /// Returns the latest time in the attributes `last-failure-RESOURCE#OPERATION`.
    public Optional<Instant> lastFailure(String resource) {
        String prefix = "last-failure-" + resource;
        return attributes().entrySet().stream()
                .filter(it -> it.getKey().equals(prefix) || it.getKey().startsWith(prefix + "#"))
                .map(it -> LenientParser.integer(it.getValue()).orElse(0))
                .filter(it -> it > 0)
                .map(Instant::ofEpochSecond)
                .max(Instant::compareTo);
    }
}
