package io.systole.simulated;

import io.systole.cib.document.Element;
import io.systole.model.ParameterDigest;
import io.systole.model.Task;
import io.systole.transition.Step;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Simulates what Pacemaker's controller on one host keeps in memory for each resource.
///
/// The controller keeps the parameters of the last start, reload or probe that ended as expected, and passes them to the next
/// stop. It also keeps the last failure, and the last success of a non-recurring operation. From these it rewrites the host's
/// history, for example after the election of a DC.
final class ControllerMemory {
    /// The step whose parameters the next stop gets, by resource.
    private final Map<String, Step> steps = new HashMap<>();

    private final Map<String, List<Element>> failures = new HashMap<>();
    private final Map<String, List<Element>> successes = new HashMap<>();

    void remember(String resource, Step succeeded) {
        switch (succeeded.operation()) {
            case Task.START, Task.RELOAD, Task.MONITOR -> {
                if (succeeded.intervalMillis() == 0) steps.put(resource, succeeded);
            }
            default -> {}
        }
    }

    void rememberResult(String resource, List<Element> entries, boolean worked) {
        (worked ? successes : failures).put(resource, entries);
    }

    /// Returns the remembered history entries in the order in which they are written: a success replaces a failure with the same
    /// id, even if the failure came later.
    List<Element> results(String resource) {
        return Stream.of(failures, successes)
                .flatMap(results -> results.getOrDefault(resource, List.of()).stream())
                .toList();
    }

    void forgetFailure(String resource) {
        failures.remove(resource);
    }

    void forget(String resource) {
        steps.remove(resource);
        failures.remove(resource);
        successes.remove(resource);
    }

    void forgetAll() {
        steps.clear();
        failures.clear();
        successes.clear();
    }

    /// Returns the step as the agent receives it: a stop gets the remembered parameters.
    Step appliedTo(String resource, Step step) {
        Step former = steps.get(resource);
        if (former == null || !step.operation().equals(Task.STOP)) return step;
        var attributes = new TreeMap<>(step.attributes());
        attributes.keySet().removeIf(ParameterDigest::isParameter);
        attributes.putAll(
                ParameterDigest.parametersAmong(former.attributes(), /* recurring= */ false));
        return step.as(step.id(), attributes);
    }
}
