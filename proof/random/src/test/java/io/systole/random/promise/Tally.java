package io.systole.random.promise;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/// Counts how often each [Promise] was judged, and how often it was broken but excused.
public final class Tally {
    private final Map<Promise, Integer> judged = new EnumMap<>(Promise.class);
    private final Map<Promise, Map<Exemption, Integer>> excused = new EnumMap<>(Promise.class);

    /// One judgement. The first exemption that applies settles it, and none is tested if the promise was kept.
    public final class Case {
        private final Promise promise;
        private boolean isBroken;

        private Case(Promise promise, boolean isBroken) {
            this.promise = promise;
            this.isBroken = isBroken;
        }

        public Case unless(Exemption exemption, BooleanSupplier applies) {
            if (isBroken && applies.getAsBoolean()) {
                isBroken = false;
                excuse(promise, exemption, 1);
            }
            return this;
        }

        public Case unless(Optional<Exemption> exemption) {
            return exemption.map(it -> unless(it, () -> true)).orElse(this);
        }

        public void orElse(Runnable finding) {
            if (isBroken) finding.run();
        }
    }

    public Case judge(Promise promise, boolean isKept) {
        count(promise);
        return new Case(promise, !isKept);
    }

    /// Counts a case whose outcome is not known yet.
    public void count(Promise promise) {
        judged.merge(promise, 1, Integer::sum);
    }

    /// For a case that has been counted, and turns out to break the promise.
    public Case broken(Promise promise) {
        return new Case(promise, /* isBroken= */ true);
    }

    private void excuse(Promise promise, Exemption exemption, int times) {
        excused.computeIfAbsent(promise, _ -> new EnumMap<>(Exemption.class))
                .merge(exemption, times, Integer::sum);
    }

    public synchronized void add(Tally other) {
        other.judged.forEach((promise, times) -> judged.merge(promise, times, Integer::sum));
        other.excused.forEach(
                (promise, all) -> all.forEach((it, times) -> excuse(promise, it, times)));
    }

    private int excused(Promise promise) {
        return excused.getOrDefault(promise, Map.of()).values().stream()
                .mapToInt(Integer::intValue)
                .sum();
    }

    /// Returns the promises that were excused in more than a tenth of their cases, among those with enough cases to tell.
    public List<Promise> oftenExcused(int leastCases) {
        return judged.keySet().stream()
                .filter(it -> judged.get(it) >= leastCases && excused(it) * 10 > judged.get(it))
                .toList();
    }

    @Override
    public synchronized String toString() {
        return judged.keySet().stream()
                .map(it ->
                        "%-25s judged %8d, excused %5d (%4.1f %%) %s"
                                .formatted(
                                        it.name(),
                                        judged.get(it),
                                        excused(it),
                                        100.0 * excused(it) / judged.get(it),
                                        excused.containsKey(it) ? excused.get(it) : ""))
                .collect(Collectors.joining(System.lineSeparator()));
    }
}
