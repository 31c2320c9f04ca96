package io.systole.control.cluster.edit;

import io.systole.cib.document.Element;
import io.systole.model.NodeName;
import java.time.Instant;
import java.util.Optional;

/// Adds, reads and removes an operator's request to move a resource to a host once. The request is a [TemporaryRule], so nothing
/// is left of it in the configuration afterwards.
public final class MigrationRule {
    private MigrationRule() {}

    public static Element begin(Element document, String resource, NodeName target, Instant now) {
        return TemporaryRule.added(document, resource, target, now);
    }

    /// Removes the request, whether or not the resource has arrived.
    public static Element end(Element document, String resource) {
        return TemporaryRule.removed(document, resource);
    }

    /// Returns whether the primitive or group has been found on the host. During a migration that is true of both source and
    /// target.
    public static boolean isThere(Element document, String resource, NodeName host) {
        return Drain.foundOn(document, host).contains(resource);
    }

    /// Returns whether a request moves the primitive, or its group, to that host.
    public static boolean isRequested(Element document, String primitive, NodeName host) {
        return TemporaryRule.resources(document).stream()
                .filter(it -> TemporaryRule.target(document, it).equals(Optional.of(host)))
                .anyMatch(it -> ResourceSettings.primitives(document, it).contains(primitive));
    }

    /// Returns whether the request is still in the configuration.
    public static boolean isUnderWay(Element document, String resource) {
        return TemporaryRule.target(document, resource).isPresent();
    }

    /// Returns the host to which a request moves the resource.
    public static Optional<NodeName> target(Element document, String resource) {
        return TemporaryRule.target(document, resource);
    }
}
