package io.systole.control.text.preview;

import io.systole.cib.status.FailedCheck;
import io.systole.control.assessment.status.SharedHost;
import io.systole.control.cluster.report.HostPlatform;
import io.systole.control.cluster.report.MigrationProblem;
import io.systole.control.cluster.report.MissedPrecheck;
import io.systole.control.request.change.AwaitedDiskJobs;
import io.systole.control.request.change.ChangePlan;
import io.systole.control.request.change.DrainHosts;
import io.systole.control.request.change.GuestLosses;
import io.systole.control.request.change.Request;
import io.systole.control.request.change.ShutDownCluster;
import io.systole.control.request.change.UndrainHosts;
import io.systole.control.text.format.Display;
import io.systole.control.text.format.ForecastText;
import io.systole.control.text.format.ImpactText;
import io.systole.control.text.format.WrappedText;
import io.systole.model.Interval;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.scheduler.facts.hostfact.MemoryShortfall;
import io.systole.scheduler.facts.transfer.TransferMode;
import io.systole.scheduler.placement.observe.RunningMigration;
import io.systole.simulator.remedy.AdvisedImpact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// A [ChangePlan] in words: what moves, what is interrupted, and the warnings that go with it.
public record ChangePlanText(ChangePlan plan) {
    private static final Duration LONG_STOP = Duration.ofMinutes(5);

    /// Returns the warnings and remarks that accompany the plan, as sentences.
    public List<String> notes(Request request) {
        var notes = new ArrayList<>(ForecastText.notes(plan.before(), plan.forecast()));
        ChangePlan.cancelled(plan.before(), plan.changed())
                .forEach(it -> notes.add(cancellation(it)));
        plan.overriddenPins().forEach(it -> notes.add(it.describe()));
        plan.problems().forEach(it -> notes.add(it.sentence()));
        warningsBeside(request.defects(plan)).forEach(it -> notes.add(it.sentence()));
        for (FailedCheck it : plan.before().observe().failedChecks())
            if (plan.impact().live().stream()
                    .anyMatch(move -> move.resource().equals(it.resource())))
                notes.add("%s is unhealthy already: %s.".formatted(it.resource(), it.because()));
        sharedHosts().forEach(notes::add);
        plan.schedule()
                .explanation()
                .oldData()
                .forEach(it -> notes.add("Warning: " + it.describe() + "."));
        longStops().forEach(notes::add);
        postCopyWarnings().forEach(notes::add);
        awaitedJobs().forEach(notes::add);
        capacityWarnings().forEach(notes::add);
        new GuestLosses(plan).warnings().forEach(notes::add);
        if (request.needsPrechecks())
            MissedPrecheck.warnings(plan.missedPrechecks()).forEach(it -> notes.add(it.sentence()));
        if (request instanceof DrainHosts drain && !plan.after().observe().isAllOnStandby()) {
            DrainForecast.duration(List.of(plan)).ifPresent(notes::add);
            drain.neededHosts(plan).map(RefusalText::of).forEach(notes::add);
        }
        if (request instanceof UndrainHosts(var hosts, var isAlone) && !isAlone)
            notes.addAll(DrainForecast.leftElsewhere(plan, hosts));
        notes.addAll(request.notes(plan));
        plan.addedDangers(request).forEach(it -> notes.add("New danger: " + it + "."));
        return notes;
    }

    /// Returns the non-blocking problems of the same VMs and hosts as `defects`, so that the operator can repair all at once.
    private Stream<MigrationProblem> warningsBeside(List<MigrationProblem> defects) {
        return plan.before().reports().prechecks().problems().stream()
                .filter(it -> !it.blocks())
                .filter(it ->
                        defects.stream()
                                .anyMatch(defect ->
                                        defect.resource().equals(it.resource())
                                                && defect.host().equals(it.host())));
    }

    /// The controller begins no new plan while a stop runs.
    private Stream<String> longStops() {
        return plan.impact().outages().stream()
                .map(it ->
                        Map.entry(
                                it.resource(),
                                plan.before().observe().timeout(it.resource(), Task.STOP)))
                .distinct()
                .filter(it -> it.getValue().compareTo(LONG_STOP) > 0)
                .map(it ->
                        "The stop of %s may take up to %s, and the cluster recovers nothing else meanwhile."
                                .formatted(
                                        it.getKey(),
                                        new Interval(it.getValue().toMillis()).readable()));
    }

