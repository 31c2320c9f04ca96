package io.systole.scheduler.facts.inventory;

import io.systole.cib.config.ResourceDefinition;
import io.systole.model.Interval;
import io.systole.model.LenientParser;
import io.systole.model.Role;
import io.systole.scheduler.facts.inventory.ResourceBuilder.Place;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A resource as it is scheduled, with its effective options. Each clone instance is a resource of its own.
///
/// `index` numbers all resources of the inventory without gaps. The current state is in the situation.
public abstract sealed class Resource permits Primitive, Collective {
    private final int index;
    private final String id;
    private final ResourceDefinition definition;
    private final @Nullable Collective parent;
    private final Map<String, String> meta;
    private final OptionalInt instanceNumber;
    private final boolean removed;
    private Options options;
    private int nodesAtCreation;

    /// Options of every kind of resource, resolved from its own and inherited meta-attributes and the defaults.
    ///
    /// @param priority        resources with a higher one are placed first
    /// @param critical        the meta-attribute `critical`: the default `influence` of its colocations
    /// @param unmanaged       the cluster must not act on it (`is-managed`, `maintenance`, the cluster's maintenance
    ///                        mode)
    /// @param maintenance     unmanaged because of maintenance
    /// @param unique          not part of an anonymous clone
    /// @param promotable      belongs to a promotable clone
    /// @param targetRole      `target-role` if it limits the role that the resource may get (STOPPED, UNPROMOTED), else UNKNOWN
    /// @param migrationThreshold fail count at which it must leave the node; 0: never
    /// @param failureTimeout  after which failures are forgotten; ONCE (zero): never
    public record Options(
            int priority,
            boolean critical,
            boolean notifies,
            boolean unmanaged,
            boolean maintenance,
            boolean unique,
            boolean promotable,
            MultipleActive multipleActive,
            int stickiness,
            int migrationThreshold,
            Requires requires,
            Interval failureTimeout,
            Optional<Interval> reconnectInterval,
            Role targetRole,
            boolean allowUnhealthyNodes) {

        Options notifying() {
            return with(true, unique);
        }

        Options anonymous() {
            return with(notifies, false);
        }

        private Options with(boolean newNotifies, boolean newUnique) {
            return new Options(
                    priority,
                    critical,
                    newNotifies,
                    unmanaged,
                    maintenance,
                    newUnique,
                    promotable,
                    multipleActive,
                    stickiness,
                    migrationThreshold,
                    requires,
                    failureTimeout,
                    reconnectInterval,
                    targetRole,
                    allowUnhealthyNodes);
        }
    }

    Resource(
            int index,
            ResourceDefinition definition,
            Place place,
            Map<String, String> meta,
            Options options) {
        this.index = index;
        this.id = place.idOf(definition);
        this.definition = definition;
        this.parent = place.parent();
        this.meta = meta;
        this.options = options;
        this.instanceNumber = place.instance();
        this.removed = place.removed();
    }

    public int index() {
        return index;
    }

    /// The configured id, with `:N` for instance N of a clone.
    public String id() {
        return id;
    }

    /// The id of the configured element.
    public String baseId() {
        return definition.id();
    }

    /// The id for commands that change its settings. For parts of a bundle this is the id of the bundle.
    public String configuredId() {
        return isBundled() ? topIncludingBundle().baseId() : baseId();
    }

    public ResourceDefinition definition() {
        return definition;
    }

    public Optional<Collective> parent() {
        return Optional.ofNullable(parent);
    }

    /// All effective meta-attributes, including unknown ones.
    public Map<String, String> meta() {
        return Collections.unmodifiableMap(meta);
    }

    public Optional<String> meta(String name) {
        return Optional.ofNullable(meta.get(name));
    }

    public boolean metaIsTrue(String name) {
        return meta(name).map(LenientParser::isTrue).orElse(false);
    }

    /// Whether, on a guest node, the node attributes of the guest's host apply to it.
    public boolean usesHostAttributes() {
        return "host".equalsIgnoreCase(meta.get("container-attribute-target"));
    }

