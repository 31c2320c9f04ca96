package io.systole.random;

import io.systole.cib.Cib;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.Scheduler;
import io.systole.scheduler.explain.Cause;
import io.systole.scheduler.explain.Outcome;
import io.systole.scheduler.explain.Reason;
import io.systole.scheduler.explain.ResourceChange;
import io.systole.scheduler.explain.Why;
import io.systole.simulator.Simulation;
import io.systole.simulator.remedy.Advice;
import io.systole.simulator.remedy.Advisor;
import io.systole.simulator.remedy.Goal;
import io.systole.simulator.remedy.Way;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What must hold for the answers about any document. Advice is judged by the status after simulated transitions, not by the
/// plan from which it was made.
final class AnswerJudge {
    private static final Instant PRESENT = Instant.parse("2026-07-01T12:00:00Z");
    private static final Pattern INTERNAL =
            Pattern.compile(
                    "#group-|#ip-with|#resource-with|one-or-more:|_limit_reached|unrunnable \\S+ st|unmigrateable|Optional\\[");

    private final List<String> faults = new ArrayList<>();
    private int answers;
    private int ways;
    private int commands;

    List<String> faults() {
        return faults;
    }

    int ways() {
        return ways;
    }

    @Override
    public String toString() {
        return answers
                + " answers and "
                + ways
                + " pieces of advice were judged, "
                + commands
                + " of them by their commands";
    }

    void judge(String name, Cib cib, Policy policy, boolean withAdvice) {
        Schedule schedule = Scheduler.schedule(cib, cib.executionDate().orElse(PRESENT), policy);
        var advisor = Advisor.of(schedule);
        var conditions = new AdviceJudge(schedule);
        for (Outcome outcome : schedule.explanation().outcomes()) {
            if (outcome.healthy()
                    && outcome.change().isEmpty()
                    && outcome.role() != Role.UNPROMOTED
                    && schedule.skippedMoves().stream()
                            .noneMatch(it -> it.resource().equals(outcome.resource()))) continue;
            Why why = schedule.explanation().why(outcome.resource()).getFirst();
            String about = name + " " + policy + ": " + why.what();
            answers++;
            if (why.causes().isEmpty()) fault(about + " has no cause");
            if (hasCircle(why.causes(), List.of())) fault(about + " has a circle");
            for (String sentence : why.because())
                if (INTERNAL.matcher(sentence).find()) fault(about + " tells: " + sentence);
            Advice advice = withAdvice ? advisor.advised(why).advice() : Advice.NONE;
            for (Way way : advice.ways()) {
                ways++;
                if (conditions.understands(way)) {
                    commands++;
                    List<String> broken = conditions.judge(way, advice);
                    if (!broken.isEmpty())
                        fault(about + " must not get the advice " + way.command() + " " + broken);
                }
                if (!comesTrue(advice.goal(), way.appliedTo(schedule.input()), 2))
                    fault(about + " is not mended by: " + way.fix().summary());
            }
        }
    }

    /// A resource may be held twice, the second time more strictly.
    private static boolean hasCircle(List<Cause> causes, List<Reason> above) {
        return causes.stream()
                .anyMatch(it ->
                        (!it.because().isEmpty()
                                        && above.contains(it.reason())
                                        && !(it.reason() instanceof Reason.Kept
                                                || it.reason() instanceof Reason.Spared))
                                || hasCircle(
                                        it.because(),
                                        Stream.concat(above.stream(), Stream.of(it.reason()))
                                                .toList()));
    }

    private static boolean comesTrue(Goal goal, Schedule.Input input, int transitions) {
        Schedule schedule = input.schedule();
        Cib after = Simulation.after(schedule);
        var all = Scheduler.observe(after, input.now(), input.policy()).primitives();
        Function<String, List<NodeName>> nodes =
                name ->
                        all.stream()
                                .filter(it -> it.id().equals(name.split(":", 2)[0]))
                                .flatMap(it -> it.nodes().stream())
                                .toList();
        boolean holds =
                switch (goal) {
                    case Goal.Runs(var name, var copies) -> nodes.apply(name).size() >= copies;
                    case Goal.Stopped(var name) ->
                            name.contains(":") || nodes.apply(name).isEmpty();
                    case Goal.Leaves(var name, var node) ->
                            !nodes.apply(name).isEmpty()
                                    && (name.contains(":") || !nodes.apply(name).contains(node));
                    case Goal.Spared(var name, var node) ->
                            !nodes.apply(name).isEmpty()
                                    && (!has(schedule, name, Task.STOP, node)
                                            || has(schedule, name, Task.MIGRATE_TO, node));
                    case Goal.Promoted(var name) ->
                            input.with(after).schedule().explanation().outcomes(name).stream()
                                    .anyMatch(it ->
                                            it.change()
                                                            .map(ResourceChange::currentRole)
                                                            .orElse(it.role())
                                                    == Role.PROMOTED);
                    case Goal.AsPreferred(var name) ->
                            !nodes.apply(name).isEmpty()
                                    && input.with(after).schedule().skippedMoves().stream()
                                            .noneMatch(it -> it.resource().equals(name));
                    case Goal.RunsOn _, Goal.RunsUnfenced _, Goal.All _ ->
                            throw new AssertionError("no answer to why: " + goal);
                };
        return holds
                || (transitions > 1
                        && !goal.isToSpare()
                        && comesTrue(goal, input.with(after), transitions - 1));
    }

    private static boolean has(Schedule schedule, String resource, Task task, NodeName node) {
        return schedule.graph().steps().stream()
                .anyMatch(step ->
                        step.operation().equals(task)
                                && step.resource()
                                        .filter(it -> it.id().equals(resource))
                                        .isPresent()
                                && step.target().filter(it -> node.isSame(it.name())).isPresent());
    }

    private void fault(String text) {
        System.out.println(text);
        faults.add(text);
    }
}
