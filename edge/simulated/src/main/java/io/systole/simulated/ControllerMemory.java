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

/// What the controller of a host remembers of each resource. For stops: the parameters of the last start, reload or probe there
/// that ended as expected. For a rewrite of its histories: the last failure, and the last success of an operation that does not recur.
final class ControllerMemory {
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

    /// In the order in which they are written: a success replaces a failure with the same id, even a later one.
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

    /// The step as the agent gets it.
    Step appliedTo(String resource, Step step) {
        Step former = steps.get(resource);
        if (former == null || !step.operation().equals(Task.STOP)) return step;
        var attributes = new TreeMap<>(step.attributes());
        attributes.keySet().removeIf(ParameterDigest::isParameter);
        attributes.putAll(ParameterDigest.parametersAmong(former.attributes(), false));
        return step.as(step.id(), attributes);
    }
}