    private Stream<String> sharedHosts() {
        var targets = new HashMap<String, NodeName>();
        plan.impact().live().forEach(it -> targets.put(it.resource(), it.to()));
        if (targets.isEmpty()) return Stream.empty();
        var hosts = new HashMap<>(targets);
        plan.before()
                .observe()
                .primitives()
                .forEach(it -> it.nodes().forEach(host -> hosts.putIfAbsent(it.id(), host)));
        plan.impact().outages().forEach(it -> hosts.remove(it.resource()));
        return SharedHost.find(
                        plan.schedule().input().cib(), it -> Optional.ofNullable(hosts.get(it)))
                .stream()
                .filter(it -> targets.containsKey(it.vm()) || targets.containsKey(it.other()))
                .map(it -> "%s then %s.".formatted(it.vm(), it.describe()));
    }

    /// Returns a note for each migration that has to wait for a backup or a block job.
    public Stream<String> awaitedJobs() {
        return new AwaitedDiskJobs(plan).notes();
    }

    /// Returns a warning for each host that the plan overfills or that is incompatible with its new guest, and for the hosts that have not reported what they offer.
    public Stream<String> capacityWarnings() {
        var warnings = new ArrayList<String>();
        plan.forecast()
                .overfills()
                .forEach(it ->
                        warnings.add(
                                MemoryShortfall.describeOverfills(List.of(it))
                                        + ". Guests may then be killed, or fail to start there."));
        var live = plan.impact().live();
        for (var move : live)
            for (var defect :
                    plan.before()
                            .observe()
                            .unfitTargets(move.resource())
                            .getOrDefault(move.to(), List.of()))
                if (defect.defect().endsWithBoot())
                    warnings.add(
                            "%s migrates to %s although %s."
                                    .formatted(
                                            move.resource(), move.to(), defect.describe("there")));
        var unmeasured =
                plan.before().observe().memory().unchecked().stream()
                        .filter(host -> live.stream().anyMatch(it -> it.to().equals(host)))
                        .toList();
        if (!unmeasured.isEmpty())
            warnings.add(
                    "The memory of %s was not checked: there is no report of it."
                            .formatted(NameList.and(unmeasured)));
        var platforms = HostPlatform.all(plan.before().document());
        var unknown =
                live.stream()
                        .flatMap(it -> Stream.of(it.from(), it.to()))
                        .distinct()
                        .filter(it ->
                                !platforms.getOrDefault(it, HostPlatform.UNKNOWN).knowsProcessor())
                        .toList();
        if (!platforms.isEmpty() && !unknown.isEmpty())
            warnings.add(
                    "The processor of %s was not compared: there is no report of it."
                            .formatted(NameList.and(unknown)));
        return warnings.stream();
    }

    public Stream<String> postCopyWarnings() {
        return plan.impact().live().stream()
                .filter(it ->
                        TransferMode.of(
                                        plan.before()
                                                .observe()
                                                .parameters(it.resource(), it.from()))
                                == TransferMode.POST_COPY)
                .map(it ->
                        "%s migrates with post-copy: if that fails, it may have to be restarted."
                                .formatted(it.resource()));
    }

    private String cancellation(RunningMigration migration) {
        if (plan.before().reports().prechecks().isRestarting(migration.source()))
            return "%s stays on %s if systoled, which has just ended there, is back in time to abort its migration to %s."
                    .formatted(migration.resource(), migration.source(), migration.target());
        return ChangePlan.isSupervised(migration, plan.before())
                ? "%s stays on %s: its migration to %s is cancelled."
                        .formatted(migration.resource(), migration.source(), migration.target())
                : "%s will probably arrive on %s: only systoled can abort its migration, and there is no report from it on %s."
                        .formatted(migration.resource(), migration.target(), migration.source());
    }

    /// Describes the migrations, the outages, the held resources and their fixes.
    public String render(Display display) {
        return ImpactText.withMoves(plan.impact(), display)
                + ImpactText.fixes(AdvisedImpact.of(plan.impact(), plan.advisor()), display);
    }

    /// Searches the fixes. The only one for a requested stop would be to withdraw the request.
    public String fixes(Request request, Display display) {
        return request.stopped().isPresent() || request instanceof ShutDownCluster
                ? ""
                : ImpactText.fixes(AdvisedImpact.of(plan.impact(), plan.advisor()), display);
    }

    /// Describes the migrations, the outages, the held resources and the starts, and adds the notes.
    public String render(Request request, Display display) {
        // All outages of a shutdown have the same cause, and its notes name them.
        if (request instanceof ShutDownCluster)
            return new WrappedText(display).lines(String.join("\n", notes(request))).toString();
        var text = new WrappedText(display).verbatim(ImpactText.withMoves(plan.impact(), display));
        Stream.concat(
                        plan.starts().entrySet().stream()
                                .map(it -> it.getKey() + " starts on " + it.getValue()),
                        notes(request).stream())
                .forEach(note -> text.paragraph("  ", note));
        return text.toString();
    }
}
