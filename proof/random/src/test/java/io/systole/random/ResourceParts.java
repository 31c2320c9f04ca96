package io.systole.random;

import io.systole.cib.document.Element;
import java.util.List;
import java.util.function.Function;

/// The random settings, operations and groups of which generators build their resources.
///
/// @param requires the values of that meta-attribute
/// @param onFail   the values of `on-fail` for starts and monitors
public record ResourceParts(
        Choices choices, Pairs pairs, List<String> requires, List<String> onFail) {

    /// @param member makes the primitive with an id
    public Element group(String id, Function<String, Element> member) {
        var group = Element.of("group", "id", "g" + id).adding(meta(pairs.set("meta_attributes")));
        int count = 1 + choices.below(3);
        for (int i = 0; i < count; i++) group = group.adding(member.apply(id + (char) ('a' + i)));
        return group;
    }

    /// What all clones may have.
    public Element cloneMeta(boolean roles) {
        var meta = pairs.set("meta_attributes");
        if (roles) meta = meta.adding(pairs.pair("promotable", "true"));
        if (roles) meta = sometimes(meta, 4, "promoted-max", "2", "0");
        meta = sometimes(meta, 2, "interleave", "true");
        meta = sometimes(meta, 3, "clone-max", "2", "1", "3", "0");

        meta = sometimes(meta, 3, "notify", "true");
        return meta(sometimes(meta, 6, "clone-min", "1", "2"));
    }

    public Element meta(Element set) {
        set = sometimes(set, 10, "target-role", "Stopped", "Started", "Unpromoted");
        set = sometimes(set, 12, "is-managed", "false");
        set = sometimes(set, 15, "maintenance", "true");
        set = sometimes(set, 5, "priority", "10", "-5");
        set = sometimes(set, 5, "resource-stickiness", "50", "-INFINITY", "INFINITY", "0");
        set = sometimes(set, 8, "critical", "false");
        return set;
    }

    public Element sometimes(Element set, int oneIn, String name, String... values) {
        return choices.oneIn(oneIn) ? set.adding(pairs.pair(name, choices.of(values))) : set;
    }

    /// Adds meta-attributes, utilization and operations to a primitive or a template.
    public Element configured(Element primitive, boolean roles) {
        var meta = meta(pairs.set("meta_attributes"));
        meta = sometimes(meta, 2, "allow-migrate", "true");
        meta = sometimes(meta, 6, "migration-threshold", "1", "2");
        meta = sometimes(meta, 6, "failure-timeout", "30s");
        meta = sometimes(meta, 6, "multiple-active", "block", "stop_only", "stop_unexpected");
        meta = sometimes(meta, 8, "requires", requires.toArray(String[]::new));
        primitive = primitive.adding(meta);
        if (choices.oneIn(3)) {
            primitive =
                    primitive.adding(
                            pairs.set("utilization")
                                    .adding(pairs.pair("memory", choices.of("1", "3"))));
        }
        return primitive.adding(operations(primitive.id(), roles));
    }

    private Element operations(String id, boolean roles) {
        var operations = Element.of("operations").adding(operation(id, "monitor", "10s"));
        if (roles)
            operations =
                    operations.adding(operation(id, "monitor", "11s").with("role", "Promoted"));
        if (choices.oneIn(6))
            operations = operations.adding(operation(id, "monitor", "12s").with("role", "Stopped"));
        if (choices.oneIn(5)) operations = operations.adding(operation(id, "start", "0"));
        if (choices.oneIn(5)) {
            var stop = Element.of("op", "id", id + "-stop-0", "name", "stop", "interval", "0");
            operations = operations.adding(stop.with("on-fail", choices.of("block", "fence")));
        }
        return operations;
    }

    public Element operation(String id, String name, String interval) {
        var operation =
                Element.of(
                        "op",
                        "id",
                        id + "-" + name + "-" + interval,
                        "name",
                        name,
                        "interval",
                        interval);
        return choices.oneIn(4) ? operation.with("on-fail", choices.of(onFail)) : operation;
    }
}
