package io.systole.simulator;

import io.systole.cib.Cib;
import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.cib.xml.CibReader;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Shrinks a CIB for faster simulations, by removing the histories of resources from nodes on which they do not run.
///
/// Every node probes each resource once. In a large cluster, the probe results are nine tenths of the CIB, but they don't affect
/// which resources an event interrupts. Without the results the nodes would be probed again, so probes are disabled.
public final class CibPruner {
    private CibPruner() {}

    public static Cib of(Cib cib) {
        var removable = removable(cib.root());
        var root = cib.root().changingChild("status", it -> withoutAbsences(it, removable));
        root =
                root.changingChild(
                        "configuration",
                        it -> it.changingChild("crm_config", CibPruner::withoutProbes));
        return CibReader.fromTree(root, cib.pacemaker());
    }

    /// Returns the ids of the resources that are not cloned and have not migrated on any node. After a migration, a probe
    /// that found nothing is evidence of where the resource runs.
    private static Set<String> removable(Element root) {
        var removable = new HashSet<String>();
        var resources = root.grandchild("configuration", "resources");
        for (Element element : resources.map(Element::children).orElse(List.of())) {
            if (element.is("primitive")) removable.add(element.id());
            if (element.is("group"))
                for (Element member : element.children()) removable.add(member.id());
        }

        root.visitChild(
                "status",
                element -> {
                    if (!element.is("lrm_resource")) return;
                    for (Element entry : element.children())
                        if (entry.attribute("operation", "").startsWith("migrate"))
                            removable.remove(element.id());
                });
        return removable;
    }

    private static Element withoutProbes(Element properties) {
        String option = "enable-startup-probes";
        var sets = properties.children().stream().map(it -> TreeEdit.withoutPair(it, option));
        Element own = Element.of("cluster_property_set", "id", "audit");
        return properties.withChildren(sets.toList()).adding(TreeEdit.pair(own, option, "false"));
    }

    private static Element withoutAbsences(Element element, Set<String> removable) {
        if (element.is("lrm_resources"))
            return TreeEdit.without(element, it -> removable.contains(it.id()) && isAbsent(it));
        if (element.is("status") || element.is("node_state") || element.is("lrm"))
            return element.withChildren(
                    element.children().stream()
                            .map(child -> withoutAbsences(child, removable))
                            .toList());
        return element;
    }

    /// Whether the history has only a probe that completed (`op-status` 0) with "not running" (`rc-code` 7).
    private static boolean isAbsent(Element history) {
        List<Element> entries = history.children();
        return entries.size() == 1
                && entries.getFirst().attribute("operation", "").equals("monitor")
                && entries.getFirst().attribute("interval", "0").equals("0")
                && entries.getFirst().attribute("op-status", "").equals("0")
                && entries.getFirst().attribute("rc-code", "").equals("7");
    }
}
