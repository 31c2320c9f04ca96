package io.systole.scheduler.facts.constraint;

import io.systole.cib.config.Configuration;
import io.systole.cib.config.ResourceDefinition;
import io.systole.cib.config.ResourceDefinition.BundleDefinition;
import io.systole.cib.config.ResourceDefinition.CloneDefinition;
import io.systole.cib.config.ResourceDefinition.GroupDefinition;
import io.systole.cib.config.ResourceDefinition.PrimitiveDefinition;
import io.systole.cib.config.ResourceSet;
import io.systole.cib.config.Tag;
import io.systole.scheduler.facts.inventory.Inventory;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.Situation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Finds the resources that the ids in constraints refer to.
///
/// An id can be that of a resource, or the name of an instance in the histories. The plain id of an anonymous instance
/// means its whole clone. Templates and tags stand for all their members.
final class ConstraintTargets {
    private final Map<String, Resource> resources = new HashMap<>();
    private final Map<String, List<String>> templates = new HashMap<>();
    private final Map<String, List<String>> tags = new HashMap<>();

    ConstraintTargets(Situation situation) {
        Inventory inventory = situation.inventory();
        for (Resource top : inventory.topLevel())
            top.forEachDownwards(it -> {
                resources.putIfAbsent(it.id(), it);
                situation.of(it).historyId().ifPresent(id -> resources.putIfAbsent(id, it));
            });
        Configuration configuration = inventory.cib().configuration();
        for (String template : configuration.templates())
            templates.put(template, new ArrayList<>());
        for (ResourceDefinition definition : configuration.resources()) enterTemplates(definition);
        for (Tag tag : configuration.tags()) tags.putIfAbsent(tag.id(), tag.references());
    }

    /// Adds each primitive in the definition to the members of its template.
    private void enterTemplates(ResourceDefinition definition) {
        switch (definition) {
            case PrimitiveDefinition primitive ->
                    primitive
                            .template()
                            .ifPresent(template ->
                                    templates
                                            .computeIfAbsent(template, _ -> new ArrayList<>())
                                            .add(primitive.id()));
            case GroupDefinition group -> group.members().forEach(this::enterTemplates);
            case CloneDefinition clone -> enterTemplates(clone.child());
            case BundleDefinition bundle -> bundle.primitive().ifPresent(this::enterTemplates);
        }
    }

    /// Returns the resource with this id. An id that only a history uses, such as `db` for the instance `db:0`, yields the
    /// whole clone.
    Optional<Resource> find(String id) {
        Resource match = resources.get(id);
        if (match == null) return Optional.empty();
        return Optional.of(match.id().equals(id) ? match : match.top());
    }

    /// Returns the members of a template or tag; empty if the id is unknown or that of a resource.
    private List<String> membersOf(String id) {
        if (resources.containsKey(id)) return List.of();
        List<String> members = templates.get(id);
        return members != null ? members : tags.getOrDefault(id, List.of());
    }

    boolean isTagOrTemplate(String id) {
        return !membersOf(id).isEmpty();
    }

    private boolean isKnown(String id) {
        return resources.containsKey(id) || isTagOrTemplate(id);
    }

    /// Returns the members of a template or tag, or else the id itself.
    List<String> expand(String id) {
        List<String> members = membersOf(id);
        return members.isEmpty() ? List.of(id) : members;
    }

    /// Replaces templates and tags in sets by their members. If any id is unknown, nothing is replaced: the caller then
    /// meets the templates and tags as further ids for which [#find] has no resource.
    List<ResourceSet> expand(List<ResourceSet> sets) {
        for (ResourceSet set : sets)
            for (String member : set.members()) if (!isKnown(member)) return sets;
        var expanded = new ArrayList<ResourceSet>();
        for (ResourceSet set : sets) {
            Set<String> members = new LinkedHashSet<>();
            for (String member : set.members()) members.addAll(expand(member));
            expanded.add(new ResourceSet(set.attributes(), List.copyOf(members)));
        }
        return expanded;
    }

    /// Wraps the id from an attribute such as `rsc` in a resource set. A template or tag gives a non-sequential set of its
    /// members, and a resource gives a set of one.
    ///
    /// @param attribute the attribute of the set that gets the value, if there is one
    ResourceSet setOf(String id, String attribute, Optional<String> value) {
        var all = new LinkedHashMap<String, String>();
        value.ifPresent(it -> all.put(attribute, it));
        if (isTagOrTemplate(id)) all.put("sequential", "false");
        all.put("id", id);
        return new ResourceSet(all, expand(id));
    }
}
