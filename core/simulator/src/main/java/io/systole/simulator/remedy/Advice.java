package io.systole.simulator.remedy;

import static java.util.stream.Collectors.joining;

import io.systole.scheduler.explain.Cause;
import io.systole.scheduler.explain.Reason;
import io.systole.scheduler.outage.Fix;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The result of trying remedies.
///
/// @param ways those that reach the goal, the mildest first
/// @param traps obvious remedies that keep a host from being emptied
/// @param nearest if there is no way: the trial that came closest
/// @param byReason for each reason that a way removes, the first such way
public record Advice(
        Goal goal,
        List<Way> ways,
        List<Way> traps,
        Optional<Shortfall> nearest,
        Map<Reason, Way> byReason) {
    /// Where there is nothing to wish for.
    public static final Advice NONE =
            new Advice(new Goal.All(List.of()), List.of(), List.of(), Optional.empty(), Map.of());

    private static final int MOST_REMAINING = 4;

    /// @param remaining what still stands in the way after it
    public record Shortfall(Way way, List<Cause> remaining) {}

    /// One of the ways, with a warning if an obvious part of it does harm on its own.
    Fix fix(Way way) {
        Fix plain = way.fix();
        return new Fix(
                plain.action(),
                plain.result()
                        + traps.stream()
                                .filter(trap -> way.remedies().containsAll(trap.remedies()))
                                .map(trap -> ". " + warning(trap))
                                .collect(joining()),
                plain.steps());
    }

    /// What does not help.
    public List<String> warnings() {
        var warnings = new ArrayList<String>();
        for (Way trap : traps) warnings.add(warning(trap));
        nearest.ifPresent(it ->
                warnings.add(
                        "No fix was found. If you %s, this remains: %s"
                                .formatted(
                                        it.way().action(),
                                        Cause.sentences(it.remaining()).stream()
                                                .limit(MOST_REMAINING)
                                                .collect(joining("; ")))));
        return warnings;
    }

    /// The ways, then the warnings, a line each.
    public List<String> sentences() {
        return Stream.concat(
                        ways.stream().map(Advice::sentence),
                        warnings().stream().map(it -> it + "."))
                .toList();
    }

    static String warning(Way trap) {
        return "It is not enough to %s: %s".formatted(trap.action(), trap.effect());
    }

    /// A way as a sentence of its own.
    public static String sentence(Way way) {
        String text = way.fix().sentence();
        return Character.toUpperCase(text.charAt(0)) + text.substring(1) + ".";
    }
}
