package io.systole.control.text.preview;

import io.systole.control.assessment.risk.ClusterStatus;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.ConfigurationDifference;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.MigrationRule;
import io.systole.control.cluster.edit.NameLookup;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.guest.migration.MigrationEstimate;
import io.systole.control.request.change.ChangePlan;
import io.systole.control.request.change.ChangePlan.Verdict;
import io.systole.control.request.change.MigrateResource;
import io.systole.control.request.change.RelocateResource;
import io.systole.control.request.change.Request;
import io.systole.control.request.change.ResourceRequest;
import io.systole.control.request.change.RestoreConfiguration;
import io.systole.control.request.change.UndrainHosts;
import io.systole.control.request.plan.WhatIf;
import io.systole.control.text.format.ForecastText;
import io.systole.control.text.format.ImpactText;
import io.systole.control.text.preview.PlanReport.Blocker;
import io.systole.control.text.preview.PlanReport.Manner;
import io.systole.control.text.preview.PlanReport.PlannedOutage;
import io.systole.control.text.preview.PlanReport.PlannedStep;
import io.systole.model.NodeName;
import io.systole.scheduler.facts.migrationhistory.UncertainVm;
import io.systole.scheduler.placement.observe.RunningMigration;
import io.systole.scheduler.result.outage.HeldResource;
import io.systole.scheduler.result.outage.ResourceImpact.Outage;
import io.systole.simulator.forecast.Forecast;
import io.systole.simulator.remedy.AdvisedAnswer;
import io.systole.simulator.remedy.AdvisedImpact;
import io.systole.simulator.remedy.Fix;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Builds the [PlanReport] of a [WhatIf] from its forecast.
final class WhatIfPlanner {
    private final Snapshot before;
    private final WhatIf whatIf;
    private final List<Request> accepted = new ArrayList<>();

    /// The moves that would be refused. They are not simulated.
    private final List<Blocker> refused = new ArrayList<>();

    /// A sentence for each request about a resource that has nothing to change.
    private final List<String> objections = new ArrayList<>();

    private final List<PlannedStep> steps = new ArrayList<>();

    WhatIfPlanner(Snapshot before, WhatIf whatIf) {
        this.before = before;
        this.whatIf = whatIf;
        for (Request request : whatIf.requests()) {
            // Only a request about a resource is dropped if it has nothing to change. A drain that
            // is already under way, for example, is still simulated.
            Optional<String> objection =
                    RefusalText.objection(request, before, /* isForced= */ false)
                            .filter(_ -> request instanceof ResourceRequest);
            if (objection.isPresent()) objections.add(objection.get());
            else refusal(request).ifPresentOrElse(refused::add, () -> accepted.add(request));
        }
    }

    /// Returns a blocker if the request is a move that would be refused.
    private Optional<Blocker> refusal(Request request) {
        if (!isMove(request) || !(request instanceof ResourceRequest move)) return Optional.empty();
        return ActiveOnHost.hosts(before.document(), move.resource()).stream()
                .findFirst()
                .flatMap(host ->
                        ChangePlan.of(before, move)
                                .refusal(move, /* isForced= */ false)
                                .map(RefusalText::of)
                                .map(reason ->
                                        new Blocker(
                                                move.resource(),
                                                host,
                                                reason.replaceAll("\\s*\n\\s*", " "),
                                                /* remedies= */ List.of(),
                                                /* kind= */ reason)));
    }

    private static boolean isMove(Request request) {
        return request instanceof MigrateResource || request instanceof RelocateResource;
    }

    /// Call this only once.
    PlanReport make() {
        ChangePlan plan =
                new WhatIf(accepted, whatIf.lost(), whatIf.failedMigrations()).planIn(before);
        Duration elapsed = Duration.ZERO;
        var estimate = MigrationEstimate.of(before);
        for (Forecast.Transition it : plan.forecast().transitions()) {
            // The forecast may have waited for a retry.
            Duration begins =
                    Collections.max(
                            List.of(
                                    elapsed,
                                    Duration.between(before.now(), it.plan().input().now())));
            var transition = PlannedTransition.of(it, before.at(it.plan()), estimate, begins);
            steps.addAll(transition.steps());
            elapsed = transition.ends();
        }
        // The only fix for a requested stop would be to withdraw the request.
        AdvisedImpact impact =
                accepted.stream().anyMatch(it -> it.stopped().isPresent())
                        ? AdvisedImpact.withoutFixes(plan.impact())
                        : AdvisedImpact.of(plan.impact(), plan.advisor());
        List<Blocker> blockers = blockers(plan);
        List<String> refusals = refusals();
        var view = ClusterView.atRest(before, plan.advisor());
        return new PlanReport(
                verdict(!blockers.isEmpty() || !refusals.isEmpty(), plan),
                ImpactText.count(
                        steps.stream().filter(it -> it.how() == Manner.LIVE && !it.fails()).count(),
                        plan.impact().outages().size(),
                        plan.impact().doubts().size()),
                elapsed.toSeconds(),
                List.copyOf(steps),
                plan.impact().outages().stream()
                        .map(it -> outage(it, impact.fix(it.resource())))
                        .toList(),
                List.copyOf(blockers),
                refusals,
                cancelled(),
                /* pinned= */ plan.overriddenPins().stream()
                        .map(ChangePlan.OverriddenPin::resource)
                        .toList(),
                notes(plan),
                /* changes= */ accepted.stream().anyMatch(RestoreConfiguration.class::isInstance)
                        ? ConfigurationDifference.between(before.document(), plan.changed())
                        : List.of(),
                /* command= */ whatIf.requests().isEmpty()
                        ? Optional.empty()
                        : Optional.of(
                                whatIf.requests().stream()
                                        .map(Request::command)
                                        .collect(Collectors.joining(" && "))),
                ClusterStatus.of(view.snapshot(), view, /* migrations= */ Map.of()));
    }

