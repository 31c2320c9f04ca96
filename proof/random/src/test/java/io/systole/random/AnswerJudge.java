package io.systole.random;

import io.systole.cib.Cib;
import io.systole.control.assessment.risk.Assessment;
import io.systole.control.assessment.risk.ClusterStatus;
import io.systole.control.assessment.risk.Finding;
import io.systole.control.assessment.risk.Protection;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.LenientParser;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.Scheduler;
import io.systole.scheduler.result.explain.Cause;
import io.systole.scheduler.result.explain.Outcome;
import io.systole.scheduler.result.explain.Reason;
import io.systole.scheduler.result.explain.ResourceChange;
import io.systole.scheduler.result.explain.Why;
import io.systole.simulator.Modification;
import io.systole.simulator.Simulation;
import io.systole.simulator.audit.Audit;
import io.systole.simulator.audit.AuditFinding;
import io.systole.simulator.audit.HostScenario;
import io.systole.simulator.remedy.Advisor;
import io.systole.simulator.remedy.Fix;
import io.systole.simulator.remedy.Goal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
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
    private int fixes;
    private int commands;

    List<String> faults() {
        return faults;
    }

    int commands() {
        return commands;
    }

    @Override
    public String toString() {
        return "%d answers with %d fixes were judged, and %d commands of why, audit, doctor and status"
                .formatted(answers, fixes, commands);
    }

    void judge(String name, Cib cib, Policy policy, boolean withAdvice) {
        Schedule schedule =
                Scheduler.schedule(
                        cib, cib.executionDate().orElseGet(() -> afterHistory(cib)), policy);
        var conditions = new AdviceJudge(schedule);
        var asked = new HashSet<Optional<Goal>>();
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
            // Instances of one clone have the same advice.
            if (!withAdvice || !asked.add(Advisor.of(Transitions.forecast(schedule)).goal(why)))
                continue;
            // As `why` does, each answer has an advisor of its own.
            for (Fix fix :
                    Advisor.of(Transitions.forecast(schedule)).advised(why).fix().stream()
                            .toList()) {
                fixes++;
                judge(
                        about,
                        conditions,
                        fix.command(),
                        fix.text(),
                        it -> fix.goal().isMet(Transitions.forecast(it)));
                if (!comesTrue(fix.goal(), fix.appliedTo(schedule.input()), 2))
                    fault(about + " is not fixed by: " + fix.summary());
            }
        }
        if (withAdvice) judgeReports(name + " " + policy, schedule, conditions);
    }

    /// An operation that is simulated at an earlier time than the recorded ones does not count.
    static Instant afterHistory(Cib cib) {
        return cib.root()
                .selfAndDescendants()
                .map(it ->
                        Instant.ofEpochSecond(
                                LenientParser.integer(it.attribute("last-rc-change", "")).orElse(0)
                                        + 1))
                .reduce(PRESENT, BinaryOperator.maxBy(Comparator.naturalOrder()));
    }

    /// `audit`, `doctor` and `status`.
    private void judgeReports(String name, Schedule schedule, AdviceJudge conditions) {
        var input = schedule.input();
        var cluster = Snapshot.ofSaved(input.cib(), input.now(), input.policy());
        var audit = Assessment.audit(cluster, false, Audit.Workers.ONE_BY_ONE).audit();
        for (AuditFinding finding : audit.findings())
            for (Fix fix : finding.remedy().map(AuditFinding.Tried::fix).stream().toList())
                judge(
                        name + ": audit",
                        conditions,
                        fix.command(),
                        fix.text(),
                        it -> avoids(it, finding, fix.goal()));
        var live = new AdviceJudge(cluster.schedule());
        var status = ClusterStatus.of(cluster, ClusterView.of(cluster), Map.of());
        Protection protection = status.protection();
        judge(
                name + ": status",
                live,
                protection.command().orElse(""),
                protection.sentence(),
                _ -> false);
        // The fixes of its audit have just been judged.
        for (Finding finding : Assessment.of(ClusterView.of(cluster)).findings())
            judge(
                    name + ": doctor",
                    live,
                    finding.next().command().orElse(""),
                    finding.why(),
                    _ -> false);
    }

    private static boolean avoids(Schedule cluster, AuditFinding finding, Goal goal) {
        var input = cluster.input();
        return finding.event() != HostScenario.RETURNED
                && finding.hosts().stream()
                        .map(it ->
                                finding.event() == HostScenario.LOST
                                        ? new Modification.NodeFail(it.value())
                                        : new Modification.Standby(
                                                it.value(), Modification.Switch.ON))
                        .map(it ->
                                Simulation.schedule(
                                        input.cib(), List.of(it), input.policy(), input.now()))
                        .allMatch(it -> goal.isMet(Transitions.forecast(it)));
    }

    private void judge(
            String about,
            AdviceJudge conditions,
            String command,
            String text,
            Predicate<Schedule> works) {
        if (command.isEmpty()) return;
        commands++;
        List<String> broken = conditions.judge(new AdviceJudge.Advice(command, text, works));
        if (!broken.isEmpty()) fault(about + " must not advise " + command + " " + broken);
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
                            (!nodes.apply(name).isEmpty()
                                            || schedule.explanation()
                                                    .observation()
                                                    .metaAttribute(name, "on-drain")
                                                    .equals(Optional.of("stop")))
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
                    case Goal.RunsOn _,
                            Goal.MayRunOn _,
                            Goal.RunsUnfenced _,
                            Goal.Emptied _,
                            Goal.All _ ->
                            throw new AssertionError("no answer to why: " + goal);
                };
        return holds
                || (transitions > 1
                        && !goal.avoidsInterruption()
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
