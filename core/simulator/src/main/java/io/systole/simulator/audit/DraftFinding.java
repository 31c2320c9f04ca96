package io.systole.simulator.audit;

import io.systole.model.NodeName;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.result.explain.Cause;
import io.systole.scheduler.result.explain.Reason;
import io.systole.simulator.remedy.Advisor;
import io.systole.simulator.remedy.Fix;
import io.systole.simulator.remedy.Goal;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// A finding before the search for a fix. `worst` has the affected resources of the host that has the most, and `others` those of each other host.
record DraftFinding(
        AuditFinding finding, List<AffectedResource> worst, List<List<AffectedResource>> others) {
    /// For how many of the other hosts a fix is searched. Each search takes several plans.
    private static final int MOST_SEARCHES = 4;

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

    /// Returns the finding with a fix for all resources in `worst`, or else with a fix for only the last of them.
    AuditFinding advised(EventSimulator events) {
        // No change of the configuration adds memory.
        if (finding.effect() == AuditFinding.Effect.OVERFILL) return finding;
        var present = Advisor.of(events.present(worst.getFirst().trial().policy()));
        Schedule schedule = schedule(worst, events);
        Advisor advisor = present.forWhatIf(schedule);
        return finding.with(
                causes(schedule, host(worst)),
                fix(advisor, worst).map(it -> extended(it, advisor, present, events)));
    }

    private static Optional<Fix> fix(Advisor advisor, List<AffectedResource> affected) {
        var goals = affected.stream().map(AffectedResource::goal).toList();
        // No fix may undo the drain or loss of this host.
        var given = Set.of(host(affected));
        Optional<Fix> fix = advisor.fix(new Goal.All(goals), given);
        return fix.isEmpty() && goals.size() > 1 ? advisor.fix(goals.getLast(), given) : fix;
    }

    /// Extends the fix to the other hosts as far as they need the same step, and finds what it leaves.
    private AuditFinding.Tried extended(
            Fix ofWorst, Advisor advisor, Advisor present, EventSimulator events) {
        Fix fix = ofWorst;
        var left = new LinkedHashMap<NodeName, List<String>>();
        List<String> leftOfWorst = notHelped(fix, worst, advisor);
        left.put(host(worst), leftOfWorst);
        int searches = 0;
        for (List<AffectedResource> affected : others) {
            Advisor there = present.forWhatIf(schedule(affected, events));
            if (!notHelped(fix, affected, there).isEmpty() && searches++ < MOST_SEARCHES) {
                Fix soFar = fix;
                fix = fix(there, affected).flatMap(it -> advisor.join(soFar, it)).orElse(fix);
            }
            left.put(host(affected), notHelped(fix, affected, there));
        }
        left.values().removeIf(List::isEmpty);
        return new AuditFinding.Tried(fix, worst.size() - leftOfWorst.size(), worst.size(), left);
    }

    private static List<String> notHelped(
            Fix fix, List<AffectedResource> affected, Advisor advisor) {
        return affected.stream()
                .filter(it -> !advisor.reaches(fix, it.goal()))
                .map(AffectedResource::resource)
                .toList();
    }

    private static Schedule schedule(List<AffectedResource> affected, EventSimulator events) {
        EventImpact impact = affected.getFirst().trial();
        return events.schedule(impact.host(), impact.event(), impact.policy());
    }

    private static NodeName host(List<AffectedResource> affected) {
        return affected.getFirst().trial().host();
    }

    /// Summarizes the causes, without the event itself and its mere consequences.
    private String causes(Schedule schedule, NodeName host) {
        List<Cause> all = worst.getFirst().goal().causes(schedule.explanation());
        var left = withoutEvent(all, host);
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
                                && !(it.reason() instanceof Reason.PromotionScore score
                                        && score.node().equals(host)))
                .map(it -> it.reason().causedBy(withoutEvent(it.because(), host)))
                .toList();
    }
}
