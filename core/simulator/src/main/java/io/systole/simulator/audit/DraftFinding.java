package io.systole.simulator.audit;

import io.systole.model.NodeName;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.result.explain.Cause;
import io.systole.scheduler.result.explain.Reason;
import io.systole.simulator.forecast.Forecast;
import io.systole.simulator.remedy.Advisor;
import io.systole.simulator.remedy.Fix;
import io.systole.simulator.remedy.Goal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// A finding before the search for a fix. `worst` has the affected resources of the host that has the most, and `others` those of each other host.
record DraftFinding(
        Audit.Origin origin,
        List<AffectedResource> all,
        AuditFinding finding,
        List<AffectedResource> worst,
        List<List<AffectedResource>> others) {
    /// For how many hosts a fix is searched. Each search takes several forecasts.
    private static final int MOST_SEARCHES = 5;

    static DraftFinding of(Audit.Origin origin, List<AffectedResource> affected) {
        var byHost =
                affected.stream()
                        .collect(
                                Collectors.groupingBy(
                                        it -> it.trial().host(),
                                        LinkedHashMap::new,
                                        Collectors.toList()));
        List<AffectedResource> worst =
                Collections.max(byHost.values(), Comparator.comparingInt(List::size));
        // The cause equals `because` until `advised` has removed the event itself from it.
        return new DraftFinding(
                origin,
                affected,
                new AuditFinding(
                        origin.event(),
                        worst.getFirst().root(),
                        /* because= */ worst.getFirst().because(),
                        /* cause= */ worst.getFirst().because(),
                        worst.stream().flatMap(it -> it.rules().stream()).distinct().toList(),
                        List.copyOf(byHost.keySet()),
                        affected.stream().map(AffectedResource::resource).distinct().toList(),
                        origin.effect(),
                        /* remedy= */ Optional.empty()),
                worst,
                byHost.values().stream().filter(it -> !it.equals(worst)).toList());
    }

    /// Returns the finding with a fix for all its resources, if there is one. The hosts that this fix does not help have another cause, and
    /// get a finding of their own.
    List<AuditFinding> advised(EventSimulator events) {
        // No change of the configuration adds memory.
        return finding.effect() == AuditFinding.Effect.OVERFILL
                ? List.of(finding)
                : advised(events.present(), MOST_SEARCHES);
    }

    private List<AuditFinding> advised(Forecast present, int mostSearches) {
        Advisor ofPresent = Advisor.of(present);
        Advisor advisor = forEvent(ofPresent, worst);
        String cause = causes(advisor.forecast(), host(worst));
        Fix fix = mostSearches > 0 ? fix(advisor, worst).orElse(null) : null;
        if (fix == null) return List.of(finding.with(cause, Optional.empty()));
        int searches = mostSearches - 1;
        var helped = new HashSet<>(List.of(host(worst)));
        for (List<AffectedResource> affected : others) {
            Advisor there = forEvent(ofPresent, affected);
            boolean helps = there.reaches(fix, goal(affected));
            // Another host may need the same step for other resources.
            if (!helps && searches-- > 0) {
                Fix soFar = fix;
                fix =
                        fix(forEvent(Advisor.of(present), affected), affected)
                                .flatMap(it -> advisor.join(soFar, it))
                                .orElse(fix);
                helps = fix != soFar && there.reaches(fix, goal(affected));
            }
            if (helps) helped.add(host(affected));
        }
        var parts =
                all.stream()
                        .collect(
                                Collectors.partitioningBy(
                                        it -> helped.contains(it.trial().host())));
        var findings = new ArrayList<AuditFinding>();
        findings.add(
                of(origin, parts.getOrDefault(true, List.of()))
                        .finding
                        .with(cause, Optional.of(new AuditFinding.Tried(fix, worst.size()))));
        List<AffectedResource> rest = parts.getOrDefault(false, List.of());
        if (!rest.isEmpty()) findings.addAll(of(origin, rest).advised(present, mostSearches / 2));
        return findings;
    }

    /// No fix may undo the drain or loss of the host.
    private static Optional<Fix> fix(Advisor advisor, List<AffectedResource> affected) {
        return advisor.fix(goal(affected), Set.of(host(affected)));
    }

    private static Goal goal(List<AffectedResource> affected) {
        var goals = new ArrayList<>(affected.stream().map(AffectedResource::goal).toList());
        if (goals.getFirst() instanceof Goal.Leaves)
            goals.add(new Goal.Emptied(host(affected), /* except= */ List.of()));
        return new Goal.All(goals);
    }

    private static Advisor forEvent(Advisor present, List<AffectedResource> affected) {
        return present.forWhatIf(it -> affected.getFirst().trial().event().in(it, host(affected)));
    }

    private static NodeName host(List<AffectedResource> affected) {
        return affected.getFirst().trial().host();
    }

    /// Summarizes the causes, without the event itself and its mere consequences.
    private String causes(Forecast forecast, NodeName host) {
        Goal goal = worst.getFirst().goal();
        List<Schedule> plans = goal.missedIn(forecast);
        if (plans.isEmpty()) return finding.cause();
        // What stays at first may have a passing reason beside the lasting one.
        Schedule plan = goal instanceof Goal.Leaves ? plans.getLast() : plans.getFirst();
        var left = withoutEvent(goal.causes(plan.explanation()), host);
        return left.isEmpty() ? finding.cause() : Cause.inBrief(left);
    }

    /// Removes the causes that only restate the event: the host's state, the wait for fencing, and the host's promotion
    /// score.
    private static List<Cause> withoutEvent(List<Cause> causes, NodeName host) {
        return causes.stream()
                .filter(it ->
                        !(it.reason() instanceof Reason.NodeUnfit unfit
                                        && unfit.node().equals(host))
                                && !(it.reason() instanceof Reason.WaitsForFencing)
                                && !(it.reason() instanceof Reason.AllOnStandby)
                                && !(it.reason() instanceof Reason.PromotionScore score
                                        && score.node().equals(host)))
                .map(it -> it.reason().causedBy(withoutEvent(it.because(), host)))
                .toList();
    }
}
