package io.systole.cib.config;

import io.systole.cib.rule.Condition;
import io.systole.cib.rule.RuleDateParser;
import io.systole.model.NodeName;
import java.time.Instant;
import java.util.Optional;

/// A location constraint that a command has created: `crm_resource --move` or `--ban`, their forms in pcs and crmsh, or one of
/// Systole's.
///
/// @param until when the constraint expires
public record RequestedLocation(String id, Kind kind, NodeName node, Optional<Instant> until) {
    public static final String PREFER = "cli-prefer-";
    public static final String BAN = "cli-ban-";

    /// The ids of a restart's temporary settings begin with this.
    public static final String RESTART = "systole-restart-";

    /// The score of a [Kind#MOVE]: above the usual stickiness, but below INFINITY.
    public static final String MOVE_SCORE = "100000";

    public enum Kind {
        PIN,
        AVOID,
        /// A temporary constraint, which Systole removes when the resource has arrived.
        MOVE
    }

    /// Recognizes such a constraint by its id, `cli-prefer-RESOURCE` or `cli-ban-RESOURCE-on-NODE`, and returns empty for
    /// any other. If the constraint has a rule, the node and the expiry are taken from the conditions of that rule.
    public static Optional<RequestedLocation> of(ConstraintDefinition.LocationDefinition location) {
        String resource = location.attribute("rsc", "");
        boolean isBan = location.id().startsWith(BAN + resource + "-on-");
        if (!isBan && !location.id().equals(PREFER + resource)) return Optional.empty();
        Kind kind = isBan ? Kind.AVOID : Kind.PIN;
        String node = location.attribute("node", "");
        Optional<Instant> until = Optional.empty();
        for (Condition.Rule rule : location.rules()) {
            if (MOVE_SCORE.equals(rule.attributes().get("score"))) kind = Kind.MOVE;
            for (Condition part : rule.conditions()) {
                if (part instanceof Condition.NodeAttribute test)
                    node = test.attributes().getOrDefault("value", "");
                if (part instanceof Condition.Date date)
                    until =
                            Optional.ofNullable(date.attributes().get("end"))
                                    .flatMap(end -> RuleDateParser.parse(end, Instant.EPOCH));
            }
        }
        return node.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new RequestedLocation(location.id(), kind, new NodeName(node), until));
    }
}
