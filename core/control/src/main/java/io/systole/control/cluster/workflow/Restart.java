package io.systole.control.cluster.workflow;

import io.systole.cib.config.RequestedLocation;
import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.LocationRule;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.edit.TargetRole;
import io.systole.control.cluster.view.ClusterView;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Restarts a resource by two changes of the CIB: the first stops the resource, and the second lets it start once it is down.
///
/// The resource gets `target-role=Stopped` under a rule that expires. [PendingChanges] removes this setting when the resource is
/// down. If no process does that, Pacemaker starts the resource when the rule expires.
public final class Restart {
    static final String PREFIX = RequestedLocation.RESTART;

    /// The lifetime of the rule. A stop that has begun by then is finished, and followed by the start.
    static final Duration LIFETIME = Duration.ofMinutes(10);

    private Restart() {}

    public static Element begin(Element document, String resource, Instant now) {
        String id = PREFIX + resource;
        Element rule =
                Element.of("rule", "id", id + "-rule", "score", "INFINITY", "boolean-op", "and")
                        .adding(LocationRule.until(id + "-end", now.plus(LIFETIME)));
        Element role = Element.pair(id + "-role", "target-role", TargetRole.STOPPED);
        // The highest score counts if several blocks have the setting.
        Element block =
                Element.of("meta_attributes", "id", id, "score", "INFINITY")
                        .adding(rule)
                        .adding(role);
        return ResourceSettings.changing(
                end(document, resource),
                resource,
                element -> {
                    var children = new ArrayList<>(List.of(block));
                    children.addAll(element.children());
                    return element.withChildren(children);
                });
    }

    /// Lets the resource start.
    public static Element end(Element document, String resource) {
        return block(document, resource).isEmpty()
                ? document
                : ResourceSettings.changing(
                        document,
                        resource,
                        element ->
                                element.withChildren(
                                        element.children().stream()
                                                .filter(child ->
                                                        !child.id().equals(PREFIX + resource))
                                                .toList()));
    }

    /// Whether the resource is still to be stopped.
    public static boolean isStopping(Element document, String resource) {
        return block(document, resource).isPresent();
    }

    private static Optional<Element> block(Element document, String resource) {
        return ResourceSettings.find(document, resource).flatMap(Restart::block);
    }

    private static Optional<Element> block(Element resource) {
        return resource.children("meta_attributes")
                .filter(block -> block.id().equals(PREFIX + resource.id()))
                .findFirst();
    }

    /// Returns the resources that are to be stopped and started again.
    static List<String> resources(Element document) {
        return ResourceSettings.all(document)
                .filter(resource -> block(resource).isPresent())
                .map(Element::id)
                .toList();
    }

    /// Returns the CIB without the temporary stop of a resource that is down or can't be stopped, or whose rule has
    /// expired.
    public static Optional<Element> due(ClusterView view) {
        Element document = view.document();
        // Before this host has joined, every resource seems stopped.
        if (!CibValues.isAnyHostOnline(document)) return Optional.empty();

        return resources(document).stream()
                .filter(resource ->
                        isExpired(document, resource, view.now())
                                || view.isStopped(resource)
                                || cannotBeStopped(view, resource))
                .findFirst()
                .map(resource -> end(document, resource));
    }

    /// Whether no stop of the active resource is planned, now or in a later retry. This counts only when the CIB can be
    /// changed without disturbing a migration.
    private static boolean cannotBeStopped(ClusterView view, String resource) {
        return view.isSettled(resource) && !view.awaitsRetry() && view.allowsChange();
    }

    private static boolean isExpired(Element document, String resource, Instant now) {
        return block(document, resource).flatMap(LocationRule::end).filter(now::isBefore).isEmpty();
    }
}
