package io.systole.control.text.preview;

import io.systole.cib.Cib;
import io.systole.cib.document.Element;
import io.systole.control.assessment.risk.ClusterStatus;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.ConfigurationDifference;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.MigrationRule;
import io.systole.control.cluster.edit.NameLookup;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.Restart;
import io.systole.control.guest.migration.MigrationEstimate;
import io.systole.control.request.change.ChangePlan;
import io.systole.control.request.change.ChangePlan.Verdict;
import io.systole.control.request.change.MigrateResource;
import io.systole.control.request.change.RelocateResource;
import io.systole.control.request.change.Request;
import io.systole.control.request.change.RequestedStop;
import io.systole.control.request.change.ResourceRequest;
import io.systole.control.request.change.RestoreConfiguration;
import io.systole.control.request.change.UndrainHosts;
import io.systole.control.request.plan.WhatIf;
import io.systole.control.text.format.ImpactText;
import io.systole.control.text.preview.PlanReport.Blocker;
import io.systole.control.text.preview.PlanReport.Manner;
import io.systole.control.text.preview.PlanReport.PlannedOutage;
import io.systole.control.text.preview.PlanReport.PlannedStep;
import io.systole.model.NodeName;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.facts.migrationhistory.UncertainVm;
import io.systole.scheduler.result.outage.HeldResource;
import io.systole.scheduler.result.outage.ImpactReport;
import io.systole.scheduler.result.outage.ResourceImpact.Outage;
import io.systole.simulator.Simulation;
import io.systole.simulator.TransitionForecast;
import io.systole.simulator.audit.LossSimulation;
import io.systole.simulator.remedy.AdvisedAnswer;
import io.systole.simulator.remedy.AdvisedImpact;
import io.systole.simulator.remedy.Advisor;
import io.systole.simulator.remedy.Fix;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Simulates all transitions that a [WhatIf] leads to, and builds its [PlanReport].
final class WhatIfPlanner {
    private final Snapshot before;
    private final WhatIf whatIf;
    private final List<Request> accepted = new ArrayList<>();

    /// The moves that would be refused. They are not simulated.
    private final List<Blocker> refused = new ArrayList<>();

    /// A sentence for each request about a resource that has nothing to change.
    private final List<String> objections = new ArrayList<>();

    /// The primitives that are not cloned. The report has steps only for these.
    private final Set<String> unclonedPrimitives;

    private final List<PlannedStep> steps = new ArrayList<>();
    private final List<PlannedOutage> outages = new ArrayList<>();

    /// The simulated time since the requests were made.
    private Duration elapsed = Duration.ZERO;

    /// Whether a transition interrupts a resource for another cause than a failure or loss.
    private boolean hasPlannedOutage;

