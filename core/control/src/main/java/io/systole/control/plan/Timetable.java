package io.systole.control.plan;

import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.transition.MigrationLimit;
import io.systole.transition.Step;
import io.systole.transition.TransitionGraph;
import io.systole.transition.TransitionRun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/// The estimated begin and end of each step of a transition, if each takes its usual time ([UsualDurations]).
///
/// @param steps operations of resources, in the order in which they begin
/// @param takes the duration of the whole transition
record Timetable(List<TimedStep> steps, Duration takes) {
    /// @param begins after the beginning of the transition
    record TimedStep(Step step, Duration begins, Duration ends) {
        boolean is(TaskName task) {
            return step.operation().equals(task);
        }

        String resource() {
            return step.resource().map(Step.ResourceName::id).orElse("");
        }
    }

    private static final Duration FENCING = Duration.ofSeconds(15);

    /// Plays the transition on a simulated clock. Each step begins as soon as its order and the limit on migrations allow.
    static Timetable of(TransitionGraph graph, UsualDurations usual) {
        var run = TransitionRun.of(graph);
        var limit = MigrationLimit.of(graph);
        var underWay = new PriorityQueue<>(Comparator.comparing(TimedStep::ends));
        var steps = new ArrayList<TimedStep>();
        Duration now = Duration.ZERO;
        while (true) {
            for (var next = run.next(limit::admits);
                    next.isPresent();
                    next = run.next(limit::admits)) {
                Step step = next.get();
                limit.take(step);
                var timed = new TimedStep(step, now, now.plus(duration(step, usual)));
                underWay.add(timed);
                if (step.kind() == Step.Kind.RESOURCE) steps.add(timed);
            }
            TimedStep ended = underWay.poll();
            if (ended == null) return new Timetable(List.copyOf(steps), now);
            now = ended.ends();
            limit.ended(ended.step(), /* succeeded= */ true);
            run.confirm(ended.step().id());
        }
    }

    private static Duration duration(Step step, UsualDurations usual) {
        return switch (step.kind()) {
            case PSEUDO -> Duration.ZERO;
            case CLUSTER -> step.isFencing() ? FENCING : Duration.ZERO;
            case RESOURCE ->
                    step.operation().equals(Task.MONITOR)
                            ? Duration.ZERO
                            : usual.of(
                                    step.resource().map(Step.ResourceName::id).orElse(""),
                                    step.operation());
        };
    }
}
