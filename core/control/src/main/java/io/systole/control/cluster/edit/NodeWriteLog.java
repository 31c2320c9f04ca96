package io.systole.control.cluster.edit;

import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.model.NodeName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The write-ahead log for changes of the CIB's `nodes` section, in a cluster option.
///
/// A patch of that section causes an election of the DC. `crm_attribute` does not, but it writes one value at a time and checks
/// no version. So a change is committed by a patch that adds this log, and each reader of a real cluster's CIB sees it [#applied].
///
/// @param owner identifies the one writer that may carry out the writes, and then removes the log
public record NodeWriteLog(String owner, List<NodeAttributeWrite> writes) {
    public static final String OPTION = "systole-node-writes";

    /// Returns the log of a CIB as it is stored. Malformed entries are left out.
    public static Optional<NodeWriteLog> of(Element stored) {
        return CibValues.option(stored, OPTION)
                .map(it -> it.split(";", -1))
                .map(parts ->
                        new NodeWriteLog(
                                parts[0],
                                Stream.of(parts)
                                        .skip(1)
                                        .flatMap(it -> NodeAttributeWrite.parse(it).stream())
                                        .toList()));
    }

    /// Returns the CIB as it will be when its log has been carried out and removed.
    public static Element applied(Element stored) {
        Optional<NodeWriteLog> log = of(stored);
        if (log.isEmpty()) return stored;
        Element document = CibValues.withoutOption(stored, OPTION);
        for (NodeAttributeWrite write : log.get().outstanding(stored))
            document = write.applyTo(document);
        return document;
    }

    /// Like [#applied], with a mark for [#isAnticipatedIn]. Pacemaker's schema does not allow that mark.
    public static Element appliedAndMarked(Element stored) {
        return of(stored).isEmpty() ? stored : applied(stored).with(OPTION, "applied");
    }

    /// Whether [#appliedAndMarked] has anticipated writes in this CIB. They will raise its epoch without changing it.
    public static boolean isAnticipatedIn(Element document) {
        return document.attribute(OPTION).isPresent();
    }

    /// Returns `changed` with the `nodes` section of `present`, and with a log of the difference. Returns empty if more than
    /// values differ there, such as a rule, or if one is a secret, which any user could read in the arguments of `crm_attribute`.
    public static Optional<Element> logged(Element present, Element changed, String owner) {
        var writes = new ArrayList<NodeAttributeWrite>();
        for (NodeAttributeWrite it : attributes(present))
            if (!it.valueIn(changed).equals(it.value()))
                writes.add(
                        new NodeAttributeWrite(
                                it.host(),
                                it.setType(),
                                it.setId(),
                                it.id(),
                                it.name(),
                                it.value(),
                                it.valueIn(changed)));
        attributes(changed).stream()
                .filter(it -> it.valueIn(present).isEmpty())
                .forEach(writes::add);
        if (writes.stream().anyMatch(NodeAttributeWrite::hasSecret)) return Optional.empty();
        // A program that does not know the log must not find a drain without its notes.
        writes.sort(Comparator.comparing(it -> it.name().equals("standby")));
        Element rest = CibValues.changingSection(changed, "nodes", _ -> nodes(present));
        return Optional.of(writes.isEmpty() ? rest : new NodeWriteLog(owner, writes).in(rest))
                .filter(it ->
                        TreeEdit.same(normalized(nodes(applied(it))), normalized(nodes(changed))));
    }

    /// Returns the writes that are still to be made. A value that somebody else has changed since stays as it is.
    public List<NodeAttributeWrite> outstanding(Element stored) {
        return writes.stream().filter(it -> it.valueIn(stored).equals(it.former())).toList();
    }

    public Element in(Element document) {
        return CibValues.withOption(
                CibValues.withoutOption(document, OPTION),
                OPTION,
                owner + writes.stream().map(it -> ";" + it.format()).collect(Collectors.joining()));
    }

    /// Returns each attribute of the hosts as the write that would create it.
    private static List<NodeAttributeWrite> attributes(Element document) {
        var all = new ArrayList<NodeAttributeWrite>();
        for (Element node : nodes(document).children())
            for (Element set : node.children())
                for (Element pair : set.children())
                    if (pair.is("nvpair") && pair.attribute("value").isPresent())
                        all.add(
                                new NodeAttributeWrite(
                                        new NodeName(node.attribute("uname", node.id())),
                                        set.name(),
                                        set.id(),
                                        pair.id(),
                                        pair.attribute("name", ""),
                                        Optional.empty(),
                                        pair.attribute("value")));
        return all;
    }

    private static Element nodes(Element document) {
        return document.child("configuration")
                .flatMap(it -> it.child("nodes"))
                .orElseGet(() -> Element.of("nodes"));
    }

    /// Drops what has no effect, and what `crm_attribute` can't change: comments, empty sets, and the ids and order of pairs.
    private static Element normalized(Element element) {
        if (element.is("nvpair")) return element.without("id");
        return element.withChildren(
                element.children().stream()
                        .filter(it -> !it.isComment())
                        .map(NodeWriteLog::normalized)
                        .filter(it ->
                                !element.is("node")
                                        || !it.children().isEmpty()
                                        || it.attribute("id-ref").isPresent())
                        .sorted(Comparator.comparing(it -> it.attribute("name", "")))
                        .toList());
    }
}
