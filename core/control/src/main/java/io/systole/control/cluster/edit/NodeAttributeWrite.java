package io.systole.control.cluster.edit;

import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.cib.secret.Secrets;
import io.systole.model.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The change of one permanent attribute or capacity of a host, which one call of `crm_attribute` makes.
///
/// @param setType `instance_attributes` or `utilization`
/// @param former  empty if the attribute is new
/// @param value   empty if the attribute is deleted
public record NodeAttributeWrite(
        NodeName host,
        String setType,
        String setId,
        String id,
        String name,
        Optional<String> former,
        Optional<String> value) {

    /// Returns the attribute's value in a CIB.
    Optional<String> valueIn(Element document) {
        return CibValues.node(document, host).stream()
                .flatMap(node -> node.children(setType))
                .filter(set -> set.id().equals(setId))
                .flatMap(set -> set.children("nvpair"))
                .filter(this::isNamed)
                .flatMap(pair -> pair.attribute("value").stream())
                .findFirst();
    }

    /// Returns the CIB as `crm_attribute` leaves it.
    Element applyTo(Element document) {
        return CibValues.changingNode(
                CibValues.withNodeEntry(document, host),
                host,
                node ->
                        TreeEdit.childWithId(
                                node, Element.of(setType, "id", setId), this::changedSet));
    }

    private Element changedSet(Element set) {
        if (value.isEmpty()) return TreeEdit.withoutPair(set, name);
        return TreeEdit.child(
                set,
                this::isNamed,
                Element.pair(id, name, ""),
                pair -> pair.with("value", value.get()));
    }

    boolean hasSecret() {
        return Stream.concat(former.stream(), value.stream())
                .anyMatch(it -> !Secrets.of().masked(name, it).equals(it));
    }

    private boolean isNamed(Element pair) {
        return pair.attribute("name", "").equals(name);
    }

    /// Returns a text such as `xen1|instance_attributes|nodes-1|nodes-1-standby|standby||=on`. It has no semicolon.
    String format() {
        return Stream.of(
                        host.value(),
                        setType,
                        setId,
                        id,
                        name,
                        former.map("="::concat).orElse(""),
                        value.map("="::concat).orElse(""))
                .map(it -> it.replace("%", "%25").replace("|", "%7C").replace(";", "%3B"))
                .collect(Collectors.joining("|"));
    }

    static Optional<NodeAttributeWrite> parse(String text) {
        if (!text.matches(
                "[^|]+\\|(instance_attributes|utilization)(\\|[^|]+){3}(\\|(=[^|]*)?){2}"))
            return Optional.empty();
        List<String> fields =
                Stream.of(text.split("\\|", -1))
                        .map(it -> it.replace("%3B", ";").replace("%7C", "|").replace("%25", "%"))
                        .toList();
        return Optional.of(
                new NodeAttributeWrite(
                        new NodeName(fields.get(0)),
                        fields.get(1),
                        fields.get(2),
                        fields.get(3),
                        fields.get(4),
                        parseValue(fields.get(5)),
                        parseValue(fields.get(6))));
    }

    private static Optional<String> parseValue(String field) {
        return field.isEmpty() ? Optional.empty() : Optional.of(field.substring(1));
    }
}
