package io.systole.cli.render;

import io.systole.cib.Problem;
import io.systole.control.assessment.why.Answers;
import io.systole.model.NodeName;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.placement.observe.NodeStatus;
import io.systole.scheduler.placement.observe.ObservedCluster;
import io.systole.scheduler.placement.observe.ResourceStatus;
import io.systole.scheduler.result.explain.NodeChange;
import io.systole.scheduler.result.explain.PlanLimitWarning;
import io.systole.scheduler.result.explain.ResourceChange;
import io.systole.simulator.RunOutcome;
import io.systole.simulator.SimulationReport;
import io.systole.transition.Step;
import io.systole.transition.TransitionGraph.Synapse;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Converts the report of `systole simulate` to maps and records for JSON and YAML output.
///
/// `docs/reference/simulate.schema.json` describes every member, and a test keeps the two consistent.
public final class ReportJson {
    /// The schema's name. Under this name members may be added, but none is removed or changes its meaning.
    public static final String SCHEMA = "systole.simulate/1";

    private ReportJson() {}

    /// @param problems   the validation problems of the CIB
    /// @param answers    the explanations to include
    /// @param withScores whether to include every score that placement considered, line by line
    public static Map<String, Object> data(
            SimulationReport report, List<Problem> problems, Answers answers, boolean withScores) {
        var all = new LinkedHashMap<String, Object>();
        all.put("schema", SCHEMA);
        all.put("problems", problems.stream().map(ReportJson::problem).toList());
        all.put("time", report.time());
        all.put("before", status(report.before().status()));
        all.put("modifications", report.changed());
        report.schedule()
                .ifPresent(schedule -> {
                    all.put("plan", plan(schedule, answers));
                    if (withScores) all.put("scores", schedule.explanation().scores());
                });
        report.execution().ifPresent(execution -> all.put("execution", execution(execution)));
        report.after().ifPresent(after -> all.put("after", status(after.settledStatus())));
        return all;
    }

    private record Issue(
            int line, Problem.Severity severity, String text, String consequence, String advice) {}

    private static Issue problem(Problem it) {
        return new Issue(it.line(), it.severity(), it.what(), it.consequence(), it.advice());
    }

    private record Status(
            boolean maintenance,
            int instances,
            int disabled,
            int blocked,
            List<Node> nodes,
            List<Record> resources) {}

    private static Status status(ObservedCluster it) {
        return new Status(
                it.handsOff(),
                it.count().instances(),
                it.count().disabled(),
                it.count().blocked(),
                it.nodes().stream().map(ReportJson::node).toList(),
                resources(it.resources()));
    }

    private record Node(
            NodeName name,
            NodeStatus.Kind kind,
            String state,
            boolean online,
            Optional<?> health) {}

    private static Node node(NodeStatus it) {
        return new Node(it.name(), it.kind(), it.state().toString(), it.isOnline(), it.health());
    }

    private record Primitive(
            String name,
            String kind,
            String agent,
            String role,
            String state,
            boolean failed,
            boolean removed,
            List<NodeName> on,
            List<String> flags,
            Optional<String> missing) {}

    private record Group(String name, String kind, List<String> flags, List<Record> members) {}

    private record Clone(
            String name,
            String kind,
            String of,
            List<String> flags,
            List<Record> instances,
            Map<String, List<String>> on) {}

    private record Bundle(
            String name, String kind, String image, List<String> flags, List<Record> replicas) {}

    private static List<Record> resources(List<? extends ResourceStatus> all) {
        return all.stream().map(ReportJson::resource).toList();
    }

    private static Record resource(ResourceStatus resource) {
        return switch (resource) {
            case ResourceStatus.Single it ->
                    new Primitive(
                            it.name(),
                            "primitive",
                            it.agent().toString(),
                            it.role().toString(),
                            it.state(),
                            it.failed(),
                            it.removed(),
                            it.places().isEmpty() ? it.node().stream().toList() : it.places(),
                            it.flags(),
                            it.missing());
            case ResourceStatus.Group it ->
                    new Group(it.name(), "group", it.flags(), resources(it.members()));
            case ResourceStatus.Clone it -> {
                var on = new LinkedHashMap<String, List<String>>();
                it.tallies().forEach(tally -> on.put(tally.state(), tally.where()));
                yield new Clone(
                        it.name(), "clone", it.child(), it.flags(), resources(it.instances()), on);
            }
            case ResourceStatus.Bundle it ->
                    new Bundle(
                            it.name(), "bundle", it.image(), it.flags(), resources(it.replicas()));
        };
    }

