package io.systole.cib.xml;

import static io.systole.cib.xml.TreeRewriter.each;
import static io.systole.cib.xml.TreeRewriter.pairs;

import io.systole.cib.document.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/// Upgrades a CIB's configuration to schema 3.0. It converts cluster options with underscores, defaults among the cluster
/// options, and `requires` of operations. Each conversion mirrors Pacemaker's own upgrade, so that an old CIB means the same
/// to both schedulers.
final class UpgradeToSchema3 {
    private static final Set<String> WITH_UNDERSCORES =
            Set.of(
                    "cluster_recheck_interval",
                    "dc_deadtime",
                    "election_timeout",
                    "no_quorum_policy",
                    "remove_after_stop",
                    "shutdown_escalation",
                    "startup_fencing",
                    "stonith_action",
                    "stonith_enabled",
                    "stop_orphan_actions",
                    "stop_orphan_resources",
                    "symmetric_cluster");

    /// The cluster options that become resource defaults, with their new names.
    private static final Map<String, String> RESOURCE_DEFAULTS =
            Map.of(
                    "default-resource-stickiness", "resource-stickiness",
                    "is-managed-default", "is-managed");

    /// The settings that move from an operation's instance attributes to its meta-attributes.
    private static final Set<String> OPERATION_SETTINGS =
            Set.of(
                    "interval-origin",
                    "start-delay",
                    "enabled",
                    "on-fail",
                    "record-pending",
                    "role",
                    "timeout");

    /// Collected during the upgrade, and added to their sections at the end.
    private final List<Element> resourceDefaults = new ArrayList<>();

    private final List<Element> operationDefaults = new ArrayList<>();

    private UpgradeToSchema3() {}

    static Element upgrade(Element configuration) {
        return new UpgradeToSchema3().configuration(configuration);
    }

    private Element configuration(Element original) {
        Element upgraded = each(original, "crm_config", "cluster_property_set", this::propertySet);
        upgraded = each(upgraded, "nodes", "node", UpgradeToSchema3::node);
        upgraded = each(upgraded, "resources", it -> each(it, UpgradeToSchema3::resource));
        upgraded = withDefaults(upgraded, "rsc_defaults", resourceDefaults);
        return withDefaults(upgraded, "op_defaults", operationDefaults);
    }

    /// Adds the blocks of defaults before the section's own blocks, because among blocks with equal scores the later one takes
    /// precedence. A section that exists but is empty stays empty, because Pacemaker's upgrade loses the blocks in that case.
    private static Element withDefaults(
            Element configuration, String section, List<Element> blocks) {
        boolean isThereButEmpty =
                configuration.child(section).filter(it -> it.children().isEmpty()).isPresent();
        if (blocks.isEmpty() || isThereButEmpty) return configuration;
        return configuration.changingChild(
                section,
                defaults -> {
                    var all = new ArrayList<>(blocks);
                    all.addAll(defaults.children());
                    return defaults.withChildren(all);
                });
    }

    /// Upgrades a block of cluster options. Options that are really defaults are removed from it, and collected in the
    /// fields of this class.
    private Element propertySet(Element block) {
        var forResources = new ArrayList<Element>();
        var forOperations = new ArrayList<Element>();
        Element upgraded = pairs(block, pair -> option(pair, forResources, forOperations));
        if (!forResources.isEmpty()) resourceDefaults.add(defaults(block, forResources));
        if (!forOperations.isEmpty()) operationDefaults.add(defaults(block, forOperations));
        return upgraded;
    }

    private static List<Element> option(
            Element pair, List<Element> forResources, List<Element> forOperations) {
        String dashed = pair.attribute("name", "").replace('_', '-');
        String value = pair.attribute("value", "");
        if (RESOURCE_DEFAULTS.containsKey(dashed)) {
            forResources.add(TreeRewriter.renamed(pair, RESOURCE_DEFAULTS.get(dashed)));
            return List.of();
        }
        return switch (dashed) {
            case "default-resource-failure-stickiness" -> {
                forResources.addAll(asMigrationThreshold(pair, value));
                yield List.of();
            }
            case "default-action-timeout" -> {
                forOperations.add(TreeRewriter.renamed(pair, "timeout"));
                yield List.of();
            }
            case "default-migration-threshold" -> List.of();
            case "transition-idle-timeout" -> List.of(TreeRewriter.renamed(pair, "cluster-delay"));
            default ->
                    List.of(
                            WITH_UNDERSCORES.contains(pair.attribute("name", ""))
                                    ? TreeRewriter.renamed(pair, dashed)
                                    : pair);
        };
    }

    /// Builds a block of defaults from the pairs, with the rule and the score of the block of cluster options that held them.
    private static Element defaults(Element properties, List<Element> pairs) {
        var children = new ArrayList<Element>();
        properties.child("rule").ifPresent(children::add);
        children.addAll(pairs);
        Element block =
                TreeRewriter.block("meta_attributes", properties.id() + "-defaults", children);
        return properties.attribute("score").map(score -> block.with("score", score)).orElse(block);
    }

