package io.systole.random;

import io.systole.control.cluster.view.Snapshot;
import io.systole.scheduler.Schedule;
import io.systole.simulator.Simulation;
import io.systole.simulator.forecast.Forecast;
import java.util.ArrayList;
import java.util.List;

/// Carries out plans until one has nothing to do. It is independent of the product's forecast.
public final class Transitions {
    private static final int MOST = 8;

    private Transitions() {}

    public static List<Schedule> from(Schedule first) {
        var plans = new ArrayList<>(List.of(first));
        while (plans.getLast().graph().hasWork() && plans.size() <= MOST)
            plans.add(first.input().with(Simulation.after(plans.getLast())).schedule());
        return plans;
    }

    /// Returns the product's forecast that begins with the plan.
    static Forecast forecast(Schedule first) {
        Schedule.Input input = first.input();
        return Snapshot.ofSaved(input.cib(), input.now(), input.policy()).forecast(first);
    }
}
