package io.systole.scheduler.result.explain;

import io.systole.cib.config.ConstraintDefinition.LocationDefinition;
import io.systole.cib.config.RequestedLocation;
import io.systole.cib.rule.Condition;
import io.systole.cib.rule.RuleText;
import io.systole.cib.rule.RuleTimes;
import io.systole.model.ForeignText;
import io.systole.model.LenientParser;
import io.systole.model.NodeName;
import io.systole.model.Score;
import io.systole.model.SpellingSuggestion;
import io.systole.scheduler.facts.constraint.ConstraintIndex;
import io.systole.scheduler.facts.constraint.Location;
import io.systole.scheduler.facts.inventory.Inventory;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.inventory.ResourceDiscovery;
import io.systole.scheduler.facts.storage.Replication;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;

/// Explains where the score of a location constraint comes from: a command, DRBD's fence handler, or a rule with the node
/// attributes that it tests.
final class LocationOrigins {
    /// The meta-attribute in which a command stores the operator's `--reason`.
    static final String NOTE = "systole-reason";

    /// The prefix of the ids of the constraints that DRBD's fence handler creates.
    private static final String DRBD = Replication.FENCE_CONSTRAINT;

    private static final String HEALTH = "#health";

    private final Inventory inventory;
    private final ConstraintIndex index;

    LocationOrigins(DecidedPlan decided) {
        this.inventory = decided.inventory;
        this.index = decided.index;
    }

    List<Cause> of(List<ScorePart> parts, Node node) {
        return parts.stream().flatMap(part -> of(part, node).stream()).toList();
    }

    /// Returns the origin of one part of a node's score; nothing unless the part is from a location. `part.by()` is then
    /// the id of the constraint.
    List<Cause> of(ScorePart part, Node node) {
        if (part.kind() != ScorePart.Kind.LOCATION) return List.of();
        if (part.isHealth()) return health(node);
        if (part.by().startsWith(DRBD))
            return List.of(new Reason.DrbdFence(part.by(), node.name()).asLeaf());
        if (!(index.definition(part.by()).orElse(null) instanceof LocationDefinition location))
            return List.of();
        String resource = location.attribute("rsc", "");
        var note =
                inventory.resource(resource).flatMap(it -> it.meta(NOTE)).map(ForeignText::plain);
        return RequestedLocation.of(location)
                .map(it -> List.of(new Reason.Requested(resource, it, note).asLeaf()))
                .orElseGet(() -> explainFirstRule(location, node, /* applies= */ true));
    }

    /// Returns what controls the score of the location with this id: node health, DRBD, a node attribute, or an
    /// administrator.
    ConstraintEffects.Source source(String id) {
        if (id.equals(ScorePart.HEALTH)) return ConstraintEffects.Source.HEALTH;
        if (id.startsWith(DRBD)) return ConstraintEffects.Source.DRBD;
        boolean isTested =
                index.definition(id).orElse(null) instanceof LocationDefinition location
                        && location.rules().stream()
                                .anyMatch(it -> !testedAttributes(it).isEmpty());
        return isTested
                ? ConstraintEffects.Source.ATTRIBUTE
                : ConstraintEffects.Source.ADMINISTRATOR;
    }

    /// Returns the locations with `resource-discovery=exclusive`, which confine the resource to the nodes named in them.
    List<Cause> exclusive(Resource resource) {
        return resource.top().primitives().stream()
                .flatMap(it -> index.locations(it).stream())
                .filter(it -> it.discovery() == ResourceDiscovery.EXCLUSIVE)
                .distinct()
                .map(it -> new Reason.Confined(resource.plainName(), it.id(), allowed(it)).asLeaf())
                .toList();
    }

    private static List<NodeName> allowed(Location location) {
        return location.nodeScores().stream()
                .filter(it -> !it.score().isNegative())
                .map(it -> it.node().name())
                .toList();
    }

    /// Returns the rules that would let the resource run on the node, if they applied. These are the rules of the locations
    /// that give this node no score, and give no node a negative one.
    List<Cause> unmet(Resource resource, Node node) {
        var found = new ArrayList<Cause>();
        for (Location location : index.locations(resource))
            if (location.nodeScores().stream()
                            .noneMatch(nodeScore ->
                                    nodeScore.node() == node || nodeScore.score().isNegative())
                    && index.definition(location.id()).orElse(null)
                            instanceof LocationDefinition written)
                found.addAll(explainFirstRule(written, node, /* applies= */ false));
        return found;
    }

