package io.systole.cib.config;

import io.systole.cib.config.ResourceDefinition.BundleDefinition;
import io.systole.cib.config.ResourceDefinition.CloneDefinition;
import io.systole.cib.config.ResourceDefinition.GroupDefinition;
import io.systole.cib.config.ResourceDefinition.PrimitiveDefinition;
import io.systole.model.InstanceName;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// An index of the configured resources and of how they are nested in groups, clones and bundles. Its methods also accept
/// instance names such as `db:0`. Lists are in document order.
///
/// It reads no meta-attributes, because their values depend on rules, defaults and the time.
public final class ResourceTree {
    private record Entry(ResourceDefinition resource, ResourceDefinition top) {}

    private final Map<String, Entry> entries = new LinkedHashMap<>();

    public ResourceTree(List<ResourceDefinition> topLevel) {
        for (ResourceDefinition top : topLevel)
            within(top).forEach(it -> entries.putIfAbsent(it.id(), new Entry(it, top)));
    }

    /// Returns the resource and all that it contains, parents first.
    private static Stream<ResourceDefinition> within(ResourceDefinition resource) {
        Stream<? extends ResourceDefinition> parts =
                switch (resource) {
                    case PrimitiveDefinition _ -> Stream.empty();
                    case GroupDefinition it -> it.members().stream();
                    case CloneDefinition it -> within(it.child());
                    case BundleDefinition it -> it.primitive().stream();
                };
        return Stream.concat(Stream.of(resource), parts);
    }

    public Stream<ResourceDefinition> all() {
        return entries.values().stream().map(Entry::resource);
    }

    public Optional<ResourceDefinition> find(String name) {
        return entry(name).map(Entry::resource);
    }

    /// Returns the outermost group, clone or bundle that contains the resource, or else the resource itself.
    public Optional<ResourceDefinition> top(String name) {
        return entry(name).map(Entry::top);
    }

    private Optional<Entry> entry(String name) {
        return Optional.ofNullable(
                entries.getOrDefault(name, entries.get(InstanceName.base(name))));
    }

    /// Returns the primitives that the resource consists of.
    public List<PrimitiveDefinition> primitives(String name) {
        return find(name).stream()
                .flatMap(ResourceTree::within)
                .filter(PrimitiveDefinition.class::isInstance)
                .map(PrimitiveDefinition.class::cast)
                .toList();
    }

    /// Whether the resource is a clone or a bundle, or a part of one.
    public boolean isCloned(String name) {
        return top(name)
                .filter(it -> it instanceof CloneDefinition || it instanceof BundleDefinition)
                .isPresent();
    }

    public boolean isFenceDevice(String name) {
        return find(name).orElse(null) instanceof PrimitiveDefinition it
                && it.agent().isFenceDevice();
    }

    /// Returns the id by which the resource is moved: that of its group, or else its own. Empty for clones and fence devices,
    /// which Systole's commands don't move.
    public Optional<String> movableId(String name) {
        return top(name)
                .map(ResourceDefinition::id)
                .filter(it -> !isCloned(it) && !isFenceDevice(it));
    }

    /// Returns the ids of the primitives that are neither cloned nor fence devices.
    public Set<String> unclonedPrimitives() {
        return primitives(it -> !isCloned(it) && !isFenceDevice(it));
    }

    public Set<String> primitives(Predicate<String> which) {
        var ids = new LinkedHashSet<String>();
        all().filter(PrimitiveDefinition.class::isInstance)
                .map(ResourceDefinition::id)
                .filter(which)
                .forEach(ids::add);
        return Collections.unmodifiableSet(ids);
    }
}
