package io.systole.simulator.forecast;

import io.systole.cib.Cib;
import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.cib.xml.CibReader;
import io.systole.model.InstanceName;
import io.systole.model.NodeName;
import io.systole.model.Score;
import io.systole.model.Task;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.result.outage.ResourceImpact.Outage;
import io.systole.simulator.Execution;
import java.util.Optional;

/// Swaps the promotion scores after a simulated switchover, in which the promoted role moves to another node. A real agent gives
/// the newly promoted node the score of the former one. No agent runs in a simulation, so without the swap the role would
/// seem to move back as soon as the former node returns. The score is the node attribute `master-RESOURCE`.
final class Switchovers {
    private Switchovers() {}

    /// Returns the CIB after the plan, with the promotion scores of both ends of each switchover exchanged.
    static Cib after(Schedule schedule, Execution execution) {
        Cib after = execution.after();
        if (execution.done().stream().noneMatch(it -> it.operation().equals(Task.PROMOTE)))
            return after;
        Element root = after.root();
        for (Outage it : schedule.impact().outages())
            if (it.promotedOn().isPresent())
                root =
                        exchanged(
                                root,
                                "master-" + InstanceName.base(it.resource()),
                                it.from(),
                                it.promotedOn().get());
        return root == after.root() ? after : CibReader.fromTree(root, after);
    }

    private static Element exchanged(Element root, String name, NodeName one, NodeName other) {
        Optional<String> first = value(root, one, name);
        Optional<String> second = value(root, other, name);
        // Swap only if the former node has the higher score. Otherwise the role won't move back.
        boolean isHigher =
                first.flatMap(Score::parse)
                        .flatMap(own ->
                                second.flatMap(Score::parse).map(it -> own.compareTo(it) > 0))
                        .orElse(false);
        return !isHigher
                ? root
                : set(set(root, one, name, second.orElseThrow()), other, name, first.orElseThrow());
    }

    /// Returns the value of a node attribute. A transient value hides a permanent one, and the status comes after the
    /// configuration in the CIB, so the last match counts.
    private static Optional<String> value(Element root, NodeName node, String name) {
        return root.selfAndDescendants()
                .filter(it -> isOf(it, node))
                .flatMap(Element::selfAndDescendants)
                .filter(it -> isPair(it, name))
                .flatMap(it -> it.attribute("value").stream())
                .reduce((_, later) -> later);
    }

    private static Element set(Element root, NodeName node, String name, String value) {
        return TreeEdit.each(
                root,
                it -> isOf(it, node),
                owner ->
                        TreeEdit.each(
                                owner, it -> isPair(it, name), it -> it.with("value", value)));
    }

    private static boolean isOf(Element element, NodeName node) {
        return (element.is("node") || element.is("node_state"))
                && node.isSame(element.attribute("uname", element.id()));
    }

    private static boolean isPair(Element element, String name) {
        return element.is("nvpair")
                && InstanceName.base(element.attribute("name", "")).equals(name);
    }
}
