package io.systole.control.edit;

import io.systole.cib.document.Element;
import io.systole.cib.rule.DateText;
import io.systole.model.NodeName;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/// The rules by which `crm_resource` ties a resource to a host, or keeps it away, until a given time.
public final class LocationRule {
    private LocationRule() {}

    /// The ids of the rule and of its two parts.
    record Ids(String rule, String host, String end) {
        /// Those of `crm_resource --move`.
        static Ids ofPreference(String resource) {
            return new Ids(
                    "cli-prefer-rule-" + resource,
                    "cli-prefer-expr-" + resource,
                    "cli-prefer-lifetime-end-" + resource);
        }

        /// Those of `crm_resource --ban`.
        static Ids ofBan(String constraint) {
            return new Ids(constraint + "-rule", constraint + "-expr", constraint + "-lifetime");
        }
    }

    static Element of(Ids ids, String score, NodeName host, Instant end) {
        return Element.of("rule", "id", ids.rule(), "score", score, "boolean-op", "and")
                .adding(
                        Element.of(
                                "expression",
                                "id",
                                ids.host(),
                                "attribute",
                                "#uname",
                                "operation",
                                "eq",
                                "value",
                                host.value(),
                                "type",
                                "string"))
                .adding(until(ids.end(), end));
    }

    /// A constraint of its own with such a rule.
    public static Element constraint(
            String id, String resource, String score, NodeName host, Instant end) {
        return Element.of("rsc_location", "id", id, "rsc", resource)
                .adding(of(Ids.ofBan(id), score, host, end));
    }

    /// A condition that holds until then.
    public static Element until(String id, Instant end) {
        return Element.of(
                "date_expression",
                "id",
                id,
                "operation",
                "lt",
                "end",
                end.truncatedTo(ChronoUnit.SECONDS).toString());
    }

    /// The host of a constraint with such a rule, or without any.
    static Optional<NodeName> host(Element constraint) {
        return constraint
                .attribute("node")
                .or(() ->
                        constraint
                                .everything()
                                .filter(part -> part.is("expression"))
                                .flatMap(part -> part.attribute("value").stream())
                                .findFirst())
                .map(NodeName::new);
    }

    /// When the first condition with an end ceases to hold.
    public static Optional<Instant> end(Element ruled) {
        return ruled.everything()
                .filter(part -> part.is("date_expression"))
                .flatMap(part -> part.attribute("end").stream())
                .flatMap(text -> DateText.parse(text, Instant.EPOCH).stream())
                .findFirst();
    }
}
