package io.systole.control.cluster.edit;

import io.systole.cib.document.Element;
import io.systole.cib.rule.RuleDateParser;
import io.systole.model.NodeName;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/// Builds and reads location rules with an expiry, in the form that `crm_resource --move` and `--ban` write.
public final class LocationRule {
    private LocationRule() {}

    /// The ids of the rule, of its expression for the host, and of its date expression for the expiry.
    record Ids(String rule, String host, String end) {
        /// Returns the ids that `crm_resource --move` uses.
        static Ids ofPreference(String resource) {
            return new Ids(
                    "cli-prefer-rule-" + resource,
                    "cli-prefer-expr-" + resource,
                    "cli-prefer-lifetime-end-" + resource);
        }

        /// Returns the ids that `crm_resource --ban` uses.
        static Ids ofBan(String constraint) {
            return new Ids(constraint + "-rule", constraint + "-expr", constraint + "-lifetime");
        }
    }

    /// Returns a rule that gives the host this score until `end`.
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

    /// Returns a location constraint whose rule gives the host this score until `end`.
    public static Element constraint(
            String id, String resource, String score, NodeName host, Instant end) {
        return Element.of("rsc_location", "id", id, "rsc", resource)
                .adding(of(Ids.ofBan(id), score, host, end));
    }

    /// Returns a date expression that holds until `end`.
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

    /// Returns the host that a location constraint names, directly or in its rule.
    static Optional<NodeName> host(Element constraint) {
        return constraint
                .attribute("node")
                .or(() ->
                        constraint
                                .selfAndDescendants()
                                .filter(part -> part.is("expression"))
                                .flatMap(part -> part.attribute("value").stream())
                                .findFirst())
                .map(NodeName::new);
    }

    /// Returns the end of the first date expression that has one.
    public static Optional<Instant> end(Element ruled) {
        return ruled.selfAndDescendants()
                .filter(part -> part.is("date_expression"))
                .flatMap(part -> part.attribute("end").stream())
                .flatMap(text -> RuleDateParser.parse(text, Instant.EPOCH).stream())
                .findFirst();
    }
}
