package io.systole.scheduler.facts.inventory;

import io.systole.cib.config.NameValueTable;
import io.systole.cib.config.ResourceDefinition;
import io.systole.cib.config.ResourceDefinition.BundleDefinition;
import io.systole.cib.config.ResourceDefinition.CloneDefinition;
import io.systole.cib.config.ResourceDefinition.GroupDefinition;
import io.systole.cib.config.ResourceDefinition.PrimitiveDefinition;
import io.systole.cib.rule.RuleContext;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/// Creates the inventory's resources from their definitions in the CIB. Clones and bundles have their own builders.
final class ResourceBuilder {
    /// Where in the tree a resource is created.
    ///
    /// @param instance the number of the clone instance that it is or belongs to
    /// @param removed  known only from history, or beyond `clone-max`
    record Place(@Nullable Collective parent, OptionalInt instance, boolean removed) {
        static final Place TOP = new Place(null, OptionalInt.empty(), /* removed= */ false);
        static final Place REMOVED = new Place(null, OptionalInt.empty(), /* removed= */ true);

        static Place in(Collective parent) {
            return new Place(parent, parent.instanceNumber(), parent.isRemoved());
        }

        String idOf(ResourceDefinition definition) {
            return instance.isPresent()
                    ? definition.id() + ":" + instance.getAsInt()
                    : definition.id();
        }
    }

    private final InventoryBuilder inventoryBuilder;
    private final RuleContext context;
    private final MetaAttributes metaTable;
    private final ResourceOptionsReader optionsReader;
    private final CloneBuilder clones;

    ResourceBuilder(InventoryBuilder inventoryBuilder, RuleContext context, Parameters parameters) {
        this.inventoryBuilder = inventoryBuilder;
        this.context = context;
        this.metaTable =
                new MetaAttributes(
                        inventoryBuilder.cib().configuration().resourceDefaults(), context);
        this.optionsReader = new ResourceOptionsReader(inventoryBuilder.options(), parameters);
        this.clones = new CloneBuilder(inventoryBuilder, this);
    }

    /// Adds a top-level resource, unless its definition is invalid.
    void topLevel(ResourceDefinition definition) {
        switch (definition) {
            case PrimitiveDefinition primitive -> primitive(primitive, Place.TOP);
            case GroupDefinition group -> group(group, Place.TOP);
            case CloneDefinition clone -> clones.build(clone, /* parent= */ null);
            case BundleDefinition bundle -> BundleBuilder.build(bundle, inventoryBuilder, this);
        }
    }

    Resource addInstance(Clone clone) {
        return clones.addInstance(clone);
    }

    Optional<Clone> clone(CloneDefinition definition, Collective parent) {
        return clones.build(definition, parent);
    }

    Primitive primitive(PrimitiveDefinition definition, Place place) {
        // A clone with a parent is inside a bundle, whose container carries the utilization.
        boolean inContainer = place.parent instanceof Clone clone && clone.parent().isPresent();
        return primitive(definition, place, inContainer ? Map.of() : utilization(definition));
    }

    Primitive primitive(
            PrimitiveDefinition definition, Place place, Map<String, String> utilization) {
        var meta = meta(definition, place);
        var options = options(definition, place, meta);
        int index = inventoryBuilder.nextIndex();
        boolean migratable = isMigratable(definition, meta);
        var primitive =
                new Primitive(index, definition, place, meta, options, migratable, utilization);
        inventoryBuilder.register(primitive);
        if (place.parent != null) place.parent.add(primitive);
        return primitive;
    }

    Group group(GroupDefinition definition, Place place) {
        var meta = meta(definition, place);
        int index = inventoryBuilder.nextIndex();
        var group = new Group(index, definition, place, meta, options(definition, place, meta));
        inventoryBuilder.register(group);
        if (place.parent != null) place.parent.add(group);
        for (PrimitiveDefinition member : definition.members()) {
            if (lacksPromotion(member, group)) continue;
            primitive(member, Place.in(group));
        }
        return group;
    }

    /// Only some agents support promotion. Members with other agents are left out of promotable clones.
    private static boolean lacksPromotion(PrimitiveDefinition member, Group group) {
        return group.top() instanceof Clone clone
                && clone.isPromotable()
                && !member.agent().supportsPromotion();
    }

    /// Returns the effective meta-attributes. A clone instance also gets `clone-max`, and its number as `clone`.
    private Map<String, String> meta(ResourceDefinition definition, Place place) {
        var meta = metaTable.of(definition, place.parent);
        if (place.parent instanceof Clone clone) {
            meta.put("clone-max", Integer.toString(clone.copies().max()));
            meta.put("clone", Integer.toString(place.instance.orElse(0)));
        }
        return meta;
    }

    Map<String, String> meta(ResourceDefinition definition, @Nullable Collective parent) {
        return metaTable.of(definition, parent);
    }

    private Resource.Options options(
            ResourceDefinition definition, Place place, Map<String, String> meta) {
        // Outside a clone a resource is unique, and not promotable.
        if (place.parent == null || !(place.parent.top() instanceof Clone clone)) {
            return options(
                    definition, place.parent, meta, /* unique= */ true, /* promotable= */ false);
        }
        return optionsReader.read(
                definition,
                place.parent,
                meta,
                /* unique= */ CloneBuilder.isUnique(meta, inventoryBuilder.cib().pacemaker())
                        && canBeUnique(definition),
                /* promotable= */ ResourceOptionsReader.isTrue(meta, "promotable"),
                /* topPromotable= */ clone.isPromotable());
    }

    private static boolean canBeUnique(ResourceDefinition definition) {
        return !(definition instanceof PrimitiveDefinition primitive)
                || primitive.agent().supportsUniqueClones();
    }

    /// Returns the options of a resource that is not inside a clone.
    Resource.Options options(
            ResourceDefinition definition,
            @Nullable Collective parent,
            Map<String, String> meta,
            boolean unique,
            boolean promotable) {
        return optionsReader.read(
                definition, parent, meta, unique, promotable, /* topPromotable= */ promotable);
    }

    Map<String, String> utilization(PrimitiveDefinition definition) {
        var table = new LinkedHashMap<String, String>();
        NameValueTable.fill(table, definition.utilization(), context);
        return table;
    }

    /// Whether `allow-migrate` is true. As in Pacemaker, that is the default for the connection to a remote node.
    private static boolean isMigratable(PrimitiveDefinition definition, Map<String, String> meta) {
        boolean isRemoteNodeConnection =
                definition.agent().isRemoteConnection() && !meta.containsKey("container");
        if (isRemoteNodeConnection && !meta.containsKey("allow-migrate")) return true;
        return ResourceOptionsReader.isTrue(meta, "allow-migrate");
    }
}
