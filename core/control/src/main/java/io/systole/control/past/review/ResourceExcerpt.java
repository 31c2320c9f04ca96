package io.systole.control.past.review;

import io.systole.cib.document.Element;
import io.systole.cib.xml.CibReader;
import io.systole.model.InstanceName;
import io.systole.model.Policy;
import io.systole.scheduler.Scheduler;
import io.systole.scheduler.placement.observe.PrimitiveState;
import java.time.Instant;
import java.util.List;

/// Computes the scheduler's state of one resource, on a CIB without the other resources. The result is the same as for the whole
/// CIB, except that it misses a fencing that another resource would cause.
final class ResourceExcerpt {
    private ResourceExcerpt() {}

    /// Always uses the policy `continuity`, because by Pacemaker's rules a resource is active on both ends of a failed migration.
    ///
    /// @param resource its id in the histories
    /// @return a state for each instance
    static List<PrimitiveState> observe(Element document, String resource, Instant at) {
        var excerpt = CibReader.fromTree(excerpt(document, resource));
        return Scheduler.observe(excerpt, at, Policy.CONTINUITY).primitives().stream()
                .filter(it -> it.id().equals(InstanceName.base(resource)))
                .toList();
    }

    private static Element excerpt(Element element, String resource) {
        var children = element.children().stream();
        return element.withChildren(
                switch (element.name()) {
                    case "cib", "configuration", "status", "node_state", "lrm" ->
                            children.map(it -> excerpt(it, resource)).toList();
                    case "resources" ->
                            children.filter(it -> isNeeded(it, InstanceName.base(resource)))
                                    .toList();
                    case "lrm_resources" ->
                            children.filter(it -> it.id().equals(resource) || isConnection(it))
                                    .toList();
                    case "constraints" -> List.of();
                    default -> element.children();
                });
    }

    private static boolean isNeeded(Element definition, String id) {
        if (definition.is("primitive"))
            return definition.id().equals(id) || isConnection(definition);
        return definition.is("template")
                || definition.children().stream().anyMatch(it -> isNeeded(it, id));
    }

    /// Returns whether this is the connection resource of a remote node. It is kept, because the node would be offline without
    /// it.
    private static boolean isConnection(Element resource) {
        return resource.attribute("type", "").equals("remote");
    }
}
