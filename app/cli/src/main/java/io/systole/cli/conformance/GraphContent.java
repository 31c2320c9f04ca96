package io.systole.cli.conformance;

import io.systole.cib.document.Element;
import io.systole.cib.xml.XmlTreeReader;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// Compares transition graphs in XML regardless of their ids and order. A graph is reduced to a multiset of *statements*:
/// one string for its header, and one for each step with its inputs, which Pacemaker's XML calls a *synapse*. A statement
/// names steps by operation and node, not by id.
final class GraphContent {
    private static final Set<String> STEP_ELEMENTS = Set.of("rsc_op", "pseudo_event", "crm_event");

    private final Map<String, String> names = new HashMap<>();
    private final Map<String, Integer> statements = new HashMap<>();

    private GraphContent() {}

    static boolean same(String expected, String actual) {
        var content = read(expected);
        return content.isPresent() && content.equals(read(actual));
    }

    /// Returns the graph's statements; none if it can't be parsed.
    static Set<String> statements(String graph) {
        return read(graph).map(Map::keySet).orElse(Set.of());
    }

    private static Optional<Map<String, Integer>> read(String graph) {
        return XmlTreeReader.parse(new StringReader(graph), "graph").tree().map(GraphContent::of);
    }

    private static Map<String, Integer> of(Element root) {
        var content = new GraphContent();
        var synapses = root.children("synapse").toList();
        synapses.forEach(content::nameSteps);
        content.addStatement(header(root));
        for (Element synapse : synapses) content.addStatement(content.describe(synapse));
        return content.statements;
    }

    private void addStatement(String statement) {
        statements.merge(statement, 1, Integer::sum);
    }

    private static String header(Element root) {
        var attributes = new TreeMap<>(root.attributes());
        attributes.remove("transition_id");
        return "header " + attributes;
    }

    private void nameSteps(Element synapse) {
        for (Element set : synapse.children("action_set").toList())
            for (Element step : set.children()) {
                String key = step.attribute("operation_key", step.attribute("operation", ""));
                String node = step.attribute("on_node", "");
                String internalKey = step.attribute("internal_operation_key", "");
                names.put(step.id(), String.join("|", step.name(), key, node, internalKey));
            }
    }

    private String describe(Element synapse) {
        var steps = new ArrayList<String>();
        synapse.children("action_set")
                .forEach(set -> set.children().forEach(step -> steps.add(canonicalText(step))));
        var inputs = new ArrayList<String>();
        synapse.children("inputs")
                .forEach(all ->
                        all.children()
                                .forEach(trigger ->
                                        trigger.children()
                                                .forEach(step -> inputs.add(nameOf(step)))));
        Collections.sort(steps);
        Collections.sort(inputs);
        return synapse.attribute("priority", "") + " " + steps + " <- " + inputs;
    }

    private String nameOf(Element step) {
        String name = names.get(step.id());
        return name == null ? "?" + step.attribute("operation_key", "") : name;
    }

    private static String canonicalText(Element element) {
        var attributes = new TreeMap<>(element.attributes());
        if (STEP_ELEMENTS.contains(element.name())) attributes.remove("id");
        List<String> children = new ArrayList<>();
        for (Element child : element.children()) children.add(canonicalText(child));
        Collections.sort(children);
        return "<" + element.name() + attributes + ">" + children;
    }
}
