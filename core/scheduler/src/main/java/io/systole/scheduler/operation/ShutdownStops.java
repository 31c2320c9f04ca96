package io.systole.scheduler.operation;

import io.systole.cib.status.ClusterShutdown;
import io.systole.model.LenientParser;
import io.systole.model.Task;
import io.systole.scheduler.inventory.ClusterOptions;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.plan.Action;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Shortens the stops of VMs for `systole shutdown --within`. Their agents end a guest by force shortly before the timeout.
public final class ShutdownStops {
    private ShutdownStops() {}

    public static void limitTimeouts(List<Action> chosen, ClusterOptions options) {
        Optional<Duration> limit =
                options.shutdown()
                        .filter(ClusterShutdown::isInForce)
                        .flatMap(ClusterShutdown::stopLimit);
        if (limit.isEmpty()) return;
        long millis = limit.get().toMillis();
        for (Action action : chosen)
            if (action.is(Task.STOP)
                    && action.primitive().filter(Primitive::isVm).isPresent()
                    && LenientParser.integer(action.meta().getOrDefault("timeout", "")).orElse(0)
                            > millis) action.setMeta("timeout", Long.toString(millis));
    }
}
