package io.systole.scheduler.facts.inventory;

import static io.systole.scheduler.facts.inventory.ResourceOptionsReader.isTrue;

import io.systole.cib.config.NameValue;
import io.systole.cib.config.NameValueBlock;
import io.systole.cib.config.ResourceDefinition;
import io.systole.cib.config.ResourceDefinition.BundleDefinition;
import io.systole.cib.config.ResourceDefinition.CloneDefinition;
import io.systole.cib.config.ResourceDefinition.GroupDefinition;
import io.systole.cib.config.ResourceDefinition.PrimitiveDefinition;
import io.systole.model.AgentName;
import io.systole.model.LenientParser;
import io.systole.model.PacemakerVersion;
import io.systole.model.Score;
import io.systole.scheduler.facts.inventory.ResourceBuilder.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Builds a [Clone] and its instances from the clone's definition in the CIB.
final class CloneBuilder {
    private final InventoryBuilder inventoryBuilder;
    private final ResourceBuilder builder;

    CloneBuilder(InventoryBuilder inventoryBuilder, ResourceBuilder builder) {
        this.inventoryBuilder = inventoryBuilder;
        this.builder = builder;
    }

    /// Builds the clone with its instances. Returns empty if the clone is promotable, but none of its agents is.
    Optional<Clone> build(CloneDefinition written, @Nullable Collective parent) {
        var definition = written.legacyMaster() ? withPromotableMeta(written) : written;
        var meta = builder.meta(definition, parent);
        boolean promotable = isTrue(meta, "promotable");
        if (promotable && !anyAgent(definition.child(), AgentName::supportsPromotion))
            return Optional.empty();

        boolean asksForUnique = isUnique(meta, inventoryBuilder.cib().pacemaker());
        // A clone is forced to be anonymous if one of its agents does not support unique instances.
        boolean forcedAnonymous =
                asksForUnique
                        && anyAgent(definition.child(), agent -> !agent.supportsUniqueClones());
        boolean unique = asksForUnique && !forcedAnonymous;
        var copies = copies(definition.id(), meta, promotable, unique, forcedAnonymous);
        var options = builder.options(definition, parent, meta, unique, promotable);
        // The instances inherit these two values, as in Pacemaker: a default stickiness of 1, and
        // the uniqueness that was asked for. `addInstance` corrects it if it was overruled.
        meta.putIfAbsent("resource-stickiness", "1");
        meta.put("globally-unique", Boolean.toString(asksForUnique));

        int index = inventoryBuilder.nextIndex();
        var place = new ResourceBuilder.Place(parent, OptionalInt.empty(), /* removed= */ false);
        var clone = new Clone(index, definition, place, meta, options, copies, forcedAnonymous);
        inventoryBuilder.register(clone);
        // Even with `clone-max=0` there is one instance, which counts as removed.
        for (int number = 0; number < Math.max(copies.max(), 1); number++) addInstance(clone);
        return Optional.of(clone);
    }

    /// Adds the next instance. Instances beyond `clone-max` count as removed, and exist only to hold what a history
    /// reports.
    ///
    /// If the clone is forced to be anonymous, the instances that exist already are marked anonymous, but not the new one.
    /// This copies an oddity of Pacemaker on purpose: in the last instance of a cloned group, the members whose agents
    /// support unique instances still count as unique.
    Resource addInstance(Clone clone) {
        if (clone.isForcedAnonymous())
            for (Resource earlier : clone.children())
                earlier.forEachDownwards(it -> it.setOptions(it.options().anonymous()));
        int number = clone.children().size();
        var place = new Place(clone, OptionalInt.of(number), number >= clone.copies().max());
        return switch (((CloneDefinition) clone.definition()).child()) {
            case PrimitiveDefinition primitive -> builder.primitive(primitive, place);
            case GroupDefinition group -> builder.group(group, place);
            case CloneDefinition nested ->
                    throw new IllegalStateException("a clone of the clone " + nested.id());
            case BundleDefinition nested ->
                    throw new IllegalStateException("a clone of the bundle " + nested.id());
        };
    }

    /// Uses `globally-unique` if set. Otherwise, from Pacemaker 3 on, instances are unique if one node may run several.
    static boolean isUnique(Map<String, String> meta, PacemakerVersion pacemaker) {
        if (meta.containsKey("globally-unique")) return isTrue(meta, "globally-unique");
        return pacemaker.infersUniqueClones()
                && LenientParser.integer(meta.getOrDefault("clone-node-max", "1")).orElse(0) > 1;
    }

    /// Reads how many instances the clone has, in total, per node and promoted. By default there is one for each node.
    /// Anonymous instances can't be told apart on a node, so each node gets at most one. As in Pacemaker, a clone that is
    /// forced to be anonymous also has no more instances than there are nodes.
    private Clone.Copies copies(
            String id,
            Map<String, String> meta,
            boolean promotable,
            boolean unique,
            boolean forcedAnonymous) {
        int nodes = Math.max(inventoryBuilder.nodes().size(), 1);
        int asked = number(meta, nodes, "clone-max");
        int max = Math.min(asked, CloneDefinition.MAX_INSTANCES);
        // Lets the plan warn if fewer instances are created than were requested.
        inventoryBuilder.noteCopies(id, asked, max);
        int perNode = number(meta, 1, "clone-node-max");
        if (!unique && perNode > 1) perNode = 1;
        if (forcedAnonymous) {
            perNode = 1;
            max = Math.min(max, inventoryBuilder.nodes().size());
        }
        return new Clone.Copies(
                max,
                perNode,
                promotable ? number(meta, 1, "promoted-max", "master-max") : 0,
                promotable ? number(meta, 1, "promoted-node-max", "master-node-max") : 0,
                isTrue(meta, "ordered"),
                isTrue(meta, "interleave"));
    }

    /// Returns the value of the first of these meta-attributes that is set. The later names are legacy ones.
    private static int number(Map<String, String> meta, int otherwise, String... names) {
        for (String name : names) {
            if (meta.containsKey(name)) return LenientParser.atLeast(meta.get(name), 0);
        }
        return otherwise;
    }

    private static boolean anyAgent(ResourceDefinition child, Predicate<AgentName> test) {
        return switch (child) {
            case PrimitiveDefinition primitive -> test.test(primitive.agent());
            case GroupDefinition group ->
                    group.members().stream().anyMatch(member -> test.test(member.agent()));
            case CloneDefinition nested -> anyAgent(nested.child(), test);
            case BundleDefinition _ -> false;
        };
    }

    /// Converts the legacy element `master` to a clone with the meta-attribute `promotable=true`.
    private static CloneDefinition withPromotableMeta(CloneDefinition definition) {
        var blocks = new ArrayList<NameValueBlock>(definition.metaAttributes());
        var pair = new NameValue("", "promotable", "true");
        blocks.add(new NameValueBlock("", Score.INFINITY, Optional.empty(), List.of(pair)));
        return new CloneDefinition(
                definition.attributes(),
                blocks,
                definition.instanceAttributes(),
                definition.utilization(),
                /* legacyMaster= */ false,
                definition.child());
    }
}
