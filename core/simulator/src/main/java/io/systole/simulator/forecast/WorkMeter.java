package io.systole.simulator.forecast;

import io.systole.scheduler.Schedule;

/// Adds up the work of forecasts, as the scheduler's rounds times the resources. A budget in this unit gives the same answer on any machine.
public final class WorkMeter {
    private long work;

    void add(Schedule plan) {
        work += (long) plan.explanation().rounds() * plan.size();
    }

    public long work() {
        return work;
    }
}
