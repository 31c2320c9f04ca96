package io.systole.control.cluster.edit;

import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.cib.status.HostFact;
import io.systole.model.NodeName;
import java.util.List;

/// Reads the [HostFact.Busy] facts in a CIB, which say that a backup or a block job keeps a VM from migrating. It can also
/// remove them from a copy, so that a plan shows what happens once the jobs have ended.
public final class BusyFacts {
    private BusyFacts() {}

    public static List<HostFact.Busy> on(Element document, NodeName host) {
        return CibValues.nodeState(document, host).stream()
                .flatMap(it -> HostFact.in(it).stream())
                .filter(HostFact.Busy.class::isInstance)
                .map(HostFact.Busy.class::cast)
                .toList();
    }

    private static boolean hasFacts(Element pair) {
        return pair.attribute("name", "").equals(HostFact.ATTRIBUTE);
    }

    /// Returns the CIB without these facts, or `document` itself if it has none.
    public static Element without(Element document) {
        Element changed = document;
        for (Element state :
                document.children("status").flatMap(it -> it.children("node_state")).toList())
            for (Element attributes : state.children("transient_attributes").toList()) {
                Element left =
                        TreeEdit.each(attributes, BusyFacts::hasFacts, BusyFacts::withoutBusy);
                if (left != attributes)
                    changed =
                            TreeEdit.existingChild(
                                    changed,
                                    it -> it.is("status"),
                                    it -> it.replacing(state, state.replacing(attributes, left)));
            }
        return changed;
    }

    private static Element withoutBusy(Element pair) {
        List<HostFact> all = HostFact.parse(pair.attribute("value", ""));
        List<HostFact> left = all.stream().filter(it -> !(it instanceof HostFact.Busy)).toList();
        return left.size() == all.size()
                ? pair
                : Element.pair(pair.id(), HostFact.ATTRIBUTE, HostFact.format(left));
    }
}
