package io.systole.control.cluster.edit;

import io.systole.cib.config.RequestedLocation;
import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.control.cluster.edit.LocationRule.Ids;
import io.systole.model.NodeName;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;

/// The location constraint that `systole pin` or `systole avoid` creates.
///
/// It has the form that `crm_resource --move` and `--ban` write, so all tools recognize it.
///
/// @param until when it expires
public record PlacementPin(Kind kind, NodeName host, Optional<Instant> until) {
    public enum Kind {
        /// The resource runs on the host if it can.
        PIN,
        /// The resource does not run on the host.
        AVOID
    }

    private static final String PIN_PREFIX = RequestedLocation.PREFER;
    private static final String BAN_PREFIX = RequestedLocation.BAN;

    /// Returns a clause such as `web is pinned to xen2 until 2026-01-05T09:00:00Z`.
    public String describe(String resource) {
        String verb =
                switch (kind) {
                    case PIN -> " is pinned to ";
                    case AVOID -> " avoids ";
                };
        return resource + verb + host + until.map(end -> " until " + end).orElse("");
    }

    /// Returns the CIB with this pin. It replaces the resource's pin with the same id, and any pin that names the same
    /// host.
    public Element in(Element document, String resource) {
        Element constraint = constraint(resource);
        return CibValues.changingSection(
                document,
                "constraints",
                list ->
                        TreeEdit.without(
                                        list,
                                        other ->
                                                other.id().equals(constraint.id())
                                                        || read(other, resource)
                                                                .filter(pin ->
                                                                        pin.host().equals(host))
                                                                .isPresent())
                                .adding(constraint));
    }

    private Element constraint(String resource) {
        return switch (kind) {
            case PIN ->
                    constraint(
                            PIN_PREFIX + resource,
                            resource,
                            "INFINITY",
                            Ids.ofPreference(resource));
            case AVOID -> {
                String id = BAN_PREFIX + resource + "-on-" + host;
                yield constraint(id, resource, "-INFINITY", Ids.ofBan(id));
            }
        };
    }

    private Element constraint(String id, String resource, String score, Ids ids) {
        Element plain = Element.of("rsc_location", "id", id, "rsc", resource, "role", "Started");
        return until.map(end -> plain.adding(LocationRule.of(ids, score, host, end)))
                .orElseGet(() -> plain.with("node", host.value()).with("score", score));
    }

    /// Removes all pins of the resource.
    public static Element removed(Element document, String resource) {
        return CibValues.changingSection(
                document,
                "constraints",
                list -> TreeEdit.without(list, other -> read(other, resource).isPresent()));
    }

    /// Returns the unexpired pins of a resource. A pin of kind [Kind#PIN] comes first.
    public static List<PlacementPin> of(Element document, String resource, Instant now) {
        return TemporaryRule.constraints(document).stream()
                .flatMap(constraint -> read(constraint, resource).stream())
                .filter(pin -> pin.until().filter(end -> !now.isBefore(end)).isEmpty())
                .sorted(Comparator.comparing(PlacementPin::kind))
                .toList();
    }

    /// Returns the unexpired pins of all resources, by resource.
    public static Map<String, List<PlacementPin>> all(Element document, Instant now) {
        var pins = new TreeMap<String, List<PlacementPin>>();
        for (Element constraint : TemporaryRule.constraints(document)) {
            String resource = constraint.attribute("rsc", "");
            if (read(constraint, resource).isPresent())
                pins.put(resource, of(document, resource, now));
        }
        return pins;
    }

    /// Returns the resources that are pinned to the host.
    public static List<String> pinnedTo(Element document, NodeName host, Instant now) {
        return TemporaryRule.constraints(document).stream()
                .filter(constraint -> constraint.id().startsWith(PIN_PREFIX))
                .map(constraint -> constraint.attribute("rsc", ""))
                .filter(resource ->
                        of(document, resource, now).stream()
                                .anyMatch(pin -> pin.kind() == Kind.PIN && pin.host().equals(host)))
                .toList();
    }

    /// Returns the pins that never expire, by resource. Of several such pins of one resource, only the first is returned.
    public static SequencedMap<String, PlacementPin> withoutExpiry(Element document) {
        var lasting = new LinkedHashMap<String, PlacementPin>();
        for (Element constraint : TemporaryRule.constraints(document)) {
            String resource = constraint.attribute("rsc", "");
            read(constraint, resource)
                    .filter(pin -> pin.until().isEmpty())
                    .ifPresent(pin -> lasting.putIfAbsent(resource, pin));
        }
        return lasting;
    }

    /// Returns the ids of the expired move and ban constraints that are still in the CIB.
    public static List<String> expired(Element document, Instant now) {
        return TemporaryRule.constraints(document).stream()
                .filter(constraint ->
                        constraint.id().startsWith(PIN_PREFIX)
                                || constraint.id().startsWith(BAN_PREFIX))
                .filter(constraint ->
                        LocationRule.end(constraint).filter(end -> !now.isBefore(end)).isPresent())
                .map(Element::id)
                .toList();
    }

    /// Parses a constraint as a pin of the resource. A [TemporaryRule] has the same id as a pin, but is not one.
    static Optional<PlacementPin> read(Element constraint, String resource) {
        boolean isPin = constraint.id().equals(PIN_PREFIX + resource);
        boolean isBan = constraint.id().startsWith(BAN_PREFIX + resource + "-on-");
        boolean isPinOrBan =
                (isPin || isBan)
                        && constraint.attribute("rsc", "").equals(resource)
                        && !TemporaryRule.isOurs(constraint);
        return isPinOrBan
                ? LocationRule.host(constraint)
                        .map(host ->
                                new PlacementPin(
                                        isPin ? Kind.PIN : Kind.AVOID,
                                        host,
                                        LocationRule.end(constraint)))
                : Optional.empty();
    }
}
