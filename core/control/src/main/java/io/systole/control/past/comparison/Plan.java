package io.systole.control.past.comparison;

import io.systole.cib.document.Element;
import io.systole.model.NodeName;
import io.systole.model.TaskName;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.result.explain.Explanation;
import io.systole.transition.Step;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The actions that a scheduler has decided on, in a form that is comparable between Pacemaker's scheduler and Systole's.
///
/// @param explanation the reasons for the actions; empty for a plan of Pacemaker's scheduler
public record Plan(List<ComparedAction> actions, Optional<Explanation> explanation) {
    /// The plan of an idle cluster.
    public static final Plan NOTHING = new Plan(List.of(), Optional.empty());

    public Plan {
        actions =
                actions.stream()
                        .sorted(
                                Comparator.comparing(ComparedAction::subject)
                                        .thenComparing(ComparedAction::kind)
                                        .thenComparing(action -> action.host().value())
                                        .thenComparing(action ->
                                                action.target().map(NodeName::value).orElse("")))
                        .toList();
    }

    public static Plan of(Schedule schedule) {
        return new Plan(
                schedule.graph().steps().stream()
                        .filter(step -> step.kind() != Step.Kind.PSEUDO)
                        .flatMap(step -> action(step).stream())
                        .toList(),
                Optional.of(schedule.explanation()));
    }

    /// @param graph a `transition_graph`, as `crm_simulate` saves it
    public static Plan ofGraph(Element graph) {
        return new Plan(
                graph.grandchildren("synapse", "action_set")
                        .flatMap(steps -> steps.children().stream())
                        .filter(step -> !step.is("pseudo_event"))
                        .flatMap(step -> action(step).stream())
                        .toList(),
                Optional.empty());
    }

    private static Optional<ComparedAction> action(Step step) {
        var resource = step.resource().map(Step.ResourceName::id);
        return step.target()
                .map(target -> new NodeName(target.name()))
                .flatMap(host -> ComparedAction.of(step.operation(), resource, host, step::meta));
    }

    private static Optional<ComparedAction> action(Element step) {
        String host = step.attributes().get("on_node");
        if (host == null) return Optional.empty();
        return ComparedAction.of(
                TaskName.of(step.attribute("operation", "")),
                step.child("primitive").map(Element::id),
                new NodeName(host),
                name -> step.child("attributes").flatMap(all -> all.attribute("CRM_meta_" + name)));
    }
}
