package io.systole.scheduler.actions.operation;

import io.systole.cib.status.ClusterShutdown;
import io.systole.model.LenientParser;
import io.systole.model.Task;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.facts.inventory.Inventory;
import io.systole.scheduler.facts.inventory.Primitive;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Shortens the stops of VMs for `systole shutdown --within`. Their agents end a guest by force shortly before the timeout.
public final class ShutdownStops {
    private ShutdownStops() {}

    public static void limitTimeouts(List<Action> chosen, Inventory inventory) {
        Optional<Duration> limit =
                inventory
                        .options()
                        .shutdown()
                        .filter(ClusterShutdown::isInForce)
                        .flatMap(ClusterShutdown::stopLimit);
        if (limit.isEmpty()) return;
        for (Action action : chosen)
            if (action.is(Task.STOP) && action.isOf(Primitive::isVm)) {
                Primitive vm = action.primitive().orElseThrow();
                limit(action, inventory.parameters(vm, action.node()), limit.get());
            }
    }

    private static void limit(Action stop, Map<String, String> parameters, Duration limit) {
        if (!ClusterShutdown.savesGuest(parameters)
                && !ClusterShutdown.outwaits(parameters, limit)
                && LenientParser.integer(stop.meta().getOrDefault("timeout", "")).orElse(0)
                        > limit.toMillis())
            stop.setMeta("timeout", Long.toString(limit.toMillis()));
    }
}