    public Options options() {
        return options;
    }

    public int priority() {
        return options.priority;
    }

    /// The configured `target-role`; UNKNOWN if not set.
    public Role targetRole() {
        return meta("target-role").map(Role::parse).orElse(Role.UNKNOWN);
    }

    /// Whether the resource is not part of an anonymous clone.
    public boolean isUnique() {
        return options.unique;
    }

    /// The number of the clone instance that it is or belongs to.
    public OptionalInt instanceNumber() {
        return instanceNumber;
    }

    /// Whether the resource is known only from a history, or is an instance beyond `clone-max`.
    public boolean isRemoved() {
        return removed;
    }

    /// Returns how many nodes existed when the resource was created. These are the nodes with a smaller index. Some of
    /// Pacemaker's rules consider only these nodes, and not those that a later bundle or history adds.
    public int nodesAtCreation() {
        return nodesAtCreation;
    }

    /// Direct children in configuration order. For a bundle: container, IP address and connection of each replica, then
    /// its clone.
    public abstract List<Resource> children();

    /// The outermost ancestor, but not the bundle that contains it.
    public Resource top() {
        Resource at = this;
        while (at.parent != null && !(at.parent instanceof Bundle)) at = at.parent;
        return at;
    }

    /// The outermost ancestor, bundles included.
    public Resource topIncludingBundle() {
        Resource at = this;
        while (at.parent != null) at = at.parent;
        return at;
    }

    /// Whether it belongs to a bundle.
    public boolean isBundled() {
        return topIncludingBundle() instanceof Bundle && parent != null;
    }

    /// Returns the resource to which a ban of this one applies: the whole clone for an anonymous instance, otherwise this
    /// resource.
    public Resource uniqueOwner() {
        return isUnique() ? this : top();
    }

    public boolean isAncestorOf(Resource other) {
        for (Resource at = other.parent; at != null; at = at.parent) if (at == this) return true;
        return false;
    }

    /// Whether the other is this resource or one of its descendants.
    public boolean includes(Resource other) {
        return other == this || isAncestorOf(other);
    }

    /// Calls the action for every primitive at or below this resource, depth first.
    public void forEachPrimitive(Consumer<Primitive> action) {
        if (this instanceof Primitive primitive) action.accept(primitive);
        else for (Resource child : children()) child.forEachPrimitive(action);
    }

    /// Calls the action for this resource and all its descendants, parents first.
    public void forEachDownwards(Consumer<Resource> action) {
        action.accept(this);
        for (Resource child : children()) child.forEachDownwards(action);
    }

    // Only for use while the inventory is being built.

    Map<String, String> mutableMeta() {
        return meta;
    }

    void setOptions(Options newOptions) {
        options = newOptions;
    }

    void setNodesAtCreation(int nodesSoFar) {
        nodesAtCreation = nodesSoFar;
    }

    @Override
    public final String toString() {
        return id;
    }

    /// Returns the name to show to users, which omits the number of an anonymous instance.
    public String plainName() {
        return isUnique() ? id : baseId();
    }

    /// Returns this resource, then its ancestors from the nearest on.
    public List<Resource> lineage() {
        var lineage = new ArrayList<Resource>(3);
        for (Resource at = this; at != null; at = at.parent) lineage.add(at);
        return lineage;
    }

    /// Returns the primitives at or below this resource, depth first.
    public List<Primitive> primitives() {
        var all = new ArrayList<Primitive>();
        forEachPrimitive(all::add);
        return all;
    }

    /// Returns a primitive for each configured one at or below this resource: of a clone, those of its first instance. Bundles have none.
    public List<Primitive> configuredPrimitives() {
        return switch (this) {
            case Bundle _ -> List.of();
            case Clone _ ->
                    children().isEmpty() ? List.of() : children().getFirst().configuredPrimitives();
            case Primitive _, Group _ -> removed ? List.of() : primitives();
        };
    }

    /// Returns what a constraint names in order to refer to this resource: its clone, or else itself.
    public Resource constraintTarget() {
        return top() instanceof Clone clone ? clone : this;
    }
}
