package io.systole.simulator;

import io.systole.scheduler.Schedule;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Predicts the transitions that follow a plan if nothing fails, because one transition may make way for the next. Each further
/// plan is computed on first use.
public final class TransitionForecast implements Iterable<Schedule> {
    /// A cluster that is still busy after this many transitions may never become idle.
    public static final int MAX_TRANSITIONS = 8;

    private final List<Schedule> plans = new ArrayList<>();

    public TransitionForecast(Schedule first) {
        plans.add(first);
    }

    public Schedule first() {
        return plans.getFirst();
    }

    /// Returns the plans up to the first one that has nothing to do, or up to the limit.
    public Stream<Schedule> plans() {
        return IntStream.iterate(0, this::extendTo, index -> index + 1).mapToObj(plans::get);
    }

    @Override
    public Iterator<Schedule> iterator() {
        return plans().iterator();
    }

    /// Returns the last plan, whose input is the idle cluster. It has something to do only if the limit was reached.
    public Schedule last() {
        return plans().toList().getLast();
    }

    /// Computes the plan with this index if it is the next one and the cluster is still busy.
    ///
    /// @return whether there is a plan with this index
    private boolean extendTo(int index) {
        Schedule latest = plans.getLast();
        if (index == plans.size() && index <= MAX_TRANSITIONS && latest.graph().hasWork())
            plans.add(latest.input().with(Simulation.after(latest)).schedule());
        return index < plans.size();
    }
}
