package io.systole.control.text.preview;

import io.systole.cib.document.Element;
import io.systole.control.assessment.status.CommandAdvice;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.MigrationRule;
import io.systole.control.cluster.edit.NameLookup;
import io.systole.control.cluster.edit.PlacementPin;
import io.systole.control.cluster.report.MigrationProblem;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.ForcedMigrations;
import io.systole.control.cluster.workflow.LastingObstacles;
import io.systole.control.guest.migration.MigrationEstimate;
import io.systole.control.guest.migration.UsualDurations;
import io.systole.control.request.change.ChangePlan;
import io.systole.model.NodeName;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.result.explain.Cause;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The notes in the plan of a drain or an undrain: how long it takes, and what does not come back.
public final class DrainForecast {

    private DrainForecast() {}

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
                        .flatMap(it -> it.forecast().transitions().stream())
                        .mapToLong(it ->
                                UsualDurations.timetable(it.plan(), estimate).takes().toSeconds())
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

    /// For an undrain, returns a note for each resource that the forecast does not bring back to its former host.
    static List<String> leftElsewhere(ChangePlan plan, List<NodeName> hosts) {
        Element document = plan.before().document();
        var advice = new CommandAdvice(plan::atRest);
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
                if (MigrationRule.isUnderWay(plan.changed(), resource)) {
                    notes.add(unplannedReturn(plan, resource, places.getFirst(), host));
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

    /// Describes a move back that is requested, but is not in the forecast. It may become possible when a clone has
    /// set an attribute on the host.
    private static String unplannedReturn(
            ChangePlan plan, String resource, NodeName place, NodeName host) {
        List<Cause> obstacles =
                LastingObstacles.of(
                        plan.schedule(), NameLookup.parts(plan.changed(), resource), host);
        return obstacles.isEmpty()
                ? "%s comes back live if %s can take it once its clones have started."
                        .formatted(resource, host)
                : "%s is left on %s: %s.".formatted(resource, place, Cause.inBrief(obstacles));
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
}
