package io.systole.scheduler.constraint;

import io.systole.cib.config.ConstraintDefinition.ColocationDefinition;
import io.systole.cib.config.ResourceSet;
import io.systole.model.LenientParser;
import io.systole.model.Role;
import io.systole.model.Score;
import io.systole.scheduler.inventory.ClusterOptions.Health;
import io.systole.scheduler.inventory.Resource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Reads `rsc_colocation` constraints, both pairs and resource sets, into [Colocation]s. As in Pacemaker, a
/// colocation is dropped if its score is 0 or invalid, or if it names an unknown resource or role.
final class ColocationReader {
    static final String DEFAULT_ATTRIBUTE = "#uname";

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
        var dependent = definition.attribute("rsc");
        var primary = definition.attribute("with-rsc");
        if (dependent.isEmpty() || primary.isEmpty()) return;
        boolean manyDependents = !targets.membersOf(dependent.get()).isEmpty();
        boolean manyPrimaries = !targets.membersOf(primary.get()).isEmpty();
        // A tag or template stands for many resources. Pacemaker allows that for only one of the
        // two.
        if (manyDependents && manyPrimaries) return;
        if (manyDependents || manyPrimaries) {
            var first = targets.setOf(dependent.get(), roleOf(definition, "rsc-role"));
            var second = targets.setOf(primary.get(), roleOf(definition, "with-rsc-role"));
            readSets(definition, List.of(first, second), score.get());
        } else {
            add(
                    definition,
                    targets.find(dependent.get()),
                    targets.find(primary.get()),
                    score.get(),
                    definition.attribute("node-attribute").orElse(DEFAULT_ATTRIBUTE),
                    RoleFilter.read(definition.attribute("rsc-role")),
                    RoleFilter.read(definition.attribute("with-rsc-role")),
                    /* influential= */ null);
        }
    }

    private static Map<String, String> roleOf(ColocationDefinition definition, String attribute) {
        var attributes = new LinkedHashMap<String, String>();
        definition.attribute(attribute).ifPresent(role -> attributes.put("role", role));
        return attributes;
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
        var members = set.members();
        for (int i = 0; i < members.size(); i++) {
            var member = targets.find(members.get(i));
            if (member.isEmpty()) return;
            if (score.isNegative()) {
                for (int j = 0; j < i; j++)
                    pair(
                            definition,
                            set,
                            member,
                            targets.find(members.get(j)),
                            score,
                            /* influential= */ member);
            } else if (i > 0) {
                var before = targets.find(members.get(i - 1));
                if (reversed)
                    pair(definition, set, before, member, score, /* influential= */ member);
                else pair(definition, set, member, before, score, /* influential= */ member);
            }
        }
    }

    /// Colocates two members of one set, both in the set's role.
    ///
    /// @param influential the later member, whose meta-attribute `critical` is the default of `influence`
    private void pair(
            ColocationDefinition definition,
            ResourceSet set,
            Optional<Resource> dependent,
            Optional<Resource> primary,
            Score score,
            Optional<Resource> influential) {
        var role = RoleFilter.read(set.attribute("role"));
        add(
                definition,
                dependent,
                primary,
                score,
                DEFAULT_ATTRIBUTE,
                role,
                role,
                influential.orElse(null));
    }

    /// Colocates a set with the next one. A sequential set is represented by one member: its first as the dependent, and
    /// its last as the primary. The colocations inside the set carry the effect to its other members.
    private void readBetween(
            ColocationDefinition definition,
            ResourceSet dependents,
            ResourceSet primaries,
            Score score) {
        if (score.points() == 0) return;
        var dependentRole = RoleFilter.read(dependents.attribute("role"));
        var primaryRole = RoleFilter.read(primaries.attribute("role"));
        for (String dependent :
                isSequential(dependents) ? firstOf(dependents) : dependents.members()) {
            for (String primary :
                    isSequential(primaries) ? lastOf(primaries) : primaries.members()) {
                add(
                        definition,
                        targets.find(dependent),
                        targets.find(primary),
                        score,
                        DEFAULT_ATTRIBUTE,
                        dependentRole,
                        primaryRole,
                        /* influential= */ null);
            }
        }
    }

    private static List<String> firstOf(ResourceSet set) {
        return set.members().isEmpty() ? List.of() : List.of(set.members().getFirst());
    }

    private static List<String> lastOf(ResourceSet set) {
        return set.members().isEmpty() ? List.of() : List.of(set.members().getLast());
    }

    private static boolean isSequential(ResourceSet set) {
        return set.attribute("sequential").flatMap(LenientParser::bool).orElse(true);
    }

    /// Creates one colocation.
    ///
    /// @param influential the resource whose meta-attribute `critical` is the default of `influence`; null for the
    ///     dependent
    private void add(
            ColocationDefinition definition,
            Optional<Resource> dependent,
            Optional<Resource> primary,
            Score score,
            String attribute,
            Optional<Role> dependentRole,
            Optional<Role> primaryRole,
            @Nullable Resource influential) {
        if (score.points() == 0 || dependent.isEmpty() || primary.isEmpty()) return;
        if (dependentRole.isEmpty() || primaryRole.isEmpty()) return;
        Resource deciding = influential == null ? dependent.get() : influential;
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
