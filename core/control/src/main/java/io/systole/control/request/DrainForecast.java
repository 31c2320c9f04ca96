package io.systole.control.request;

import io.systole.cib.document.Element;
import io.systole.control.edit.ActiveOnHost;
import io.systole.control.edit.Drain;
import io.systole.control.edit.MigrationRule;
import io.systole.control.edit.PlacementPin;
import io.systole.control.migration.MigrationEstimate;
import io.systole.control.migration.UsualDurations;
import io.systole.control.quorum.ShutdownSafety;
import io.systole.control.report.MigrationProblem;
import io.systole.control.status.CommandAdvice;
import io.systole.control.text.HostStateText;
import io.systole.control.text.NameLookup;
import io.systole.control.text.ShutdownText;
import io.systole.control.view.ClusterView;
import io.systole.control.view.HostState;
import io.systole.control.view.Snapshot;
import io.systole.control.workflow.ForcedMigrations;
import io.systole.model.NodeName;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.storage.Replication;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Predicts the outcome of a drain or an undrain, and reports the progress of a drain.
public final class DrainForecast {

    private DrainForecast() {}

    /// Returns why hosts can't be emptied, if that is certain. It is not certain for a host that waits for the retry or the
    /// end of a migration.
    public static Optional<String> obstacles(ChangePlan plan, List<NodeName> hosts) {
        // Under the policy `pacemaker` nothing else would hold the copy.
        List<Replication> copies = plan.before().lastCopiesOn(hosts);
        if (!copies.isEmpty()) return Optional.of(HostStateText.lastCopy(copies.getFirst()));
        Snapshot after = plan.after();
        // All transitions are simulated only if something may stay on its host: a held resource,
        // a VM in doubt that needs an operator, or an unmanaged resource.
        boolean mayStay =
                !plan.impact().stays().isEmpty()
                        || !plan.blockingDoubts().isEmpty()
                        || after.observe().primitives().stream().anyMatch(it -> !it.managed());
        if (!mayStay) return Optional.empty();
        var finalView = ClusterView.atRest(after.atRest());
        var obstacles = new ArrayList<String>();
        for (NodeName host : hosts)
            if (finalView.host(host) instanceof HostState.Blocked blocked
                    && !blocked.awaitsRetry()
                    && !blocked.awaitsMigration())
                obstacles.add(HostStateText.blocked(host, blocked));
        return obstacles.isEmpty() ? Optional.empty() : Optional.of(String.join("\n", obstacles));
    }

    /// Returns how long these plans take one after the other, as a sentence; empty unless VMs of a measured size migrate.
    public static Optional<String> duration(List<ChangePlan> plans) {
        if (plans.stream()
                .noneMatch(plan ->
                        plan.impact().live().stream()
                                .anyMatch(it ->
                                        plan.before()
                                                .observe()
                                                .memory()
                                                .size(it.resource())
                                                .isPresent()))) return Optional.empty();
        var estimate = MigrationEstimate.of(plans.getFirst().before());
        long seconds =
                plans.stream()
                        .mapToLong(it ->
                                UsualDurations.timetable(it.schedule(), estimate)
                                        .takes()
                                        .toSeconds())
                        .sum();
        String time = seconds < 180 ? seconds + " s" : Math.round(seconds / 60.0) + " min";
        return Optional.of(
                switch (estimate.sampleCount()) {
                    case 0 ->
                            "The moves take about %s at an assumed %d MB/s: no migration has been timed yet."
                                    .formatted(time, MigrationEstimate.ASSUMED_SPEED);
                    case 1 ->
                            "The moves take about %s, judging by one earlier migration."
                                    .formatted(time);
                    default ->
                            "The moves take about %s, judging by %d earlier migrations."
                                    .formatted(time, estimate.sampleCount());
                });
    }

    /// Returns a note for each host that can't be shut down when it is empty.
    public static List<String> quorum(ChangePlan plan, List<NodeName> hosts) {
        var notes = new ArrayList<String>();
        // The safety of a shutdown needs no plan, so `unsettled` saves a run of the scheduler.
        var view = ClusterView.unsettled(plan.after());
        for (NodeName host : hosts) {
            ShutdownSafety shutdown = view.shutdown(host);
            if (!shutdown.isHarmless())
                notes.add(
                        "%s %s. %s"
                                .formatted(
                                        host,
                                        ShutdownText.brief(shutdown),
                                        ShutdownText.note(host, shutdown).orElseThrow()));
        }
        return notes;
    }