    /// Returns the health attributes that lower the node's score, with `green` as the value that a remedy can try.
    private List<Cause> health(Node node) {
        var health = inventory.options().health();
        return node.attributes().entrySet().stream()
                .filter(it -> it.getKey().startsWith(HEALTH))
                .filter(it -> health.parse(it.getValue()).filter(Score::isNegative).isPresent())
                .map(it -> explainAttribute(node, it.getKey(), "green"))
                .toList();
    }

    /// Explains the location's first rule, with the node attributes that it tests, and the time at which its result
    /// changes.
    ///
    /// @param applies whether the rule applies to the node now
    private List<Cause> explainFirstRule(LocationDefinition location, Node node, boolean applies) {
        if (location.rules().isEmpty()) return List.of();
        Condition.Rule rule = location.rules().getFirst();
        var until = RuleTimes.nextChange(rule, inventory.now(), node.attributes());
        return List.of(
                new Reason.Rule(location.id(), node.name(), applies, RuleText.of(rule), until)
                        .causedBy(
                                testedAttributes(rule).stream()
                                        .map(it -> explainAttribute(node, it.name(), it.value()))
                                        .toList()));
    }

    /// A node attribute that a rule reads, and the value that it is compared with; "1" if the rule names no value.
    private record Test(String name, String value) {}

    /// Returns the node attributes that a rule reads. Built-in ones such as `#uname` are left out, except for node health.
    private static List<Test> testedAttributes(Condition condition) {
        var found = new ArrayList<Test>();
        if (condition instanceof Condition.Rule rule) {
            String scoring = rule.attributes().get("score-attribute");
            if (scoring != null) found.add(new Test(scoring, "1"));
            for (Condition part : rule.conditions()) found.addAll(testedAttributes(part));
        } else if (condition instanceof Condition.NodeAttribute(_, var test)) {
            String name = test.getOrDefault("attribute", "#");
            if (!name.startsWith("#") || name.startsWith(HEALTH))
                found.add(new Test(name, test.getOrDefault("value", "1")));
        }
        return found;
    }

    /// Guesses who has set a node attribute, from its name and from where it is stored.
    private Reason.Writer guessWriter(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        if (lower.startsWith(HEALTH)) return Reason.Writer.HEALTH_AGENT;
        if (lower.contains("drbd") || lower.contains("fenced")) return Reason.Writer.FENCE_HANDLER;
        if (lower.startsWith("ping") || lower.startsWith("ethmonitor"))
            return Reason.Writer.NETWORK_AGENT;
        boolean isTransient =
                inventory.cib().status().nodes().stream()
                        .flatMap(it -> it.transientAttributes().stream())
                        .flatMap(it -> it.pairs().stream())
                        .anyMatch(it -> it.name().equals(name));
        return isTransient ? Reason.Writer.AGENT : Reason.Writer.UNKNOWN;
    }

    /// Describes a node attribute, with other values that a remedy can try: those of the other nodes, the rule's own value,
    /// and that value plus one, which satisfies a "greater than". If no node has the attribute, a similar name is
    /// suggested.
    private Cause explainAttribute(Node node, String name, String valueInRule) {
        var others = new LinkedHashSet<String>();
        for (Node other : inventory.nodes()) other.attribute(name).ifPresent(others::add);
        others.add(valueInRule);
        LenientParser.integer(valueInRule)
                .ifPresent(number -> others.add(Long.toString(number + 1)));
        node.attribute(name).ifPresent(others::remove);
        var found =
                new Reason.Attribute(
                        node.name(),
                        name,
                        node.attribute(name).map(ForeignText::plain),
                        others.stream().map(ForeignText::plain).toList(),
                        guessWriter(name));
        if (inventory.nodes().stream().anyMatch(it -> it.attribute(name).isPresent()))
            return found.asLeaf();
        var alike = new SpellingSuggestion(node.attributes().keySet()).nearest(name).stream();
        return found.causedBy(alike.map(it -> new Reason.SimilarAttribute(it).asLeaf()).toList());
    }
}
