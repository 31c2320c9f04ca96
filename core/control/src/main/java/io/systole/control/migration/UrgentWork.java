package io.systole.control.migration;

import io.systole.control.view.Snapshot;
import io.systole.model.InstanceName;
import io.systole.model.Task;
import io.systole.scheduler.observe.PrimitiveState;
import io.systole.transition.Step;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// A step that ends an outage, or that must come before such a step.
public sealed interface UrgentWork {
    record Fencing(String host) implements UrgentWork {}

    record Recovery(String resource) implements UrgentWork {}

    /// A monitor has failed, and is repeated before the resource is recovered.
    record RepeatedMonitor(String resource) implements UrgentWork {}

    /// What the next plan would do.
    static List<UrgentWork> in(Snapshot cluster) {
        Set<String> failed =
                cluster.observe().primitives().stream()
                        .filter(PrimitiveState::failed)
                        .map(PrimitiveState::id)
                        .collect(Collectors.toSet());
        return cluster.schedule().graph().steps().stream()
                .flatMap(step -> of(step, failed).stream())
                .distinct()
                .toList();
    }

    private static Optional<UrgentWork> of(Step step, Set<String> failed) {
        if (step.kind() == Step.Kind.PSEUDO) return Optional.empty();
        if (step.isFencing() && !step.isUnfencing())
            return step.target().map(it -> new Fencing(it.name()));
        Optional<String> resource =
                step.resource()
                        .filter(it -> !it.standard().equals("stonith"))
                        .map(it -> InstanceName.base(it.id()));
        if (step.asksAgain()) return resource.map(RepeatedMonitor::new);
        boolean bringsUp =
                step.operation().equals(Task.START) || step.operation().equals(Task.PROMOTE);
        return resource.filter(it -> bringsUp && failed.contains(it)).map(Recovery::new);
    }

    /// As part of a sentence.
    default String describe() {
        return switch (this) {
            case Fencing(var host) -> "the fencing of " + host;
            case Recovery(var resource) -> "the recovery of " + resource;
            case RepeatedMonitor(var resource) ->
                    "the repetition of the failed monitor of " + resource;
        };
    }
}