    /// Converts a failure stickiness of `-INFINITY` to `migration-threshold=1`, and drops any other value.
    private static List<Element> asMigrationThreshold(Element pair, String failureStickiness) {
        if (!failureStickiness.equals("-INFINITY")) return List.of();
        return List.of(TreeRewriter.renamed(pair, "migration-threshold").with("value", "1"));
    }

    private static Element node(Element node) {
        return node.attribute("type", "").equals("normal") ? node.with("type", "member") : node;
    }

    /// Upgrades a resource and its parts. The first `requires` among its operations becomes its meta-attribute.
    private static Element resource(Element original) {
        var required = new ArrayList<Element>();
        Element upgraded = each(original, "operations", "op", op -> operation(op, required));
        upgraded = pairs(upgraded, "instance_attributes", UpgradeToSchema3::parameter);
        upgraded = pairs(upgraded, "meta_attributes", UpgradeToSchema3::metaAttribute);
        for (String kind : List.of("primitive", "group", "clone", "master"))
            upgraded = each(upgraded, kind, UpgradeToSchema3::resource);
        if (required.isEmpty()) return upgraded;
        var children = new ArrayList<>(upgraded.children());
        children.addFirst(
                TreeRewriter.block(
                        "meta_attributes",
                        upgraded.id() + "-requires",
                        List.of(required.getFirst())));
        return upgraded.withChildren(children);
    }

    /// Renames the obsolete parameters of fence devices.
    private static List<Element> parameter(Element pair) {
        String name = pair.attribute("name", "");
        String value = pair.attribute("value", "");
        return switch (name) {
            case "pcmk_list_cmd",
                    "pcmk_monitor_cmd",
                    "pcmk_off_cmd",
                    "pcmk_on_cmd",
                    "pcmk_reboot_cmd",
                    "pcmk_status_cmd" ->
                    List.of(
                            TreeRewriter.renamed(
                                    pair,
                                    name.substring(0, name.length() - "cmd".length()) + "action"));
            case "pcmk_arg_map" -> {
                if (!value.startsWith("port:")) yield List.of();
                String argument = value.substring("port:".length());
                yield List.of(
                        TreeRewriter.renamed(pair, "pcmk_host_argument").with("value", argument));
            }
            default -> List.of(pair);
        };
    }

    /// Converts obsolete meta-attributes. Isolation no longer exists, so a resource that asks for it is stopped.
    private static List<Element> metaAttribute(Element pair) {
        return switch (pair.attribute("name", "").replace('_', '-')) {
            case "isolation", "isolation-host", "isolation-instance", "isolation-wrapper" ->
                    List.of(TreeRewriter.renamed(pair, "target-role").with("value", "Stopped"));
            case "resource-failure-stickiness" ->
                    asMigrationThreshold(pair, pair.attribute("value", ""));
            default -> List.of(pair);
        };
    }

    /// Upgrades an operation: removes its attribute "requires", and moves the [#OPERATION_SETTINGS] to its meta-attributes.
    ///
    /// @param required collects that attribute of a start or promotion, which becomes a meta-attribute of the resource
    private static Element operation(Element original, List<Element> required) {
        boolean isStart = Set.of("start", "promote").contains(original.attribute("name", ""));
        var settings = new ArrayList<Element>();
        Function<Element, List<Element>> dropRequires =
                it -> withoutRequires(it, isStart, required);
        Function<Element, List<Element>> moveSetting =
                pair -> {
                    if (!OPERATION_SETTINGS.contains(pair.attribute("name", "")))
                        return List.of(pair);
                    settings.add(pair);
                    return List.of();
                };
        var blocks = Set.of("meta_attributes", "instance_attributes");
        Element upgraded =
                each(original, it -> blocks.contains(it.name()) ? pairs(it, dropRequires) : it);
        upgraded = pairs(upgraded, "instance_attributes", moveSetting);
        var requires = original.attribute("requires");
        if (requires.isPresent()) {
            if (isStart) required.add(TreeRewriter.pair(original.id(), "requires", requires.get()));
            upgraded = upgraded.without("requires");
        }
        if (settings.isEmpty()) return upgraded;
        return upgraded.adding(
                TreeRewriter.block("meta_attributes", upgraded.id() + "-settings", settings));
    }

    /// Returns the pair, or nothing if its name is "requires". That of a start or promotion is then added to `required`.
    private static List<Element> withoutRequires(
            Element pair, boolean isStart, List<Element> required) {
        if (!pair.attribute("name", "").equals("requires")) return List.of(pair);
        if (isStart) required.add(pair);
        return List.of();
    }
}
