package io.systole.scheduler.facts.constraint;

import io.systole.cib.config.ConstraintDefinition.ColocationDefinition;
import io.systole.cib.config.ResourceSet;
import io.systole.model.LenientParser;
import io.systole.model.Score;
import io.systole.scheduler.facts.inventory.ClusterOptions.Health;
import io.systole.scheduler.facts.inventory.Resource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/// Reads `rsc_colocation` constraints, both pairs and resource sets, into [Colocation]s. As in Pacemaker, a
/// colocation is dropped if its score is 0 or invalid, or if it names an unknown resource or role.
final class ColocationReader {
    static final String DEFAULT_ATTRIBUTE = "#uname";

    /// One side of a colocation, as written.
    private record Side(String id, Optional<String> role) {}

    private final ConstraintTargets targets;
    private final Health health;
    private final Consumer<Colocation> found;

    ColocationReader(ConstraintTargets targets, Health health, Consumer<Colocation> found) {
        this.targets = targets;
        this.health = health;
        this.found = found;
    }

    void read(ColocationDefinition definition) {
        var score = scoreOf(definition.attribute("score"));
        if (score.isEmpty()) return;
        var sets = targets.expand(definition.sets());
        if (!sets.isEmpty()) {
            readSets(definition, sets, score.get());
            return;
        }
        var dependentId = definition.attribute("rsc");
        var primaryId = definition.attribute("with-rsc");
        if (dependentId.isEmpty() || primaryId.isEmpty()) return;
        var dependent = new Side(dependentId.get(), definition.attribute("rsc-role"));
        var primary = new Side(primaryId.get(), definition.attribute("with-rsc-role"));
        boolean manyDependents = targets.isTagOrTemplate(dependent.id);
        boolean manyPrimaries = targets.isTagOrTemplate(primary.id);
        // A tag or template stands for many resources. Pacemaker allows that for only one of the
        // two.
        if (manyDependents && manyPrimaries) return;
        if (manyDependents || manyPrimaries) {
            var first = targets.setOf(dependent.id, "role", dependent.role);
            var second = targets.setOf(primary.id, "role", primary.role);
            readSets(definition, List.of(first, second), score.get());
        } else {
            String attribute = definition.attribute("node-attribute").orElse(DEFAULT_ATTRIBUTE);
            add(definition, dependent, primary, score.get(), attribute, dependent);
        }
    }

    /// Parses a score, which may be a colour of node health. A missing score is 0, and an invalid one is empty.
    private Optional<Score> scoreOf(Optional<String> text) {
        return text.isEmpty() ? Optional.of(Score.ZERO) : health.parse(text.get());
    }

    private void readSets(ColocationDefinition definition, List<ResourceSet> sets, Score score) {
        ResourceSet before = null;
        for (ResourceSet set : sets) {
            readInside(definition, set, score);
            if (before != null) readBetween(definition, before, set, score);
            before = set;
        }
    }

    /// Colocates the members of a sequential set. With a positive score each member runs with the one before it, or with
    /// the one after it if the deprecated attribute `ordering` is not `group`. With a negative score each member avoids all
    /// earlier ones.
    private void readInside(ColocationDefinition definition, ResourceSet set, Score ofConstraint) {
        Score score = set.attribute("score").flatMap(health::parse).orElse(ofConstraint);
        if (score.points() == 0 || !isSequential(set)) return;
        boolean reversed =
                set.attribute("ordering").filter(word -> !word.equals("group")).isPresent();
        var members = sidesOf(set);
        for (int i = 0; i < members.size(); i++) {
            var member = members.get(i);
            if (targets.find(member.id).isEmpty()) return;
            if (score.isNegative()) {
                for (Side earlier : members.subList(0, i))
                    add(definition, member, earlier, score, DEFAULT_ATTRIBUTE, member);
            } else if (i > 0) {
                var before = members.get(i - 1);
                if (reversed) add(definition, before, member, score, DEFAULT_ATTRIBUTE, member);
                else add(definition, member, before, score, DEFAULT_ATTRIBUTE, member);
            }
        }
    }

    /// Colocates a set with the next one. A sequential set is represented by one member: its first as the dependent, and
    /// its last as the primary. The colocations inside the set carry the effect to its other members.
    private void readBetween(
            ColocationDefinition definition,
            ResourceSet dependents,
            ResourceSet primaries,
            Score score) {
        for (Side dependent : representatives(dependents, List::getFirst))
            for (Side primary : representatives(primaries, List::getLast))
                add(definition, dependent, primary, score, DEFAULT_ATTRIBUTE, dependent);
    }

    private static List<Side> representatives(ResourceSet set, Function<List<Side>, Side> end) {
        var members = sidesOf(set);
        return isSequential(set) && !members.isEmpty() ? List.of(end.apply(members)) : members;
    }

    private static List<Side> sidesOf(ResourceSet set) {
        return set.members().stream().map(id -> new Side(id, set.attribute("role"))).toList();
    }

    private static boolean isSequential(ResourceSet set) {
        return set.attribute("sequential").flatMap(LenientParser::bool).orElse(true);
    }

    /// Creates one colocation.
    ///
    /// @param influential the side whose meta-attribute `critical` is the default of `influence`: the dependent, but within
    ///     a set the later member
    private void add(
            ColocationDefinition definition,
            Side dependentSide,
            Side primarySide,
            Score score,
            String attribute,
            Side influential) {
        var dependent = targets.find(dependentSide.id);
        var primary = targets.find(primarySide.id);
        var dependentRole = RoleFilter.read(dependentSide.role);
        var primaryRole = RoleFilter.read(primarySide.role);
        if (score.points() == 0 || dependent.isEmpty() || primary.isEmpty()) return;
        if (dependentRole.isEmpty() || primaryRole.isEmpty()) return;
        Resource deciding = targets.find(influential.id).orElseThrow();
        boolean influence =
                definition
                        .attribute("influence")
                        .flatMap(LenientParser::bool)
                        .orElse(deciding.options().critical());
        found.accept(
                new Colocation(
                        definition.id(),
                        dependent.get(),
                        primary.get(),
                        score,
                        attribute,
                        dependentRole.get(),
                        primaryRole.get(),
                        influence,
                        /* explicit= */ true));
    }
}
