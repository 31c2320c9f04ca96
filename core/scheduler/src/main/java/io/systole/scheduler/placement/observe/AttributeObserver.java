package io.systole.scheduler.placement.observe;

import io.systole.model.LenientParser;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.Situation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Lists node attributes for display.
final class AttributeObserver {
    /// The name prefixes of the cluster's internal attributes, which are not listed.
    private static final List<String> HIDDEN =
            List.of("fail-count", "last-failure", "shutdown", "terminate", "standby", "#");

    private final Situation situation;

    AttributeObserver(Situation situation) {
        this.situation = situation;
    }

    List<VisibleAttributes> observe() {
        return situation.nodes().stream()
                .filter(node -> situation.of(node).online())
                .map(this::observe)
                .filter(attributes -> !attributes.lines().isEmpty())
                .toList();
    }

    private VisibleAttributes observe(Node node) {
        var lines = new ArrayList<VisibleAttributes.Line>();
        for (var it : new TreeMap<>(node.attributes()).entrySet())
            if (HIDDEN.stream().noneMatch(it.getKey()::startsWith))
                lines.add(
                        new VisibleAttributes.Line(
                                it.getKey(), it.getValue(), connectivity(node, it)));
        return new VisibleAttributes(node.name(), List.copyOf(lines));
    }

    /// Returns a warning if the attribute shows that a `ping` resource doesn't reach all its hosts; otherwise the empty
    /// string.
    private String connectivity(Node node, Map.Entry<String, String> attribute) {
        return expected(node, attribute.getKey())
                .map(expected -> {
                    long value = LenientParser.integer(attribute.getValue()).orElse(0);
                    if (value <= 0) return "Connectivity is lost";
                    return value < expected
                            ? "Connectivity is degraded (Expected=" + expected + ")"
                            : "";
                })
                .orElse("");
    }

    /// Returns the value that the attribute has when all pinged hosts answer; empty unless a `ping` resource on the node
    /// maintains the attribute.
    private Optional<Long> expected(Node node, String attribute) {
        for (Primitive primitive : situation.runningOn(node)) {
            String type = primitive.agent().type();
            if (!type.equals("ping") && !type.equals("pingd")) continue;
            var parameters = situation.parameters(primitive, Optional.of(node));
            if (!attribute.equals(parameters.getOrDefault("name", "pingd"))) continue;
            long hosts = parameters.getOrDefault("host_list", "").trim().split("\\s+").length;
            long multiplier =
                    LenientParser.integer(parameters.getOrDefault("multiplier", "1")).orElse(1);
            return Optional.of(hosts * multiplier);
        }
        return Optional.empty();
    }
}
