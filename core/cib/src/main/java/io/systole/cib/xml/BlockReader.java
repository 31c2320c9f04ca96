package io.systole.cib.xml;

import io.systole.cib.config.NameValue;
import io.systole.cib.config.NameValueBlock;
import io.systole.cib.document.Element;
import io.systole.cib.rule.Condition;
import io.systole.model.Score;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Converts the name/value blocks and rules of a CIB from elements to records.
record BlockReader(ReferenceResolver references) {
    /// Returns all blocks with that name among the children of an element, in document order.
    List<NameValueBlock> blocks(Element parent, String name) {
        // Most elements have no such block, so the list is allocated only for the first one.
        List<NameValueBlock> blocks = List.of();
        for (Element child : parent.children()) {
            if (!child.is(name)) continue;
            var block = references.follow(child).map(this::block);
            if (block.isEmpty()) continue;
            if (blocks.isEmpty()) blocks = new ArrayList<>(2);
            blocks.add(block.get());
        }
        return blocks.isEmpty() ? blocks : List.copyOf(blocks);
    }

    private NameValueBlock block(Element element) {
        var score = element.attribute("score").flatMap(Score::parse).orElse(Score.ZERO);
        return new NameValueBlock(
                element.id(), score, element.child("rule").map(this::rule), pairs(element));
    }

    private List<NameValue> pairs(Element block) {
        // Old CIBs wrap the pairs in an element <attributes>, which counts only as the first child.
        boolean wrapped =
                !block.children().isEmpty() && block.children().getFirst().is("attributes");
        Element parent = wrapped ? block.children().getFirst() : block;
        var pairs = new ArrayList<NameValue>(parent.children().size());
        for (Element child : parent.children()) {
            if (child.is("nvpair")) pair(child).ifPresent(pairs::add);
        }
        return pairs;
    }

    /// Reads an `nvpair`, or the one that it refers to. Before schema 4.0, a reference may give the pair a name of its own.
    /// Empty if the reference is broken, or the name or value is missing.
    private Optional<NameValue> pair(Element element) {
        var target = references.follow(element);
        if (target.isEmpty()) return Optional.empty();
        var name = target.get().attribute("name");
        if (target.get() != element && references.namesOfReferencesCount())
            name = element.attribute("name").or(() -> target.get().attribute("name"));
        var value = target.get().attribute("value");
        if (name.isEmpty() || value.isEmpty()) return Optional.empty();
        return Optional.of(new NameValue(target.get().id(), name.get(), value.get()));
    }

    /// Reads a rule. If its reference can't be resolved, returns a rule without an id, which never passes.
    Condition.Rule rule(Element element) {
        var target = references.follow(element);
        if (target.isEmpty()) return new Condition.Rule("", Map.of(), List.of());
        Element rule = target.get();
        var conditions = new ArrayList<Condition>(rule.children().size());
        for (Element child : rule.children()) conditions.add(condition(child));
        return new Condition.Rule(rule.id(), rule.attributes(), List.copyOf(conditions));
    }

    private Condition condition(Element element) {
        return switch (element.name()) {
            case "rule" -> rule(element);
            case "expression" -> new Condition.NodeAttribute(element.id(), element.attributes());
            case "date_expression" ->
                    new Condition.Date(
                            element.id(),
                            element.attributes(),
                            attributesOf(element, "duration"),
                            attributesOf(element, "date_spec"));
            case "rsc_expression" -> new Condition.Agent(element.id(), element.attributes());
            case "op_expression" -> new Condition.OperationIs(element.id(), element.attributes());
            default -> new Condition.Unknown(element.id(), element.name());
        };
    }

    private static Map<String, String> attributesOf(Element element, String child) {
        return element.child(child).map(Element::attributes).orElse(Map.of());
    }
}