    /// Converts the plan. This and [#change] use maps, because `why-not` and `next-role` can't be names of record components.
    private static Map<String, Object> plan(Schedule schedule, Answers answers) {
        var summary = schedule.explanation().summary();
        var causes = schedule.explanation().causes();
        var map = new LinkedHashMap<String, Object>();
        map.put("nodes", summary.nodes().stream().map(ReportJson::nodeChange).toList());
        map.put("changes", summary.changes().stream().map(ReportJson::change).toList());
        map.put(
                "shortfalls",
                unlessEmpty(
                        schedule.explanation().shortfalls().stream()
                                .map(ReportJson::shortfall)
                                .toList()));
        map.put("outlook", answers.impact().map(ImpactJson::write));
        map.put("why", answers.whys().stream().map(AnswersJson::why).toList());
        map.put(
                "why-not",
                unlessEmpty(answers.whyNots().stream().map(AnswersJson::whyNot).toList()));
        map.put(
                "placement",
                unlessEmpty(answers.choices().stream().map(AnswersJson::choice).toList()));
        map.put(
                "steps",
                schedule.graph().synapses().stream()
                        .map(synapse -> step(synapse, causes))
                        .toList());
        return map;
    }

    private record FewerCopies(String kind, String resource, int asked, int made, String text) {}

    private record PreferencesOmitted(String kind, String text) {}

    private static Record shortfall(PlanLimitWarning it) {
        return switch (it) {
            case PlanLimitWarning.FewerCopies(var resource, int asked, int made) ->
                    new FewerCopies("fewer-copies", resource, asked, made, it.sentence());
            case PlanLimitWarning.PreferencesOmitted() ->
                    new PreferencesOmitted("unheard", it.sentence());
        };
    }

    private record Fence(
            NodeName node, String verb, String action, Optional<String> launcher, String reason) {}

    private record Shutdown(NodeName node, String verb) {}

    private static Record nodeChange(NodeChange change) {
        return switch (change) {
            case NodeChange.Fence it ->
                    new Fence(it.node(), "Fence", it.action(), it.launcher(), it.reason());
            case NodeChange.Shutdown it -> new Shutdown(it.node(), "Shutdown");
        };
    }

    private static Map<String, Object> change(ResourceChange change) {
        var map = new LinkedHashMap<String, Object>();
        map.put("verb", change.verb().toString());
        map.put("resource", change.resource());
        map.put("from", change.from());
        map.put("to", change.to());
        map.put("role", change.currentRole().toString());
        map.put("next-role", change.nextRole().toString());
        map.put("reason", change.reason());
        map.put("blocked", change.blocked());
        map.put("interrupts", change.verb().interrupts());
        return map;
    }

    private static <T> Optional<List<T>> unlessEmpty(List<T> list) {
        return list.isEmpty() ? Optional.empty() : Optional.of(list);
    }

    private record PlannedStep(
            int id,
            Step.Kind kind,
            String operation,
            String key,
            Optional<String> node,
            Optional<Long> interval,
            Optional<String> cause,
            List<Integer> after) {}

    private static PlannedStep step(Synapse synapse, Map<Integer, String> causes) {
        Step it = synapse.step();
        return new PlannedStep(
                it.id(),
                it.kind(),
                it.operation().toString(),
                it.key(),
                it.target().map(Step.Target::name),
                Optional.of(it.intervalMillis()).filter(millis -> millis > 0),
                Optional.ofNullable(causes.get(it.id())),
                synapse.inputs());
    }

    private record Execution(RunOutcome.Outcome outcome, List<String> lines) {}

    private static Execution execution(RunOutcome it) {
        return new Execution(it.outcome(), it.lines().stream().map(RunOutcome.Line::text).toList());
    }
}
