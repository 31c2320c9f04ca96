package io.systole.scheduler.result.explain;

import io.systole.cib.config.RequestedLocation;
import io.systole.model.Score;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.storage.StorageUse;
import io.systole.scheduler.placement.decision.NodeScores;
import io.systole.scheduler.placement.decision.ScoreContribution;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/// One part of a resource's score for a node, such as a location or stickiness, as explanations show it.
///
/// @param by     the constraint, partner or attribute that made it; empty where the kind says it all
/// @param points what it adds to the score; −INFINITY is a ban
public record ScorePart(Kind kind, String by, Score points) {
    static final String HEALTH = "node-health";

    /// The id of the implied colocation between the members of a group. The ids of implied constraints begin with `#`.
    private static final String GROUP = "#group-members";

    public enum Kind {
        NODE("score of the node"),
        HISTORY("history"),
        TICKET("ticket"),
        SHUTDOWN_LOCK("shutdown lock on"),
        LOCATION("location"),
        STICKINESS("stickiness"),
        FAILURES("failures of"),
        MIGRATION("live migration:"),
        NOT_NAMED("no location names the node"),
        NOT_FOR_REMOTE_NODES("not for remote nodes"),
        BUNDLE("place in the bundle"),
        COLOCATION("colocation"),
        PARTNER("preference of colocated resources"),
        KEPT("kept available for a colocated resource"),
        PROMOTION("promotion score"),
        INSTANCE("other instances of the clone"),
        ROLE("must be stopped"),
        CAPACITY("not enough capacity"),
        HOLD("not in this transition");

        private final String words;

        Kind(String words) {
            this.words = words;
        }
    }

    /// Returns a text such as `location 'loc1' +100` or `stickiness +1`.
    public String describe() {
        if (isLeftByCommand()) return name();
        return name() + " " + (points.points() > 0 ? "+" : "") + points;
    }

    /// Returns a text such as `location 'loc1'` or `stickiness`; for an implied constraint, `colocation (group members)`.
    public String name() {
        if (by.equals(HEALTH)) return "node health";
        if (kind == Kind.PARTNER && by.equals(GROUP)) return "score of a later member of the group";
        // For these two kinds, `by` already describes the reason in words.
        if (kind == Kind.MIGRATION || kind == Kind.HOLD) return by;
        if (isLeftByCommand())
            return "location '%s', which a move, ban or pin has left".formatted(by);
        // For INSTANCE and ROLE, `by` is only a label, such as `collective_limit_reached`.
        if (by.isEmpty() || kind == Kind.INSTANCE || kind == Kind.ROLE) return kind.words;
        if (StorageUse.isSupplied(by)) return kind.words + " (use of storage)";
        return by.startsWith("#")
                ? kind.words + " (" + by.substring(1).replace('-', ' ') + ")"
                : kind.words + " '" + by + "'";
    }

    /// Whether this is a mandatory location that a move, ban or pin has created, as the prefix of its id shows.
    private boolean isLeftByCommand() {
        return kind == Kind.LOCATION
                && points.isMandatory()
                && (by.startsWith(RequestedLocation.PREFER)
                        || by.startsWith(RequestedLocation.BAN));
    }

    public boolean isHealth() {
        return by.equals(HEALTH);
    }

    static ScorePart of(ScoreContribution contribution) {
        // Each cause of a contribution has a kind of the same name.
        return new ScorePart(
                Kind.valueOf(contribution.cause().name()),
                contribution.detail(),
                contribution.amount());
    }

    /// Returns the parts of the node's score, the earliest first. Equal bans appear once, and parts of 0 are left out.
    static List<ScorePart> of(NodeScores scores, Node node) {
        var parts = new ArrayList<ScorePart>();
        for (ScoreContribution contribution : scores.contributions(node)) {
            var part = of(contribution);
            boolean isKnown = part.points.isMinusInfinity() && parts.contains(part);
            if (part.points.points() != 0 && !isKnown) parts.add(part);
        }
        return List.copyOf(parts);
    }

    /// Whether `by` is the id of a configured constraint.
    public boolean isConstraint() {
        boolean isNamed = kind == Kind.LOCATION || kind == Kind.COLOCATION || kind == Kind.PARTNER;
        return isNamed && !isHealth() && !by.startsWith("#");
    }

    static Score sum(List<ScorePart> parts) {
        return parts.stream().map(ScorePart::points).reduce(Score.ZERO, Score::plus);
    }

    /// Sums up equal parts. The later members of a group pass their stickiness on to the first member; such a part is
    /// recognized by having the same points as the first member's own stickiness, and is added to that.
    static List<ScorePart> merged(List<ScorePart> parts) {
        var own = parts.stream().filter(it -> it.kind == Kind.STICKINESS).findFirst();
        var sums = new LinkedHashMap<ScorePart, Score>();
        for (ScorePart part : parts) {
            boolean isHandedOn =
                    part.by.equals(GROUP)
                            && own.filter(it -> it.points.equals(part.points)).isPresent();
            sums.merge(isHandedOn ? own.orElseThrow() : part, part.points, Score::plus);
        }
        return sums.entrySet().stream()
                .map(it -> new ScorePart(it.getKey().kind, it.getKey().by, it.getValue()))
                .toList();
    }

    /// Returns the positive parts that come from configured constraints.
    static List<ScorePart> positiveConstraints(NodeScores scores, Node node) {
        var parts = of(scores, node).stream();
        return parts.filter(it -> it.isConstraint() && it.points.points() > 0).toList();
    }
}
