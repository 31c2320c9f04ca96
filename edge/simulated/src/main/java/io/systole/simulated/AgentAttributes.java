package io.systole.simulated;

import io.systole.cib.document.Element;
import io.systole.cib.status.DrbdReport;
import io.systole.cib.status.MemoryReport;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.report.HostPlatform;
import io.systole.model.InstanceName;
import io.systole.model.NodeName;
import io.systole.simulator.NodeStateEditor;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Simulates the transient node attributes that resource agents set: promotion scores, node health, and attributes that rules
/// test, such as `pingd`, and the reports of memory and processors. A host that is up has the values from the CIB with which the simulation began.
final class AgentAttributes {
    /// The prefix of the attribute that holds a resource's promotion score.
    static final String SCORE = "master-";

    private final Element original;

    /// The attributes that the configuration's rules test, or use as scores.
    private final Set<String> ruleAttributes;

    AgentAttributes(Element original) {
        this.original = original;
        this.ruleAttributes =
                original.children("configuration")
                        .flatMap(Element::selfAndDescendants)
                        .flatMap(it ->
                                it
                                        .attribute(
                                                it.is("expression")
                                                        ? "attribute"
                                                        : "score-attribute")
                                        .stream())
                        .collect(Collectors.toSet());
    }

    /// Sets the attributes of a node that has joined.
    void restore(NodeName host, NodeStateEditor state) {
        for (Element pair : originalAttributes(host))
            state.setAttribute(pair.attribute("name", ""), pair.attribute("value", ""));
    }

    private List<Element> originalAttributes(NodeName host) {
        return CibValues.nodeState(original, host).stream()
                .flatMap(state -> state.children("transient_attributes"))
                .flatMap(Element::selfAndDescendants)
                .filter(it -> it.is("nvpair") && isSetByAgent(it.attribute("name", "")))
                .toList();
    }

    private boolean isSetByAgent(String name) {
        return ruleAttributes.contains(name)
                || name.startsWith(SCORE)
                || name.startsWith("#health")
                || List.of(DrbdReport.ATTRIBUTE, MemoryReport.ATTRIBUTE, HostPlatform.ATTRIBUTE)
                        .contains(name);
    }

    /// Returns the promotion score that an agent sets when it starts: that of current data for DRBD, or else an arbitrary positive one, which makes the instance
    /// promotable. It is empty if the host was online in the original CIB, and that CIB has scores for the resource: the
    /// host then keeps the score it had, if any.
    Optional<String> promotionScore(NodeName host, String resource) {
        boolean isKnown =
                CibValues.isOnline(original, host)
                        && original.selfAndDescendants()
                                .anyMatch(it ->
                                        it.is("nvpair")
                                                && InstanceName.base(it.attribute("name", ""))
                                                        .equals(SCORE + resource));
        boolean isDrbd =
                original.selfAndDescendants()
                        .anyMatch(it ->
                                it.id().equals(resource)
                                        && it.attribute("type", "").equals("drbd"));
        return isKnown ? Optional.empty() : Optional.of(isDrbd ? SimulatedStorage.CURRENT : "10");
    }
}
