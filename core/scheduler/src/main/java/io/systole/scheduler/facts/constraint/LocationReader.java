package io.systole.scheduler.facts.constraint;

import io.systole.cib.config.ConstraintDefinition.LocationDefinition;
import io.systole.cib.config.RequestedLocation;
import io.systole.cib.config.ResourceSet;
import io.systole.cib.rule.Condition;
import io.systole.cib.rule.RuleContext;
import io.systole.cib.rule.RuleEvaluator;
import io.systole.cib.rule.RuleTimes;
import io.systole.model.Role;
import io.systole.model.Score;
import io.systole.scheduler.facts.inventory.Inventory;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.inventory.ResourceDiscovery;
import io.systole.scheduler.facts.situation.Situation;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Reads `rsc_location` constraints into [Location]s: expands sets and patterns, and evaluates rules for each node.
final class LocationReader {
    private final Inventory inventory;
    private final Situation situation;
    private final ConstraintTargets targets;
    private final Consumer<Location> found;

    LocationReader(Situation situation, ConstraintTargets targets, Consumer<Location> found) {
        this.inventory = situation.inventory();
        this.situation = situation;
        this.targets = targets;
        this.found = found;
    }

    void read(LocationDefinition definition) {
        var sets = targets.expand(definition.sets());
        for (ResourceSet set : sets)
            if (!readMembers(definition, set.attributes(), set.members())) return;
        if (sets.isEmpty()) {
            definition
                    .attribute("rsc")
                    .ifPresent(id -> readMembers(definition, Map.of(), targets.expand(id)));
            definition
                    .attribute("rsc-pattern")
                    .ifPresent(pattern -> readPattern(definition, pattern));
        }
    }

    /// Reads a location for each member of a set, tag or template, or for a single resource. Returns false at an unknown one.
    /// That ends the reading, but the earlier members keep their locations.
    private boolean readMembers(
            LocationDefinition definition, Map<String, String> own, List<String> members) {
        for (String member : members) {
            var resource = targets.find(member);
            if (resource.isEmpty()) return false;
            locate(definition, own, resource.get(), /* groups= */ List.of());
        }
        return true;
    }

    private void readPattern(LocationDefinition definition, String text) {
        var pattern = NamePattern.parse(text);
        if (pattern.isEmpty()) return;
        for (Resource resource : inventory.topLevel()) {
            pattern.get()
                    .match(resource.id())
                    .ifPresent(groups -> locate(definition, Map.of(), resource, groups));
        }
    }

    /// Creates the location for one resource, from the node and score if both are given, or else from the rule. As in
    /// Pacemaker, only the first rule counts, and an invalid constraint is ignored.
    ///
    /// @param own attributes that take precedence: those of the resource set, if there is one
    /// @param groups the groups that `rsc-pattern` has matched, for `%0` … `%9`
    private void locate(
            LocationDefinition definition,
            Map<String, String> own,
            Resource resource,
            List<String> groups) {
        var score = attributeOf(own, definition, "score");
        var node = definition.attribute("node");
        if (node.isPresent() && score.isPresent()) {
            var role = RoleFilter.forLocation(attributeOf(own, definition, "role"));
            var where = inventory.node(node.get());
            var points = parse(score.get());
            if (role.isEmpty() || where.isEmpty() || points.isEmpty()) return;
            addLocation(
                    definition,
                    resource,
                    role.get(),
                    List.of(new Location.NodeScore(where.get(), points.get())));
        } else if (!definition.rules().isEmpty()) {
            readRule(definition, definition.rules().getFirst(), resource, groups);
        }
    }

    /// Creates the location of a rule. Each node on which the rule passes gets the rule's `score`, or the value of the node
    /// attribute that `score-attribute` names.
    private void readRule(
            LocationDefinition definition,
            Condition.Rule rule,
            Resource resource,
            List<String> groups) {
        var attributes = rule.attributes();
        var role = RoleFilter.forLocation(Optional.ofNullable(attributes.get("role")));
        String operator = attributes.getOrDefault("boolean-op", "and").toLowerCase(Locale.ROOT);
        if (role.isEmpty() || !(operator.equals("and") || operator.equals("or"))) return;
        var scoreAttribute =
                Optional.ofNullable(attributes.get("score-attribute"))
                        .map(name -> NamePattern.fill(name, groups));
        var score = Optional.ofNullable(attributes.get("score")).flatMap(this::parse);
        if (scoreAttribute.isEmpty() && score.isEmpty()) return;

        var nodeScores = new ArrayList<Location.NodeScore>();
        for (Node node : inventory.nodes()) {
            if (!passes(rule, resource, node, groups)) continue;
            var points =
                    scoreAttribute.isEmpty()
                            ? score
                            : attributeFor(resource, node, scoreAttribute.get())
                                    .flatMap(this::parse);
            points.ifPresent(value -> nodeScores.add(new Location.NodeScore(node, value)));
        }
        addLocation(definition, resource, role.get(), nodeScores);
    }

