package io.systole.random.forecast;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Counts how the forecasts of many stories have fared. Thread-safe.
final class Comparisons {
    private final Map<String, Integer> counts = new TreeMap<>();
    private final List<String> faults = new ArrayList<>();
    private int fates;
    private int disagreements;

    synchronized void count(String what) {
        counts.merge(what, 1, Integer::sum);
    }

    synchronized int countOf(String what) {
        return counts.getOrDefault(what, 0);
    }

    synchronized void fate(boolean agrees) {
        fates++;
        if (!agrees) disagreements++;
    }

    /// A VM was called safe and has stopped, or a fix has done what it did not say.
    synchronized void fault(String what) {
        faults.add(what);
    }

    synchronized List<String> faults() {
        return List.copyOf(faults);
    }

    synchronized double agreement() {
        return 1 - (double) disagreements / fates;
    }

    @Override
    public synchronized String toString() {
        return "%d of %d fates differ, %d faults; %s"
                .formatted(disagreements, fates, faults.size(), counts);
    }
}
