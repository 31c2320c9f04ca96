package io.systole.control.text.preview;

import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.report.MissedPrecheck;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.request.change.ChangePlan;
import io.systole.control.request.change.Request;
import io.systole.control.request.change.UndrainHosts;
import io.systole.control.request.plan.RunPlan;
import io.systole.control.request.plan.RunPlan.Turn;
import io.systole.control.request.plan.WhatIf;
import io.systole.control.text.format.Display;
import io.systole.control.text.format.ImpactText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// A [RunPlan] in words, and as the API reports it.
public record RunPlanText(RunPlan plan) {
    /// Returns the plan as text: each drain, each refill that has outages, and then the warnings.
    public List<String> lines(Display display) {
        var lines = new ArrayList<String>();
        for (Turn turn : plan.turns()) {
            lines.add(
                    turn.host()
                            + ": "
                            + new ChangePlanText(turn.drain()).render(display).stripTrailing());
            lines.addAll(
                    DrainForecast.cannotReturn(
                            turn.refill().before(),
                            turn.refill().schedule(),
                            turn.host(),
                            Drain.ran(turn.refill().before().document(), turn.host())));
            if (!turn.refill().outages().isEmpty())
                lines.add(
                        "%s, when it is back: %s"
                                .formatted(
                                        turn.host(),
                                        new ChangePlanText(turn.refill()).render(display).strip()));
        }
        long outages = plan.turns().stream().flatMap(Turn::interrupted).count();
        if (plan.turns().size() > 1 && outages > 1)
            lines.add("In total: %d outages.".formatted(outages));
        drains().flatMap(it -> it.problems().stream())
                .distinct()
                .forEach(it -> lines.add(it.sentence()));
        lines.addAll(notes(ChangePlanText::postCopyWarnings));
        lines.addAll(notes(ChangePlanText::awaitedJobs));
        lines.addAll(notes(ChangePlanText::capacityWarnings));
        DrainForecast.duration(
                        plan.turns().stream()
                                .flatMap(it -> Stream.of(it.drain(), it.refill()))
                                .toList())
                .ifPresent(lines::add);
        var missed = drains().flatMap(it -> it.missedPrechecks().stream()).toList();
        MissedPrecheck.warnings(missed).forEach(it -> lines.add(it.sentence()));
        for (Turn turn : plan.turns())
            turn.drain().overriddenPins().forEach(it -> lines.add(it.describe()));
        return lines;
    }

    /// Returns a report of each host's drain.
    public List<PlanReport> reports() {
        return plan.turns().stream()
                .map(it -> PlanReport.of(it.drain().before(), WhatIf.of(Request.drain(it.host()))))
                .toList();
    }

    /// Returns the whole run in one report: the steps of each drain, and of each refill that has outages. The time includes all
    /// refills, but not the work on the hosts.
    public PlanReport report(Snapshot cluster) {
        var parts = new ArrayList<>(reports());
        long takes = parts.stream().mapToLong(PlanReport::takes).sum();
        for (Turn turn : plan.turns()) {
            PlanReport refill =
                    PlanReport.of(
                            turn.refill().before(),
                            WhatIf.of(
                                    new UndrainHosts(List.of(turn.host()), /* isAlone= */ false)));
            takes += refill.takes();
            if (!turn.refill().outages().isEmpty()) parts.add(refill);
        }
        if (parts.isEmpty())
            return PlanReport.of(cluster, new WhatIf(List.of(), List.of(), List.of()));
        List<PlanReport.PlannedStep> steps = joined(parts, PlanReport::steps);
        List<PlanReport.PlannedOutage> outages = joined(parts, PlanReport::outages);
        return new PlanReport(
                plan.verdict(),
                ImpactText.count(
                        steps.stream().filter(it -> it.how() == PlanReport.Manner.LIVE).count(),
                        outages.size(),
                        /* doubts= */ 0),
                takes,
                steps,
                outages,
                joined(parts, PlanReport::blockers),
                /* refusals= */ plan.obstacle().map(RefusalText::of).stream().toList(),
                /* cancelled= */ List.of(),
                joined(parts, PlanReport::pinned),
                joined(parts, PlanReport::notes),
                /* changes= */ List.of(),
                /* command= */ Optional.empty(),
                parts.getLast().after());
    }

    private static <T> List<T> joined(List<PlanReport> parts, Function<PlanReport, List<T>> list) {
        return parts.stream().flatMap(it -> list.apply(it).stream()).toList();
    }

    private Stream<ChangePlan> drains() {
        return plan.turns().stream().map(Turn::drain);
    }

    /// Returns each of the drains' notes once.
    private List<String> notes(Function<ChangePlanText, Stream<String>> kind) {
        return drains().map(ChangePlanText::new).flatMap(kind).distinct().toList();
    }
}
