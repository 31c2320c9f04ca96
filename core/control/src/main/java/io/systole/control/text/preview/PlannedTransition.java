package io.systole.control.text.preview;

import io.systole.control.cluster.view.OperatorReasonText;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.guest.migration.MigrationEstimate;
import io.systole.control.guest.migration.UsualDurations;
import io.systole.control.text.preview.PlanReport.Manner;
import io.systole.control.text.preview.PlanReport.PlannedStep;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.result.explain.Why;
import io.systole.simulator.Execution;
import io.systole.simulator.forecast.Forecast;
import io.systole.transition.Timetable.TimedStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The moves in one transition of a forecast, of the resources that are not cloned. Times count from the beginning of the forecast.
///
/// A `TimedStep` is one operation of the transition. A `PlannedStep` sums up those of one resource for the operator.
record PlannedTransition(List<PlannedStep> steps, Duration ends) {
    static PlannedTransition of(
            Forecast.Transition transition,
            Snapshot cluster,
            MigrationEstimate migrations,
            Duration begins) {
        Schedule schedule = transition.plan();
        Execution execution = transition.execution();
        Set<String> resources = cluster.cib().resources().unclonedPrimitives();
        var timetable = UsualDurations.timetable(schedule, migrations);
        var byResource = new LinkedHashMap<String, List<TimedStep>>();
        for (TimedStep step : timetable.steps())
            if (resources.contains(step.resource()))
                byResource.computeIfAbsent(step.resource(), _ -> new ArrayList<>()).add(step);
        var steps = new ArrayList<PlannedStep>();
        byResource.forEach((resource, own) -> {
            boolean fails = execution.failedMigrations().contains(resource);
            if (fails
                    || execution.hasChanged(
                            resource, own.stream().map(PlannedTransition::host).toList()))
                step(resource, own, schedule.explanation().why(resource), cluster, begins, fails)
                        .ifPresent(steps::add);
        });
        // A failure ends the transition early.
        Duration ends =
                execution.failed().isEmpty()
                        ? begins.plus(timetable.takes())
                        : Duration.ofSeconds(
                                steps.stream()
                                        .mapToLong(it -> it.starts() + it.takes())
                                        .max()
                                        .orElse(begins.toSeconds()));
        return new PlannedTransition(List.copyOf(steps), ends);
    }

    /// Merges the operations of one resource into one step: a live migration, a restart, a start or a stop. Returns empty
    /// if the resource has none of these.
    private static Optional<PlannedStep> step(
            String resource,
            List<TimedStep> ownSteps,
            List<Why> reasons,
            Snapshot cluster,
            Duration begins,
            boolean isFailing) {
        Optional<TimedStep> departure = find(ownSteps, Task.MIGRATE_TO);
        Optional<TimedStep> arrival = find(ownSteps, Task.MIGRATE_FROM);
        Optional<TimedStep> stop = find(ownSteps, Task.STOP);
        Optional<TimedStep> start = find(ownSteps, Task.START);
        boolean isLive = departure.isPresent() || arrival.isPresent();
        Optional<TimedStep> first = isLive ? departure.or(() -> arrival) : stop.or(() -> start);
        Optional<TimedStep> last = isLive ? arrival.or(() -> departure) : start.or(() -> stop);
        if (first.isEmpty() || last.isEmpty()) return Optional.empty();
        Manner how;
        if (isLive) how = Manner.LIVE;
        else if (stop.isEmpty()) how = Manner.START;
        else if (start.isEmpty()) how = Manner.STOP;
        else how = Manner.RESTART;
        boolean fails = isLive && isFailing;
        // The simulator runs the failing migration first.
        Duration starts = fails ? begins : begins.plus(first.get().begins());
        return Optional.of(
                new PlannedStep(
                        resource,
                        isLive
                                ? hostInMeta(first.get(), "migrate_source")
                                : stop.map(PlannedTransition::host),
                        isLive
                                ? hostInMeta(first.get(), "migrate_target")
                                : start.map(PlannedTransition::host),
                        how,
                        starts.toSeconds(),
                        last.get().ends().minus(first.get().begins()).toSeconds(),
                        fails,
                        reasons.stream()
                                .findFirst()
                                .map(OperatorReasonText.of(cluster)::mainCauses)
                                .orElse(List.of())));
    }

    private static Optional<TimedStep> find(List<TimedStep> steps, TaskName task) {
        return steps.stream().filter(step -> step.is(task)).findFirst();
    }

    private static Optional<NodeName> hostInMeta(TimedStep migration, String attribute) {
        return migration.step().meta(attribute).map(NodeName::new);
    }

    private static NodeName host(TimedStep step) {
        return new NodeName(step.step().target().orElseThrow().name());
    }
}
