package io.systole.control.request.change;

import io.systole.cib.Cib;
import io.systole.cib.document.Element;
import io.systole.cib.status.ClusterShutdown;
import io.systole.cib.xml.CibReader;
import io.systole.control.assessment.risk.Assessment;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.MigrationRule;
import io.systole.control.cluster.edit.NameLookup;
import io.systole.control.cluster.edit.PlacementPin;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.report.MigrationProblem;
import io.systole.control.cluster.report.MissedPrecheck;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.ForcedMigrations;
import io.systole.control.guest.migration.AbortForecast;
import io.systole.control.guest.migration.AbortPolicy;
import io.systole.control.guest.migration.PrecheckPolicy;
import io.systole.model.InstanceName;
import io.systole.model.NodeName;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.facts.migrationhistory.MigrationState;
import io.systole.scheduler.facts.migrationhistory.UncertainVm;
import io.systole.scheduler.placement.observe.PrimitiveState.FailedMigration;
import io.systole.scheduler.placement.observe.RunningMigration;
import io.systole.scheduler.result.explain.ResourceChange;
import io.systole.scheduler.result.outage.HeldResource;
import io.systole.scheduler.result.outage.ImpactReport;
import io.systole.scheduler.result.outage.ResourceImpact.Live;
import io.systole.scheduler.result.outage.ResourceImpact.Outage;
import io.systole.simulator.forecast.Forecast;
import io.systole.simulator.remedy.Advisor;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The effects of a [Request], computed before the cluster is changed. The command line and the API use them to refuse the request,
/// or to ask for consent. `ChangePlanText` describes them.
///
/// @param before  the cluster without the change
/// @param changed the CIB with the change
/// @param advisor has the forecast with the change, and finds its fixes
/// @param due     the forecast without the change
/// @param impact  what moves and what is interrupted until the cluster is at rest
public record ChangePlan(
        Snapshot before, Element changed, Advisor advisor, Forecast due, ImpactReport impact) {
    /// The overall effect of the change, in order of severity.
    public enum Verdict {
        NOTHING,
        /// The change interrupts nothing.
        LIVE,
        OUTAGE,
        /// A resource can't leave its host, or a VM in doubt holds up a drain.
        BLOCKED
    }

    public static ChangePlan of(Snapshot before, Request request) {
        return of(before, request, /* reason= */ Optional.empty(), /* isForced= */ false);
    }

    /// @param reason   noted in the changed CIB
    /// @param isForced the operator overrides the prechecks
    public static ChangePlan of(
            Snapshot before, Request request, Optional<String> reason, boolean isForced) {
        Element requested = request.in(before);
        ChangePlan plan =
                of(
                        before,
                        request,
                        reason.map(it -> request.withReason(requested, it)).orElse(requested));
        if (!isForced) return plan;
        // Also override what the prechecks have just found: the hosts will soon publish these
        // problems as host facts, and the scheduler would then avoid the targets.
        List<MigrationProblem> defects =
                Stream.concat(
                                request.defects(plan).stream(),
                                plan.problems().stream().filter(MigrationProblem::blocks))
                        .toList();
        return defects.isEmpty()
                ? plan
                : of(
                        before,
                        request,
                        ForcedMigrations.overriding(before.with(plan.changed()), defects));
    }

    private static ChangePlan of(Snapshot before, Request request, Element changed) {
        return of(
                before,
                List.of(request),
                changed,
                /* lost= */ List.of(),
                /* failingMigrations= */ List.of());
    }

    /// Makes the forecast for a changed CIB. It begins when `systoled` has aborted the migrations that are cancelled, and when the running
    /// backups and block jobs have ended.
    ///
    /// @param requests those that have changed it
    /// @param lost     hosts that are supposed to be lost at the same time
    public static ChangePlan of(
            Snapshot before,
            List<Request> requests,
            Element changed,
            List<NodeName> lost,
            List<String> failingMigrations) {
        Snapshot requested = before.with(changed);
        List<String> aborted =
                AbortForecast.abortable(before)
                        .filter(it -> !lost.isEmpty() || AbortPolicy.isCancelled(it, requested))
                        .map(RunningMigration::resource)
                        .toList();
        Snapshot start = before.with(AbortForecast.aborted(changed, aborted));
        // A loss does not wait for running work.
        Forecast forecast =
                (lost.isEmpty() ? start.afterRunningWork() : start)
                        .forecast()
                        .withLost(lost)
                        .withFailingMigrations(failingMigrations);
        ImpactReport impact = forecast.impact();
        var stays = new ArrayList<>(impact.stays());
        for (Request request : requests) {
            if (request.stopped().isPresent())
                impact = RequestedStop.of(changed, request.stopped().get(), impact);
            stays.addAll(awaitingRetry(before, request, impact).toList());
        }
        // A VM that is to stay is no obstacle.
        stays.removeIf(it -> lost.isEmpty() && aborted.contains(it.resource()));
        Forecast due = before.afterRunningWork().forecast();
        UnaryOperator<Forecast> again =
                fixed -> {
                    Snapshot later = before.at(fixed.first());
                    Cib cib = CibReader.fromTree(Request.allIn(later, requests), later.cib());
                    return fixed.from(fixed.start().with(cib)).withLost(lost);
                };
        return new ChangePlan(
                before,
                changed,
                Advisor.of(due).forWhatIf(forecast, again),
                due,
                new ImpactReport(impact.impacts(), stays, impact.doubts()));
    }

    public Forecast forecast() {
        return advisor.forecast();
    }

    /// Returns the scheduler's first decision for the changed CIB.
    public Schedule schedule() {
        return forecast().first();
    }

    /// Returns the state in which the forecast ends.
    public Snapshot atRest() {
        return before.at(forecast().last());
    }

    /// Returns the VMs on the drained hosts that wait for a retry after a failed migration. They stay for now, although the
    /// scheduler does not list them as held.
    private static Stream<HeldResource> awaitingRetry(
            Snapshot cluster, Request request, ImpactReport impact) {
        if (!(request instanceof DrainHosts drain)) return Stream.empty();
        return cluster.observe().primitives().stream()
                .filter(it ->
                        it.migration() instanceof MigrationState.GivenUp
                                && !it.failedMigrations().isEmpty())
                .filter(it ->
                        impact.stays().stream().noneMatch(stay -> stay.resource().equals(it.id())))
                .flatMap(it ->
                        it.nodes().stream()
                                .filter(drain.hosts()::contains)
                                .map(host ->
                                        new HeldResource(
                                                it.id(),
                                                host,
                                                FailedMigration.describe(it.failedMigrations()))));
    }

    /// Returns the running migrations that the change cancels. Only `systoled` can abort them; the scheduler would finish them.
    public static Stream<RunningMigration> cancelled(Snapshot before, Element changed) {
        Snapshot after = before.with(changed);
        return AbortPolicy.candidates(before).stream()
                .filter(it ->
                        AbortPolicy.isCancelled(it, after)
                                && !AbortPolicy.isCancelled(it, before)
                                && AbortPolicy.obstacle(it, before).isEmpty());
    }

    /// Whether `systoled` has reported from the source host, and so can abort the migration.
    public static boolean isSupervised(RunningMigration migration, Snapshot cluster) {
        return cluster.reports().prechecks().boot(migration.source()).isPresent();
    }

    /// Returns the cluster with the change, before its transition. Like the plan, it assumes that backups, block jobs and
    /// migrations have ended.
    public Snapshot after() {
        return before.with(changed).afterRunningWork();
    }

    /// Returns the reported defects of the target, such as a missing disk, that prevent a requested move.
    public List<MigrationProblem> defectsOfMove(String resource, NodeName target) {
        List<String> parts = NameLookup.parts(changed, resource);
        // Nothing is returned unless the changed CIB requests this move, and the target has defects
        // now. Defects that end with the running work, such as a backup, are left out.
        if (!MigrationRule.target(changed, resource).equals(Optional.of(target))) return List.of();
        var defects = new ArrayList<>(ForcedMigrations.lackOfMemory(schedule(), parts, target));
        if (!ForcedMigrations.obstacles(before, parts, List.of(target)).isEmpty())
            defects.addAll(0, ForcedMigrations.obstacles(after(), parts, List.of(target)));
        return List.copyOf(defects);
    }

    public Verdict verdict() {
        if (!impact.stays().isEmpty() || !blockingDoubts().isEmpty()) return Verdict.BLOCKED;
        if (!outages().isEmpty()) return Verdict.OUTAGE;
        boolean isNothing =
                CibValues.hasSameConfiguration(before.document(), changed)
                        && impact.live().isEmpty()
                        && impact.leaving().isEmpty();
        return isNothing ? Verdict.NOTHING : Verdict.LIVE;
    }

    /// Returns the VMs in doubt that block a drain until an operator acts.
    public List<UncertainVm> blockingDoubts() {
        return impact.doubts().stream()
                .filter(it -> !it.endsByItself())
                .filter(it ->
                        before.hosts().stream()
                                .anyMatch(host -> it.concerns(host) && Drain.isOn(changed, host)))
                .toList();
    }

    /// Returns the outages, except those that a failure or a lost host causes anyway.
    public List<Outage> outages() {
        return impact.planned();
    }

    /// Returns the resources whose outage needs the operator's consent, except those that an earlier request interrupts anyway.
    public List<String> needingConsent(Request request) {
        // `systole stop web` is itself consent to the outage of web, but not to that of its
        // dependants.
        List<String> requested =
                request.isConsent()
                        ? request.stopped().stream()
                                .flatMap(it -> NameLookup.parts(changed, it).stream())
                                .toList()
                        : List.of();
        var interrupted = new ArrayList<>(outages());
        interrupted.removeIf(it -> requested.contains(InstanceName.base(it.resource())));
        if (!interrupted.isEmpty()) {
            List<Outage> anyway = due.impact().planned();
            interrupted.removeIf(it -> anyway.stream().anyMatch(other -> isSame(it, other)));
        }
        return interrupted.stream().map(Outage::resource).toList();
    }

    private static boolean isSame(Outage one, Outage other) {
        return one.resource().equals(other.resource()) && one.kind() == other.kind();
    }

    /// Whether a part of the resource migrates away from the host, or is stopped there.
    public boolean leaves(String resource, NodeName host) {
        List<String> parts = NameLookup.parts(changed, resource);
        return impact.live().stream()
                        .anyMatch(it -> it.from().equals(host) && parts.contains(it.resource()))
                || outages().stream()
                        .anyMatch(it -> it.from().equals(host) && parts.contains(it.resource()));
    }

    /// A pin that a drain overrides: the resource leaves the host to which it is pinned.
    public record OverriddenPin(String resource, NodeName host, Optional<String> reason) {
        public String describe() {
            return "%s is pinned to %s%s, but will leave it."
                    .formatted(resource, host, reason.map(it -> " (" + it + ")").orElse(""));
        }
    }

    /// Returns the pins that the change overrides. They need the operator's consent.
    public List<OverriddenPin> overriddenPins() {
        var pins = new ArrayList<OverriddenPin>();
        for (NodeName host : before.hosts()) {
            if (Drain.isOn(before.document(), host) || !Drain.isOn(changed, host)) continue;
            for (String resource : PlacementPin.pinnedTo(changed, host, before.now()))
                if (leaves(resource, host))
                    pins.add(
                            new OverriddenPin(
                                    resource, host, ResourceSettings.reason(changed, resource)));
        }
        return pins;
    }

    /// Returns the dangers that the cluster has only after the change, as clauses. What a drain or a stop takes away is the
    /// purpose of the request, and the end of a drain only shows again what was there before.
    public List<String> addedDangers(Request request) {
        if (request instanceof DrainHosts
                || request instanceof UndrainHosts
                || request instanceof CancelShutdown
                || request.isUrgent()
                || request.stopped().isPresent()) return List.of();
        Function<Forecast, Assessment> atRest = it -> Assessment.of(ClusterView.atRest(before, it));
        return atRest.apply(forecast()).dangersAddedTo(() -> atRest.apply(due));
    }

    /// Returns the added dangers that need the operator's consent: those of a start, which may take the reserve for a lost host.
    public List<String> dangersNeedingConsent(Request request) {
        return request instanceof StartResource ? addedDangers(request) : List.of();
    }

    /// Returns the problems that the prechecks have found for the live migrations of this plan.
    public List<MigrationProblem> problems() {
        return before.reports().prechecks().problems().stream()
                .filter(problem ->
                        impact.live().stream()
                                .anyMatch(it ->
                                        it.resource().equals(problem.resource())
                                                && it.to().equals(problem.host())))
                .toList();
    }

    /// Returns the prechecks that are missing for the live migrations of this plan.
    public List<MissedPrecheck> missedPrechecks() {
        List<MissedPrecheck> missed = before.reports().prechecks().missed();
        if (missed.isEmpty()) return missed;
        Set<String> vms = PrecheckPolicy.vms(before.cib());
        var live = impact.live().stream().filter(it -> vms.contains(it.resource())).toList();
        return missed.stream()
                .map(check ->
                        check.about(
                                live.stream()
                                        .filter(it ->
                                                check.concerns(it.resource(), it.from(), it.to()))
                                        .map(Live::resource)
                                        .toList()))
                .filter(it -> !it.resources().isEmpty())
                .toList();
    }

    /// Returns the first reason to refuse the request: its own, a failed precheck, a loss of data, or a backup or block
    /// job. `--force` overrides all but the request's own.
    ///
    /// @param isForced the operator overrides the prechecks
    public Optional<RequestRefusal> refusal(Request request, boolean isForced) {
        if (ClusterShutdown.isInForce(before.document()) && request instanceof MigrateResource)
            return RequestRefusal.of(
                    "The cluster is shut down. To start it again: "
                            + new CancelShutdown().command());
        return request.refusal(this)
                .map(it -> request instanceof DrainHosts drain ? withDefects(it, drain) : it)
                .or(() ->
                        isForced
                                ? Optional.empty()
                                : overridable(request).flatMap(RequestRefusal::of));
    }

    private Optional<String> overridable(Request request) {
        return (request.needsPrechecks() ? precheckRefusal() : Optional.<String>empty())
                // A request without prechecks, such as a stop, can lose data too.
                .or(new GuestLosses(this)::ofData)
                .or(() -> new AwaitedDiskJobs(this).refusal(request));
    }

    /// Appends to the refusal of a drain the defects of other hosts that keep its VMs from leaving.
    public RequestRefusal withDefects(RequestRefusal refusal, DrainHosts drain) {
        List<MigrationProblem> defects = drain.defects(this);
        return defects.isEmpty() ? refusal : refusal.followedBy(RefusalReasons.ofDefects(defects));
    }

    /// Returns the first refusal for a blocking precheck problem, a loss of data or snapshots, or a backup or block job.
    ///
    /// The scheduler avoids the problems that it knows. It doesn't know one if the policy is `pacemaker`, or if an earlier
    /// version of `systoled` has found it.
    public Optional<String> precheckRefusal() {
        return Optional.of(problems().stream().filter(MigrationProblem::blocks).toList())
                .filter(it -> !it.isEmpty())
                .map(RefusalReasons::ofDefects)
                .or(new GuestLosses(this)::ofData)
                .or(new GuestLosses(this)::ofSnapshots)
                .or(new AwaitedDiskJobs(this)::refusalWithoutWaiting);
    }

    /// Returns the stopped resources that start, each with its host.
    public Map<String, NodeName> starts() {
        return starts(forecast());
    }

    private static Map<String, NodeName> starts(Forecast forecast) {
        Set<String> uncloned = forecast.start().cib().resources().unclonedPrimitives();
        var starts = new LinkedHashMap<String, NodeName>();
        for (Forecast.Transition transition : forecast.transitions())
            for (ResourceChange it : transition.plan().explanation().summary().changes())
                if (it.verb() == ResourceChange.Verb.START
                        && !it.blocked()
                        && uncloned.contains(it.resource()))
                    it.to()
                            .filter(host ->
                                    transition.execution().hasChanged(it.resource(), List.of(host)))
                            .ifPresent(host -> starts.put(it.resource(), host));
        forecast.impact().outages().forEach(it -> starts.remove(it.resource()));
        return starts;
    }

    /// Returns the resources that are interrupted or started even without the change.
    Set<String> interruptedOrStartedAnyway() {
        var resources = new HashSet<>(starts(due).keySet());
        due.impact().planned().forEach(it -> resources.add(it.resource()));
        return resources;
    }
}
