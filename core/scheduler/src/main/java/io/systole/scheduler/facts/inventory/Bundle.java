package io.systole.scheduler.facts.inventory;

import io.systole.cib.config.ResourceDefinition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A Pacemaker bundle: a set of identical containers, each optionally with an IP address and an instance of a primitive.
public final class Bundle extends Collective {
    private final List<Replica> replicas = new ArrayList<>();
    private final int perHost;
    private Optional<Clone> inner = Optional.empty();

    /// One container and the resources that belong to it.
    ///
    /// @param address  the resource that provides the container's IP address
    /// @param addressText that IP address
    /// @param connection the connection to the guest node
    /// @param instance the instance of the bundled primitive
    /// @param node     the guest node inside the container
    public record Replica(
            int number,
            Primitive container,
            Optional<Primitive> address,
            Optional<String> addressText,
            Optional<Primitive> connection,
            Optional<Primitive> instance,
            Optional<Node> node) {}

    Bundle(
            int index,
            ResourceDefinition definition,
            Map<String, String> meta,
            Options options,
            int perHost) {
        super(index, definition, ResourceBuilder.Place.TOP, meta, options);
        this.perHost = perHost;
    }

    public List<Replica> replicas() {
        return Collections.unmodifiableList(replicas);
    }

    /// The implicit clone of the bundled primitive.
    public Optional<Clone> inner() {
        return inner;
    }

    /// How many replicas one host may run.
    public int perHost() {
        return perHost;
    }

    public boolean isPromotable() {
        return inner.map(Clone::isPromotable).orElse(false);
    }

    void add(Replica replica) {
        replicas.add(replica);
    }

    void setInner(Clone clone) {
        inner = Optional.of(clone);
    }
}
