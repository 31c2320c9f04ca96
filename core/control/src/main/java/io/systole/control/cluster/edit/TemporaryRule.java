package io.systole.control.cluster.edit;

import io.systole.cib.config.RequestedLocation;
import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// A location rule that moves a resource to a host once, and expires by itself. It has the ids and the form that `crm_resource
/// --move --lifetime` writes, so all tools recognize it. Only the score shows that Systole made the rule. A rule that an
/// administrator made with `crm_resource` is a [PlacementPin], and is left in place.
public final class TemporaryRule {
    /// How long the rule applies if no process removes it after the move.
    private static final Duration LIFETIME = Duration.ofMinutes(30);

    private static final String PREFIX = RequestedLocation.PREFER;

    private static final String SCORE = RequestedLocation.MOVE_SCORE;

    private TemporaryRule() {}

    /// Adds the rule, unless the resource is pinned to a host.
    public static Element added(Element document, String resource, NodeName host, Instant now) {
        boolean isPinned =
                PlacementPin.of(document, resource, now).stream()
                        .anyMatch(pin -> pin.kind() == PlacementPin.Kind.PIN);
        if (isPinned) return document;
        Element constraint =
                Element.of("rsc_location", "id", PREFIX + resource, "rsc", resource)
                        .adding(
                                LocationRule.of(
                                        LocationRule.Ids.ofPreference(resource),
                                        SCORE,
                                        host,
                                        now.plus(LIFETIME)));
        return CibValues.changingSection(
                document,
                "constraints",
                list -> TreeEdit.childWithId(list, constraint, _ -> constraint));
    }

    public static Element removed(Element document, String resource) {
        return CibValues.changingSection(
                document,
                "constraints",
                list ->
                        TreeEdit.without(
                                list, rule -> rule.id().equals(PREFIX + resource) && isOurs(rule)));
    }

    /// Returns the host to which the rule moves the resource, if there is a rule.
    public static Optional<NodeName> target(Element document, String resource) {
        return constraints(document).stream()
                .filter(rule -> rule.id().equals(PREFIX + resource) && isOurs(rule))
                .findFirst()
                .flatMap(LocationRule::host);
    }

    /// Returns whether the rule has expired or is absent.
    public static boolean isExpired(Element document, String resource, Instant now) {
        return constraints(document).stream()
                .filter(rule -> rule.id().equals(PREFIX + resource))
                .flatMap(rule -> LocationRule.end(rule).stream())
                .noneMatch(now::isBefore);
    }

    /// Returns when the rule was added.
    public static Optional<Instant> since(Element document, String resource) {
        return constraints(document).stream()
                .filter(rule -> rule.id().equals(PREFIX + resource))
                .flatMap(rule -> LocationRule.end(rule).stream())
                .findFirst()
                .map(end -> end.minus(LIFETIME));
    }

    /// Returns the resources that have such a rule.
    public static List<String> resources(Element document) {
        return constraints(document).stream()
                .filter(rule -> rule.id().startsWith(PREFIX) && isOurs(rule))
                .map(rule -> rule.attribute("rsc", ""))
                .toList();
    }

    /// Returns whether Systole has made the constraint for a single move, as opposed to a pin.
    static boolean isOurs(Element constraint) {
        return constraint
                .child("rule")
                .filter(rule -> rule.attribute("score", "").equals(SCORE))
                .isPresent();
    }

    static List<Element> constraints(Element document) {
        return document.child("configuration")
                .flatMap(configuration -> configuration.child("constraints"))
                .map(Element::children)
                .orElse(List.of());
    }
}
