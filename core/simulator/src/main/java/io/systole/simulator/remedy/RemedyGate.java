package io.systole.simulator.remedy;

import io.systole.model.Score;
import io.systole.scheduler.explain.ConstraintEffects;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Decides whether remedies may be offered, by comparing the plan that they lead to with the plan without them.
///
/// It sees results, not kinds of remedies, so it also covers combinations that nobody has thought of. [WaySearch] adds the two
/// conditions that need further trials: no step can be left out, and the mildest way comes first.
final class RemedyGate {
    enum Objection {
        BREAKS_COLOCATION,
        LIFTS_OTHER_BAN,
        OVERRIDES_PROGRAM
    }

    private final Configured configured;
    private final ConstraintEffects original;
    private final boolean mayAcceptStaleData;

    /// @param mayAcceptStaleData the resource is down now, so the operator may have to choose between stale data and none
    RemedyGate(Configured configured, ConstraintEffects original, boolean mayAcceptStaleData) {
        this.configured = configured;
        this.original = original;
        this.mayAcceptStaleData = mayAcceptStaleData;
    }

    Optional<Objection> objection(List<Remedy> remedies, ConstraintEffects trial) {
        if (breaksColocation(remedies, trial)) return Optional.of(Objection.BREAKS_COLOCATION);
        // A repair or a wait lets the programs change their own attributes.
        boolean isRepair = remedies.stream().anyMatch(Remedy::isRepair);
        Set<List<Object>> kept =
                trial.locations().stream().map(RemedyGate::key).collect(Collectors.toSet());
        for (ConstraintEffects.Located it : original.locations()) {
            if (kept.contains(key(it)) || mayLift(remedies, it)) continue;
            return Optional.of(
                    it.source() == ConstraintEffects.Source.ADMINISTRATOR
                            ? Objection.LIFTS_OTHER_BAN
                            : Objection.OVERRIDES_PROGRAM);
        }
        boolean overrides =
                !original.forcedPromotions().containsAll(trial.forcedPromotions())
                        || (!isRepair && losesProgramScore(trial));
        return overrides ? Optional.of(Objection.OVERRIDES_PROGRAM) : Optional.empty();
    }

    /// An optional colocation must stay met if it was. A mandatory one may be relaxed only if it keeps resources apart.
    private boolean breaksColocation(List<Remedy> remedies, ConstraintEffects trial) {
        var states = new HashMap<List<Object>, ConstraintEffects.State>();
        for (var it : trial.colocations()) states.put(key(it), it.after());
        return original.colocations().stream()
                .filter(it ->
                        it.after() == ConstraintEffects.State.MET
                                || (it.after() == ConstraintEffects.State.IDLE
                                        && it.score().isMandatory()))
                .filter(it -> !it.score().isMinusInfinity() || !changes(remedies, it.id()))
                .anyMatch(it ->
                        states.getOrDefault(key(it), ConstraintEffects.State.BROKEN)
                                == ConstraintEffects.State.BROKEN);
    }

    private boolean mayLift(List<Remedy> remedies, ConstraintEffects.Located location) {
        boolean isRepair = remedies.stream().anyMatch(Remedy::isRepair);
        return switch (location.source()) {
            case ADMINISTRATOR ->
                    changes(remedies, location.id())
                            || remedies.stream()
                                    .anyMatch(it -> it.change() instanceof Change.Later);
            case ATTRIBUTE -> isRepair;
            case HEALTH -> isRepair || configured.reportsHealth(location.resource());
            case DRBD -> mayAcceptStaleData && changes(remedies, location.id());
        };
    }

    private static boolean changes(List<Remedy> remedies, String constraint) {
        return remedies.stream()
                .anyMatch(it -> it.change().constraint().equals(Optional.of(constraint)));
    }

    /// Whether a resource ends up on a node that the programs rate lower.
    private boolean losesProgramScore(ConstraintEffects trial) {
        Map<String, Score> after = programScores(trial);
        return programScores(original).entrySet().stream()
                .anyMatch(it ->
                        after.getOrDefault(it.getKey(), Score.ZERO).compareTo(it.getValue()) < 0);
    }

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
