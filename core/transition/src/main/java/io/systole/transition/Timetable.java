package io.systole.transition;

import io.systole.model.TaskName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/// The estimated begin and end of each step of a transition.
///
/// @param steps operations of resources, in the order in which they begin
/// @param takes the duration of the whole transition
public record Timetable(List<TimedStep> steps, Duration takes) {
    /// @param begins after the beginning of the transition
    public record TimedStep(Step step, Duration begins, Duration ends) {
        public boolean is(TaskName task) {
            return step.operation().equals(task);
        }

        public String resource() {
            return step.resource().map(Step.ResourceName::id).orElse("");
        }
    }

    /// Plays the transition on a simulated clock. Each step begins as soon as its order and the limits allow.
    ///
    /// @param jobLimit how many operations a host of this name runs at a time
    public static Timetable of(
            TransitionGraph graph,
            Function<Step, Duration> duration,
            ToIntFunction<String> jobLimit) {
        var run = TransitionRun.of(graph);
        var limit = MigrationLimit.of(graph);
        var underWay = new PriorityQueue<>(Comparator.comparing(TimedStep::ends));
        var steps = new ArrayList<TimedStep>();
        var jobs = new HashMap<String, Integer>();
        Predicate<String> isBusy = host -> jobs.getOrDefault(host, 0) >= jobLimit.applyAsInt(host);
        Predicate<Step> admits = it -> limit.admits(it) && host(it).filter(isBusy).isEmpty();
        Duration now = Duration.ZERO;
        while (true) {
            for (var next = run.next(admits); next.isPresent(); next = run.next(admits)) {
                Step step = next.get();
                limit.take(step);
                host(step).ifPresent(it -> jobs.merge(it, 1, Integer::sum));
                var timed = new TimedStep(step, now, now.plus(duration.apply(step)));
                underWay.add(timed);
                if (step.kind() == Step.Kind.RESOURCE) steps.add(timed);
            }
            TimedStep ended = underWay.poll();
            if (ended == null) return new Timetable(List.copyOf(steps), now);
            now = ended.ends();
            host(ended.step()).ifPresent(it -> jobs.merge(it, -1, Integer::sum));
            limit.ended(ended.step(), /* succeeded= */ true);
            run.confirm(ended.step().id());
        }
    }

    private static Optional<String> host(Step step) {
        return step.target().filter(_ -> step.kind() == Step.Kind.RESOURCE).map(Step.Target::name);
    }
}
