package io.systole.random.continuity;

import io.systole.cib.Cib;
import io.systole.model.Task;
import io.systole.transition.Step;
import io.systole.transition.TransitionGraph;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the stops and fencings that `continuity` adds to Pacemaker's plan. Each could cost a host: a failed stop fences it.
final class AddedActions {
    private AddedActions() {}

    /// Leaves out the stops of a resource that migrates in our plan, or has a migration in its history.
    static List<String> of(Cib cib, TransitionGraph ours, TransitionGraph stock) {
        var theirs = new ArrayList<>(stock.steps().stream().map(AddedActions::name).toList());
        Set<String> migrating =
                Stream.concat(
                                ours.steps().stream()
                                        .filter(it -> it.operation().equals(Task.MIGRATE_TO))
                                        .map(AddedActions::resource),
                                cib.status().nodes().stream()
                                        .flatMap(it -> it.resources().stream())
                                        .filter(it ->
                                                it.entries().stream()
                                                        .anyMatch(entry ->
                                                                entry.task().isMigration()))
                                        .map(it -> withoutInstance(it.id())))
                        .collect(Collectors.toSet());
        return ours.steps().stream()
                .filter(it ->
                        (it.isFencing() && !it.isUnfencing())
                                || (it.kind() == Step.Kind.RESOURCE
                                        && it.operation().equals(Task.STOP)
                                        && !migrating.contains(resource(it))))
                .map(AddedActions::name)
                .filter(it -> !theirs.remove(it))
                .toList();
    }

    /// The instances of a clone are alike, so it does not matter which of them gives way.
    private static String name(Step step) {
        return step.operation()
                + " "
                + (step.isFencing()
                        ? step.target().map(it -> it.name()).orElse("")
                        : resource(step));
    }

    private static String resource(Step step) {
        return step.resource().map(it -> withoutInstance(it.id())).orElse("");
    }

    private static String withoutInstance(String id) {
        return id.replaceFirst(":\\d+$", "");
    }
}
