package io.systole.rehearsal;

import io.systole.model.ParameterDigest;
import io.systole.model.Task;
import io.systole.transition.Step;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/// What the controller of a host remembers for stops: the parameters of the last start, reload or probe there that ended
/// as expected.
final class StopParameters {
    private final Map<String, Step> steps = new HashMap<>();

    void remember(String resource, Step succeeded) {
        switch (succeeded.operation()) {
            case Task.START, Task.RELOAD, Task.MONITOR -> {
                if (succeeded.intervalMillis() == 0) steps.put(resource, succeeded);
            }
            default -> {}
        }
    }

    void forget(String resource) {
        steps.remove(resource);
    }

    void forgetAll() {
        steps.clear();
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