    private boolean passes(Condition.Rule rule, Resource resource, Node node, List<String> groups) {
        var parameters =
                asksForParameters(rule)
                        ? situation.parameters(resource, Optional.of(node))
                        : Map.<String, String>of();
        return RuleEvaluator.passes(
                rule,
                RuleContext.at(inventory.now(), situation.ruleChanges())
                        .forLocation(parameters, resource.meta(), groups)
                        .onNode(node.attributes()));
    }

    /// Whether the condition compares with a parameter of the resource (`value-source=param`). Only then are the parameters
    /// resolved for each node.
    private static boolean asksForParameters(Condition condition) {
        return switch (condition) {
            case Condition.Rule rule ->
                    rule.conditions().stream().anyMatch(LocationReader::asksForParameters);
            case Condition.NodeAttribute attribute ->
                    attribute
                            .attributes()
                            .getOrDefault("value-source", "")
                            .equalsIgnoreCase("param");
            case Condition.Date _,
                    Condition.Agent _,
                    Condition.OperationIs _,
                    Condition.Unknown _ ->
                    false;
        };
    }

    /// Returns a node attribute. With `container-attribute-target=host`, a guest node has the attributes of the host on
    /// which its VM or container now runs.
    private Optional<String> attributeFor(Resource resource, Node node, String attribute) {
        boolean ofHost = node.isGuest() && resource.usesHostAttributes();
        if (!ofHost) return node.attribute(attribute);
        Optional<Primitive> launcher = node.launcher();
        if (launcher.isEmpty()) return Optional.empty();
        List<Node> hosts = situation.of(launcher.get()).active();
        return hosts.isEmpty() ? Optional.empty() : hosts.getFirst().attribute(attribute);
    }

    private void addLocation(
            LocationDefinition definition,
            Resource resource,
            Role role,
            List<Location.NodeScore> nodeScores) {
        ResourceDiscovery discovery =
                switch (definition
                        .attribute("resource-discovery")
                        .orElse("always")
                        .toLowerCase(Locale.ROOT)) {
                    case "never" -> ResourceDiscovery.NEVER;
                    case "exclusive" -> ResourceDiscovery.EXCLUSIVE;
                    default -> ResourceDiscovery.ALWAYS;
                };
        boolean isRequested =
                definition.id().startsWith(RequestedLocation.PREFER)
                        || definition.id().startsWith(RequestedLocation.BAN);
        Location.Origin origin;
        if (isRequested
                || !definition.rules().stream().allMatch(LocationReader::onlyNamesNodesAndTimes))
            origin = Location.Origin.PASSING;
        else if (definition.rules().stream().anyMatch(RuleTimes::isAboutTime))
            origin = Location.Origin.CLOCK;
        else origin = Location.Origin.STANDING;
        found.accept(new Location(definition.id(), resource, role, discovery, nodeScores, origin));
    }

    /// Whether the condition tests only the identity of a node, and the clock.
    private static boolean onlyNamesNodesAndTimes(Condition condition) {
        if (condition instanceof Condition.Date) return true;
        if (condition instanceof Condition.Rule rule)
            return !rule.attributes().containsKey("score-attribute")
                    && rule.conditions().stream().allMatch(LocationReader::onlyNamesNodesAndTimes);
        return condition instanceof Condition.NodeAttribute(_, var test)
                && List.of("#uname", "#id", "#kind", "#site-name")
                        .contains(test.getOrDefault("attribute", ""));
    }

    /// Parses a score. The words `red`, `yellow` and `green` stand for the scores of node health.
    private Optional<Score> parse(String text) {
        return inventory.options().health().parse(text);
    }

    private static Optional<String> attributeOf(
            Map<String, String> own, LocationDefinition definition, String name) {
        return Optional.ofNullable(own.get(name)).or(() -> definition.attribute(name));
    }
}
