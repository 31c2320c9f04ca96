package io.systole.cib.xml;

import static io.systole.cib.xml.TreeRewriter.each;
import static io.systole.cib.xml.TreeRewriter.pairs;

import io.systole.cib.config.VersionDependence;
import io.systole.cib.document.Element;
import io.systole.model.PacemakerVersion;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Upgrades a CIB's configuration to schema 4.0. It converts `master` elements, ping nodes, and locations with several rules or a
/// `lifetime`. It removes resources of obsolete agent classes. Features that the cluster's Pacemaker still supports are kept.
/// The conversions mirror Pacemaker's own upgrade, so that an old CIB means the same to both schedulers.
final class UpgradeToSchema4 {
    private static final Map<String, String> RENAMED_OPTIONS =
            Map.of(
                    "crmd-integration-timeout", "join-integration-timeout",
                    "crmd-finalization-timeout", "join-finalization-timeout",
                    "crmd-transition-delay", "transition-delay");
    private static final Set<String> REMOVED_META =
            Set.of("restart-type", "can_fail", "role_after_failure");

    /// The ids of the resources and templates that the upgrade has removed.
    private final Set<String> removed = new HashSet<>();

    /// The location constraints that keep all resources off the former ping nodes.
    private final List<Element> bans = new ArrayList<>();

    private final PacemakerVersion pacemaker;

    private UpgradeToSchema4(PacemakerVersion pacemaker) {
        this.pacemaker = pacemaker;
    }

    static Element upgrade(Element configuration, PacemakerVersion pacemaker) {
        return new UpgradeToSchema4(pacemaker).configuration(configuration);
    }

    private Element configuration(Element original) {
        Element upgraded =
                each(original, "crm_config", "cluster_property_set", UpgradeToSchema4::propertySet);
        upgraded = each(upgraded, "nodes", "node", this::node);
        upgraded = each(upgraded, "resources", this::resources);
        // Constraints and tags come second, because they may refer to removed resources.
        upgraded = each(upgraded, "constraints", it -> TreeRewriter.children(it, this::constraint));
        upgraded = each(upgraded, "tags", "tag", this::withoutRemoved);
        for (Element ban : bans)
            upgraded = upgraded.changingChild("constraints", it -> it.adding(ban));
        return upgraded;
    }

    private static Element propertySet(Element block) {
        return pairs(
                block,
                pair -> {
                    String name = pair.attribute("name", "");
                    if (RENAMED_OPTIONS.containsKey(name))
                        return List.of(TreeRewriter.renamed(pair, RENAMED_OPTIONS.get(name)));
                    if (name.equals("remove-after-stop")) return List.of();
                    boolean poweroff =
                            name.equals("stonith-action")
                                    && pair.attribute("value", "").equals("poweroff");
                    return List.of(poweroff ? pair.with("value", "off") : pair);
                });
    }

    /// A ping node becomes a member that runs no resources.
    private Element node(Element node) {
        if (!node.attribute("type", "").equals("ping")) return node;
        String name = node.attribute("uname", node.id());
        bans.add(
                Element.of("rsc_location", "id", node.id() + "-ping-ban")
                        .with("rsc-pattern", ".*")
                        .with("node", name)
                        .with("score", "-INFINITY")
                        .with("resource-discovery", "never"));
        return node.with("type", "member");
    }

    private Element resources(Element section) {
        // Templates come first, because a primitive is removed with its template.
        section.children("template")
                .filter(this::hasRemovedClass)
                .forEach(template -> removed.add(template.id()));
        return TreeRewriter.children(section, this::resource);
    }

    private List<Element> resource(Element original) {
        Element upgraded =
                TreeRewriter.children(
                        original,
                        child ->
                                switch (child.name()) {
                                    case "primitive", "group" -> resource(child);
                                    case "meta_attributes" ->
                                            List.of(pairs(child, this::metaAttribute));
                                    case "operations" ->
                                            List.of(each(child, "op", this::operation));
                                    case "docker", "podman" -> List.of(container(child));
                                    default -> List.of(child);
                                });
        if (isRemoved(original, upgraded)) {
            removed.add(original.id());
            return List.of();
        }
        return List.of(original.is("master") ? promotable(upgraded) : upgraded);
    }

    private boolean isRemoved(Element original, Element upgraded) {
        return switch (original.name()) {
            case "primitive", "template" ->
                    hasRemovedClass(original)
                            || removed.contains(original.attribute("template", ""));
            case "group", "clone", "master" -> hasLostAllItsChildren(original, upgraded);
            case "bundle" -> !pacemaker.runsLegacyResources() && original.child("rkt").isPresent();
            default -> false;
        };
    }

    private static boolean hasLostAllItsChildren(Element original, Element upgraded) {
        return upgraded != original
                && upgraded.children().stream().noneMatch(UpgradeToSchema4::isResource)
                && original.children().stream().anyMatch(UpgradeToSchema4::isResource);
    }

    private static boolean isResource(Element element) {
        return element.is("primitive") || element.is("group");
    }

    private boolean hasRemovedClass(Element element) {
        return !pacemaker.runsLegacyResources()
                && VersionDependence.DROPPED_CLASSES.contains(element.attribute("class", ""));
    }

    /// Keeps the element name `master`, so that the reader still sees how the clone was written.
    private static Element promotable(Element master) {
        String block = master.id() + "-promotable";
        return master.adding(
                TreeRewriter.block(
                                "meta_attributes",
                                block,
                                List.of(TreeRewriter.pair(block, "promotable", "true")))
                        .with("score", "INFINITY"));
    }

    private static Element container(Element container) {
        var masters = container.attribute("masters");
        return masters.isEmpty()
                ? container
                : container.without("masters").with("promoted-max", masters.get());
    }

    private Element operation(Element op) {
        return pairs(op, "meta_attributes", this::metaAttribute);
    }

    private List<Element> metaAttribute(Element pair) {
        String name = pair.attribute("name", "");
        if (name.equals("restart-type") && pacemaker.obeysRestartType()) return List.of(pair);
        return REMOVED_META.contains(name) ? List.of() : List.of(pair);
    }

    private List<Element> constraint(Element constraint) {
        if (refersToRemoved(constraint)) return List.of();
        Element upgraded = each(constraint, "resource_set", this::withoutRemoved);
        return upgraded.is("rsc_location")
                ? LocationLifetimes.locations(upgraded)
                : List.of(upgraded);
    }

    private boolean refersToRemoved(Element constraint) {
        if (removed.isEmpty()) return false;
        for (String attribute : List.of("rsc", "with-rsc", "first", "then")) {
            if (removed.contains(constraint.attribute(attribute, ""))) return true;
        }
        return false;
    }

    private Element withoutRemoved(Element set) {
        if (removed.isEmpty()) return set;
        return TreeRewriter.children(
                set, child -> removed.contains(child.id()) ? List.of() : List.of(child));
    }
}
