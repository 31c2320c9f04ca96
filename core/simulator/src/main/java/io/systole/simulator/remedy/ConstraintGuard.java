package io.systole.simulator.remedy;

import io.systole.model.Score;
import io.systole.scheduler.facts.storage.StorageUse;
import io.systole.scheduler.result.explain.ConstraintEffects;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Rejects remedies that would break a colocation, lift a ban that they don't target, or override the scores set by programs such
/// as agents. This part of [RemedyFilter] compares the effects of the constraints with and without the remedies.
///
/// A *program* is anything but the administrator that gives scores: a resource agent or fence handler through a node
/// attribute, a health agent, or DRBD.
///
/// @param original the effects without the remedies
/// @param isAskedAbout whether this is the state in which the remedies are needed, and not the one before a what-if
record ConstraintGuard(
        ConfiguredIds configured,
        ConstraintEffects original,
        List<Remedy> remedies,
        boolean isAskedAbout) {
    boolean rejects(ConstraintEffects simulated) {
        return breaksColocation(simulated)
                || liftsOtherBan(simulated)
                || overridesProgram(simulated);
    }

    /// Whether a ban or an attribute-based location has disappeared, although the remedies may not lift it. `locations()`
    /// lists only these two kinds.
    private boolean liftsOtherBan(ConstraintEffects simulated) {
        Set<List<Object>> kept =
                simulated.locations().stream()
                        .map(ConstraintGuard::key)
                        .collect(Collectors.toSet());
        return original.locations().stream()
                .anyMatch(it -> !kept.contains(key(it)) && !mayLift(it));
    }

    /// Whether the remedies promote an instance against its agent's score, or move a resource to a node that the programs
    /// rate lower.
    private boolean overridesProgram(ConstraintEffects simulated) {
        return !original.forcedPromotions().containsAll(simulated.forcedPromotions())
                || (!hasRepair() && losesProgramScore(simulated));
    }

    /// Whether a remedy is a repair or a wait. After either, agents and fence handlers may change their own attributes.
    private boolean hasRepair() {
        return remedies.stream().anyMatch(Remedy::isRepair);
    }

    /// Whether the remedies break or remove a colocation. An optional colocation counts only if it was met, a mandatory one
    /// also if it was idle because a resource did not run.
    private boolean breaksColocation(ConstraintEffects simulated) {
        var states = new HashMap<List<Object>, ConstraintEffects.State>();
        for (var it : simulated.colocations()) states.put(key(it), it.after());
        return original.colocations().stream()
                .filter(it ->
                        it.after() == ConstraintEffects.State.MET
                                || (it.after() == ConstraintEffects.State.IDLE
                                        && it.score().isMandatory()))
                .filter(it -> !mayRelax(it) && !StorageUse.isSupplied(it.id()))
                .anyMatch(it ->
                        states.getOrDefault(key(it), ConstraintEffects.State.BROKEN)
                                == ConstraintEffects.State.BROKEN);
    }

    /// Whether it is the remedies' purpose to let these resources share a host. They must not do so before it is needed. A clone
    /// that runs elsewhere is absent by design, as an NFS mount is from its server.
    private boolean mayRelax(ConstraintEffects.Colocated it) {
        boolean isAbsentByDesign =
                it.after() == ConstraintEffects.State.MET
                        && configured.resources().isCloned(it.dependent());
        return it.score().isMinusInfinity()
                && changesConstraint(it.id())
                && isAskedAbout
                && !isAbsentByDesign;
    }

    /// Whether the remedies are allowed to make this ban or location disappear. An administrator's constraint may be
    /// changed, or expire while a remedy waits (`Change.Later`). One that depends on a node attribute or on health ends
    /// only by a repair, except that a health agent may be exempted from the health ban. DRBD's is never lifted.
    private boolean mayLift(ConstraintEffects.Located location) {
        return switch (location.source()) {
            case ADMINISTRATOR ->
                    changesConstraint(location.id())
                            || remedies.stream()
                                    .anyMatch(it -> it.change() instanceof Change.Later);
            case ATTRIBUTE -> hasRepair();
            case HEALTH -> hasRepair() || configured.reportsHealth(location.resource());
            case DRBD -> false;
        };
    }

    private boolean changesConstraint(String constraint) {
        return remedies.stream()
                .anyMatch(it -> it.change().constraint().equals(Optional.of(constraint)));
    }

    /// Whether a resource ends up on a node that the programs rate lower.
    private boolean losesProgramScore(ConstraintEffects simulated) {
        Map<String, Score> after = programScores(simulated);
        return programScores(original).entrySet().stream()
                .anyMatch(it ->
                        after.getOrDefault(it.getKey(), Score.ZERO).compareTo(it.getValue()) < 0);
    }

    /// Returns for each resource the sum of the scores that programs give to the nodes on which it ends up.
    private static Map<String, Score> programScores(ConstraintEffects effects) {
        var scores = new LinkedHashMap<String, Score>();
        for (var it : effects.locations())
            if (it.source() != ConstraintEffects.Source.ADMINISTRATOR)
                scores.merge(it.resource(), it.isUsed() ? it.score() : Score.ZERO, Score::plus);
        return scores;
    }

    private static List<Object> key(ConstraintEffects.Located it) {
        return List.of(it.id(), it.resource(), it.node());
    }

    private static List<Object> key(ConstraintEffects.Colocated it) {
        return List.of(it.id(), it.dependent(), it.primary());
    }
}