    /// Returns the refused moves, the resources that the last plan still holds, and the VMs in doubt that block a drain.
    private List<Blocker> blockers(ChangePlan plan) {
        var blockers = new ArrayList<>(refused);
        List<String> cancelled =
                ChangePlan.cancelled(before, plan.changed())
                        .map(RunningMigration::resource)
                        .toList();
        for (var it : plan.advisor().stays())
            if (!cancelled.contains(it.answer().resource())) blockers.add(blocker(it));
        for (UncertainVm it : plan.blockingDoubts())
            if (blockers.stream().noneMatch(known -> known.vm().equals(it.resource())))
                blockers.add(
                        new Blocker(
                                it.resource(),
                                it.node(),
                                it.because(),
                                /* remedies= */ List.of(it.remedy()),
                                /* kind= */ it.fact()));
        return blockers;
    }

    private List<String> notes(ChangePlan plan) {
        var text = new ChangePlanText(plan);
        Stream<String> ofRequests = accepted.stream().flatMap(it -> text.notes(it).stream());
        return Stream.of(
                        objections.stream(),
                        ForecastText.notes(before, plan.forecast()).stream(),
                        ofRequests,
                        text.capacityWarnings())
                .flatMap(it -> it)
                .distinct()
                .toList();
    }

    /// Returns why requests would be refused, planning each after the earlier ones. Moves were judged in the constructor.
    /// Drains and undrains, the other requests that need prechecks, are skipped: their obstacles become blockers instead.
    private List<String> refusals() {
        var refusals = new ArrayList<>(refused.stream().map(Blocker::reason).toList());
        Snapshot cluster = before;
        for (Request request : accepted)
            if (!request.needsPrechecks() && !isMove(request)) {
                var plan = ChangePlan.of(cluster, request);
                plan.refusal(request, /* isForced= */ false)
                        .map(RefusalText::of)
                        .ifPresent(refusals::add);
                cluster = plan.after();
            }
        return List.copyOf(refusals);
    }

    private Verdict verdict(boolean isBlocked, ChangePlan plan) {
        if (isBlocked) return Verdict.BLOCKED;
        if (!plan.outages().isEmpty()) return Verdict.OUTAGE;
        return steps.isEmpty()
                        && plan.impact().outages().isEmpty()
                        && CibValues.hasSameConfiguration(before.document(), plan.changed())
                ? Verdict.NOTHING
                : Verdict.LIVE;
    }

    private static Blocker blocker(AdvisedAnswer<HeldResource> advised) {
        HeldResource stay = advised.answer();
        return new Blocker(
                stay.resource(),
                stay.node(),
                stay.because(),
                Fix.lines(advised.fix()),
                stay.kind());
    }

    /// Returns the resources that stay on their host, because an undrain ends the drain before they have left.
    private List<String> cancelled() {
        return accepted.stream()
                .flatMap(request ->
                        request instanceof UndrainHosts(var hosts, _)
                                ? hosts.stream()
                                : Stream.empty())
                .filter(host -> Drain.isOn(before.document(), host))
                .flatMap(host ->
                        Drain.ran(before.document(), host).stream()
                                .filter(resource -> isStaying(resource, host)))
                .toList();
    }

    private boolean isStaying(String resource, NodeName host) {
        List<String> parts = NameLookup.parts(before.document(), resource);
        return MigrationRule.isThere(before.document(), resource, host)
                && steps.stream()
                        .filter(step -> parts.contains(step.vm()))
                        .noneMatch(step -> step.from().filter(host::equals).isPresent());
    }

    /// Without a stop, the resource is down from the beginning.
    private PlannedOutage outage(Outage outage, Optional<Fix> fix) {
        String vm = outage.resource();
        long stopped = find(vm, Manner.STOP).map(PlannedStep::starts).orElse(0L);
        Optional<Long> seconds =
                find(vm, Manner.RESTART)
                        .map(PlannedStep::takes)
                        .or(() ->
                                find(vm, Manner.START)
                                        .map(it -> it.starts() + it.takes() - stopped));
        return new PlannedOutage(
                vm,
                outage.from(),
                outage.to(),
                seconds.filter(_ -> outage.to().isPresent()),
                outage.promotedOn().map(it -> "the promoted role moves to " + it + "; ").orElse("")
                        + outage.because(),
                Fix.lines(fix));
    }

    private Optional<PlannedStep> find(String vm, Manner how) {
        return steps.stream().filter(step -> step.vm().equals(vm) && step.how() == how).findFirst();
    }
}