    /// For an undrain, returns a note for each resource that the first transition does not bring back to its former host.
    static List<String> leftElsewhere(ChangePlan plan, List<NodeName> hosts) {
        Element document = plan.before().document();
        var advice = new CommandAdvice(() -> plan.after().atRest());
        var notes = new ArrayList<String>();
        for (NodeName host : hosts)
            for (String resource : Drain.ran(document, host)) {
                List<NodeName> places = ActiveOnHost.hosts(document, resource);
                if (places.isEmpty()
                        || places.contains(host)
                        || plan.leaves(resource, places.getFirst())) continue;
                var defects = plan.defectsOfMove(resource, host);
                if (!defects.isEmpty()) {
                    notes.add(leftOn(resource, places.getFirst(), defects.getFirst()));
                    continue;
                }
                // The move back is requested, but is not part of the first transition. It may
                // become possible only when a clone has set an attribute on the host.
                if (MigrationRule.isUnderWay(plan.changed(), resource)) {
                    notes.add(
                            "%s comes back live if %s can take it once its clones have started."
                                    .formatted(resource, host));
                    continue;
                }
                boolean isPinned =
                        PlacementPin.of(document, resource, plan.before().now()).stream()
                                .anyMatch(pin -> pin.kind() == PlacementPin.Kind.PIN);
                notes.add(
                        "%s is left on %s: ".formatted(resource, places.getFirst())
                                + (isPinned
                                        ? "it is pinned."
                                        : "it can't come back without an interruption. "
                                                + advice.toMove(
                                                        resource,
                                                        host,
                                                        /* isLive= */ false,
                                                        resource)));
            }
        return notes;
    }

    /// Returns a sentence for each of these resources that a defect or a lack of memory keeps from returning to the host.
    public static List<String> cannotReturn(
            Snapshot cluster, Schedule plan, NodeName host, List<String> resources) {
        var notes = new ArrayList<String>();
        for (String resource : resources) {
            List<String> parts = NameLookup.parts(cluster.document(), resource);
            Stream.concat(
                            ForcedMigrations.obstacles(cluster, parts, List.of(host)).stream(),
                            ForcedMigrations.lackOfMemory(plan, parts, host).stream())
                    .findFirst()
                    .ifPresent(problem ->
                            ActiveOnHost.hosts(cluster.document(), resource)
                                    .forEach(place -> notes.add(leftOn(resource, place, problem))));
        }
        return notes;
    }

    private static String leftOn(String resource, NodeName place, MigrationProblem problem) {
        return "%s is left on %s. %s %s"
                .formatted(resource, place, problem.sentence(), problem.advice());
    }

    /// Returns the progress of a drain. It counts as blocked only when no host is still emptying, or may yet become empty
    /// by itself, for example by the retry of a migration. An empty host must stay on if its shutdown would do harm, such
    /// as the loss of the quorum.
    static Progress progress(ClusterView view, List<NodeName> hosts) {
        var ready = new ArrayList<String>();
        var blocked = new ArrayList<String>();
        var waiting = new ArrayList<String>();
        boolean isUnderWay = false;
        for (NodeName host : hosts) {
            switch (view.host(host)) {
                case HostState.Off() when view.snapshot().fencing(host).isPresent() ->
                        blocked.add(HostStateText.why(view, host));
                case HostState.Off() when view.shutdown(host).isHarmless() ->
                        ready.add(host + " is safe to power off.");
                case HostState.Empty(), HostState.Off() ->
                        ready.add(ShutdownText.ofEmpty(host, view.shutdown(host)));
                case HostState.Draining _ -> isUnderWay = true;
                // Waiting for a VM in doubt helps only if its migration may still be running.
                case HostState.Blocked it when it.isInDoubt() ->
                        (it.awaitsMigration() ? waiting : blocked)
                                .add(HostStateText.blocked(host, it));
                case HostState.Blocked it ->
                        (it.isWorthWaitingFor() ? waiting : blocked)
                                .add(HostStateText.blocked(host, it) + recheckNote(it));
                case HostState.Lost() -> blocked.add(HostStateText.why(view, host));
                case HostState.ShuttingDown _ -> isUnderWay = true;
                case HostState.Active(), HostState.Refilling _ ->
                        blocked.add(host + " is in service: its drain was ended meanwhile.");
            }
        }
        if (isUnderWay) return new Progress.UnderWay("");
        if (!waiting.isEmpty()) return new Progress.UnderWay(String.join("\n", waiting));
        if (!blocked.isEmpty()) return new Progress.Blocked(String.join("\n", blocked));
        ready.add(
                "Next, after the work: " + new UndrainHosts(hosts, /* isAlone= */ false).command());
        return hosts.stream().allMatch(host -> view.shutdown(host).isHarmless())
                ? new Progress.Done(String.join("\n", ready))
                : new Progress.MustStayOn(String.join("\n", ready));
    }

    /// Announces the scheduler's next attempt, unless the host waits for the retry of a migration or for a disk job.
    private static String recheckNote(HostState.Blocked host) {
        return host.nextTry().isPresent() && !host.awaitsRetry() && host.awaited().isEmpty()
                ? " The scheduler will check again."
                : "";
    }
}
