package io.systole.cli.dev;

import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.simulated.AgentCall;
import io.systole.simulated.Fault;
import io.systole.simulated.Faults;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/// The queue of operation faults that the user of `systole dev` has injected. Each occurs once, in the order of injection.
final class InjectedFaults implements Faults {
    /// @param target the migration target to match; empty for any
    private record Planned(String resource, Task task, Optional<NodeName> target, Fault fault) {
        boolean matches(AgentCall call) {
            return call.resource().equals(resource)
                    && call.is(task)
                    && (target.isEmpty() || target.equals(call.partner()));
        }
    }

    private final List<Planned> planned = new ArrayList<>();

    void add(String resource, Task task, Optional<NodeName> target, Fault fault) {
        planned.add(new Planned(resource, task, target, fault));
    }

    /// Removes the first queued fault that matches the call, and returns it.
    @Override
    public Optional<Fault> of(AgentCall call, NodeName host) {
        for (Iterator<Planned> all = planned.iterator(); all.hasNext(); ) {
            Planned next = all.next();
            if (!next.matches(call)) continue;
            all.remove();
            return Optional.of(next.fault());
        }
        return Optional.empty();
    }
}