    WhatIfPlanner(Snapshot before, WhatIf whatIf) {
        this.before = before;
        this.whatIf = whatIf;
        this.unclonedPrimitives = before.cib().resources().unclonedPrimitives();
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

    /// Simulates one transition after the other, and skips ahead to the retry of a failed migration. Call this only once.
    PlanReport make() {
        var acceptedWhatIf = new WhatIf(accepted, whatIf.lost(), whatIf.failedMigrations());
        Snapshot cluster = acceptedWhatIf.in(before).afterRunningWork();
        boolean isChange = !CibValues.hasSameConfiguration(before.document(), cluster.document());
        Schedule schedule = cluster.schedule();
        var firstPlan = new ChangePlan(before, cluster.document(), schedule, schedule.impact());
        // TransitionForecast can't be used: between the transitions migrations fail, time passes
        // and requests end.
        for (int round = 0; round < TransitionForecast.MAX_TRANSITIONS; round++) {
            Optional<Instant> retry = schedule.nextRetry().filter(_ -> isAnyToRetry());
            if (schedule.graph().hasWork()) {
                Set<String> failing = yetToFail();
                addTransition(schedule, cluster, failing);
                Cib after = Simulation.after(schedule, WhatIf.failures(cluster.hosts(), failing));
                cluster = atElapsedTime(withoutStops(after.root()));
            } else if (retry.isPresent()) {
                elapsed = Duration.between(before.now(), retry.get());
                cluster = atElapsedTime(cluster.document());
            } else break;
            schedule = cluster.schedule();
        }
        List<Blocker> blockers = blockers(schedule, firstPlan);
        List<String> refusals = refusals();
        var view = ClusterView.atRest(cluster);
        return new PlanReport(
                verdict(!blockers.isEmpty() || !refusals.isEmpty(), isChange),
                summary(firstPlan.impact().doubts().size()),
                elapsed.toSeconds(),
                List.copyOf(steps),
                outages.stream().map(this::withDowntime).toList(),
                List.copyOf(blockers),
                refusals,
                cancelled(),
                /* pinned= */ firstPlan.overriddenPins().stream()
                        .map(ChangePlan.OverriddenPin::resource)
                        .toList(),
                notes(firstPlan),
                /* changes= */ accepted.stream().anyMatch(RestoreConfiguration.class::isInstance)
                        ? ConfigurationDifference.between(before.document(), firstPlan.changed())
                        : List.of(),
                /* command= */ whatIf.requests().isEmpty()
                        ? Optional.empty()
                        : Optional.of(
                                whatIf.requests().stream()
                                        .map(Request::command)
                                        .collect(Collectors.joining(" && "))),
                ClusterStatus.of(cluster, view, /* migrations= */ Map.of()));
    }

    /// Returns the refused moves, the resources that the last plan still holds, and the VMs in doubt that block a drain.
    private List<Blocker> blockers(Schedule lastPlan, ChangePlan firstPlan) {
        var blockers = new ArrayList<>(refused);
        Advisor.stays(lastPlan).forEach(it -> blockers.add(blocker(it)));
        for (UncertainVm it : firstPlan.blockingDoubts())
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

    private List<String> notes(ChangePlan firstPlan) {
        var text = new ChangePlanText(firstPlan);
        Stream<String> ofRequests = accepted.stream().flatMap(it -> text.notes(it).stream());
        return Stream.of(objections.stream(), ofRequests, text.capacityWarnings())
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

    // ---- Transitions.

    private Snapshot atElapsedTime(Element document) {
        return new Snapshot(
                document, before.now().plus(elapsed), before.choice(), before.reports());
    }

    /// Removes the temporary stop of each [Restart], so that the stopped resource may start again.
    private Element withoutStops(Element document) {
        Element changed = document;
        for (Request request : accepted)
            if (request.stopped().isPresent())
                changed = Restart.end(changed, request.stopped().get());
        return changed;
    }

    /// Returns the resources whose simulated failure is still to come. Only the first migration of each fails.
    private Set<String> yetToFail() {
        var failing = new HashSet<>(whatIf.failedMigrations());
        for (PlannedStep step : steps) if (step.fails()) failing.remove(step.vm());
        return failing;
    }

    /// Returns whether a VM whose migration has failed still waits for its next attempt: it has no successful step yet, and
    /// the failure has not ended the request that moves it.
    private boolean isAnyToRetry() {
        return steps.stream()
                .filter(PlannedStep::fails)
                .filter(failed -> !isMigrateRequested(failed.vm()))
                .anyMatch(failed ->
                        steps.stream()
                                .noneMatch(step -> step.vm().equals(failed.vm()) && !step.fails()));
    }

    /// Whether a `migrate` request moves the VM. Such a request ends when its migration fails.
    private boolean isMigrateRequested(String vm) {
        return accepted.stream()
                .anyMatch(it ->
                        it instanceof MigrateResource(var resource, _)
                                && NameLookup.parts(before.document(), resource).contains(vm));
    }

    /// Adds the steps and outages of one transition, and advances the simulated time to its end.
    private void addTransition(Schedule schedule, Snapshot cluster, Set<String> failing) {
        AdvisedImpact impact = impact(schedule, cluster);
        var transition =
                PlannedTransition.of(
                        schedule,
                        impact,
                        cluster,
                        MigrationEstimate.of(before),
                        elapsed,
                        unclonedPrimitives,
                        failing);
        // A failure ends a transition. Steps that had not begun by then are planned again.
        for (PlannedStep step : transition.steps())
            steps.removeIf(old -> !old.fails() && replaces(step, old));
        steps.addAll(transition.steps());
        for (PlannedOutage outage : transition.outages())
            outages.removeIf(
                    old -> old.vm().equals(outage.vm()) && old.from().equals(outage.from()));
        outages.addAll(transition.outages());
        hasPlannedOutage |= impact.report().outages().stream().anyMatch(Outage::isPlanned);
        elapsed = transition.ends();
    }

    /// Whether `step` takes the same VM from the same host as the earlier step.
    private static boolean replaces(PlannedStep step, PlannedStep earlier) {
        return step.vm().equals(earlier.vm())
                && step.from().isPresent()
                && step.from().equals(earlier.from());
    }

    /// Returns what a transition interrupts, with fixes. The first one also has the resources that went down with the lost
    /// hosts. A requested stop gets no fixes, because the only fix would be to withdraw the request.
    private AdvisedImpact impact(Schedule schedule, Snapshot cluster) {
        boolean isFirst = elapsed.isZero() && steps.isEmpty();
        ImpactReport impact =
                isFirst && !whatIf.lost().isEmpty()
                        ? LossSimulation.impact(schedule, before.observe())
                        : schedule.impact();
        var stopped = accepted.stream().flatMap(it -> it.stopped().stream()).toList();
        for (String resource : stopped) impact = RequestedStop.of(cluster, resource, impact);
        return stopped.isEmpty()
                ? AdvisedImpact.of(
                        impact,
                        () -> Advisor.of(before.afterRunningWork().schedule()).forWhatIf(schedule))
                : AdvisedImpact.withoutFixes(impact);
    }

    // ---- The report.

    private Verdict verdict(boolean isBlocked, boolean isChange) {
        if (isBlocked) return Verdict.BLOCKED;
        if (hasPlannedOutage) return Verdict.OUTAGE;
        return steps.isEmpty() && !isChange ? Verdict.NOTHING : Verdict.LIVE;
    }

    private String summary(int doubts) {
        long live =
                steps.stream().filter(step -> step.how() == Manner.LIVE && !step.fails()).count();
        return ImpactText.count(live, outages.size(), doubts);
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

    /// Fills in the downtime of a resource that starts again in a later transition.
    private PlannedOutage withDowntime(PlannedOutage outage) {
        if (outage.seconds().isPresent() || outage.to().isEmpty()) return outage;
        Optional<PlannedStep> stop = find(outage.vm(), Manner.STOP);
        Optional<Long> seconds =
                find(outage.vm(), Manner.START)
                        .flatMap(start ->
                                stop.map(it -> start.starts() + start.takes() - it.starts()));
        return new PlannedOutage(
                outage.vm(),
                outage.from(),
                outage.to(),
                seconds,
                outage.reason(),
                outage.remedies());
    }

    private Optional<PlannedStep> find(String vm, Manner how) {
        return steps.stream().filter(step -> step.vm().equals(vm) && step.how() == how).findFirst();
    }
}
