package io.systole.simulator.audit;

import io.systole.cib.Cib;
import io.systole.cib.document.Element;
import io.systole.cib.xml.CibReader;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.SequencedMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// A change that may avoid interruptions.
public sealed interface Remedy {
    /// The document after the change.
    Cib in(Cib cib);

    /// The command that makes the change, on any host of the cluster.
    String command();

    /// When the change is a good idea; empty if always.
    String condition();

    /// Uses the scheduler with the policy `continuity`.
    record Continuity() implements Remedy {
        @Override
        public Cib in(Cib cib) {
            return cib;
        }

        @Override
        public String command() {
            return "systole scheduler policy continuity";
        }

        @Override
        public String condition() {
            return "";
        }
    }

    /// Sets a meta-attribute of a resource.
    record Meta(String resource, String name, String value, String condition) implements Remedy {
        @Override
        public Cib in(Cib cib) {
            String id = resource + "-" + name;
            var pair = Element.of("nvpair", "id", id, "name", name, "value", value);
            var block = Element.of("meta_attributes", "id", id + "-set", "score", "INFINITY");
            return changed(
                    cib,
                    element -> element.id().equals(resource),
                    element -> element.adding(block.adding(pair)));
        }

        @Override
        public String command() {
            return "crm_resource --resource %s --meta --set-parameter %s --parameter-value %s"
                    .formatted(resource, name, value);
        }
    }

    /// Makes the orderings after one resource optional: they then apply only if both resources start or stop
    /// anyway.
    ///
    /// @param orders ids of the orderings, with the resource that each puts after the first
    record OptionalOrders(String first, SequencedMap<String, String> orders) implements Remedy {
        @Override
        public Cib in(Cib cib) {
            return changed(
                    cib,
                    element -> element.is("rsc_order") && orders.containsKey(element.id()),
                    element -> element.with("kind", "Optional"));
        }

        @Override
        public String command() {
            var command =
                    new StringBuilder(
                            "cibadmin --modify --scope constraints --xml-text '<constraints>");
            orders.forEach((id, then) ->
                    command.append(
                            "<rsc_order id=\"%s\" first=\"%s\" then=\"%s\" kind=\"Optional\"/>"
                                    .formatted(id, first, then)));
            return command.append("</constraints>'").toString();
        }

        @Override
        public String condition() {
            return "if %s can do without %s for a while"
                    .formatted(String.join(" and ", new LinkedHashSet<>(orders.values())), first);
        }
    }

    private static Cib changed(
            Cib cib, Predicate<Element> isTarget, UnaryOperator<Element> change) {
        return CibReader.understand(changed(cib.root(), isTarget, change), cib.pacemaker());
    }

    /// Elements without a change in them stay the same objects.
    private static Element changed(
            Element element, Predicate<Element> isTarget, UnaryOperator<Element> change) {
        if (element.is("status")) return element;
        if (isTarget.test(element)) return change.apply(element);
        var children = new ArrayList<Element>(element.children().size());
        boolean isSame = true;
        for (Element child : element.children()) {
            Element now = changed(child, isTarget, change);
            isSame &= now == child;
            children.add(now);
        }
        return isSame ? element : element.withChildren(children);
    }
}
