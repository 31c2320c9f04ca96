package io.systole.simulator.remedy;

import io.systole.model.NameList;
import io.systole.scheduler.result.explain.Outcome;
import io.systole.scheduler.result.explain.ResourceChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The effects of a [Fix] on the resources, as found by simulating it.
///
/// A fix must not make it harder to empty a host later, so most fixes are also tested with a drain of each host
/// ([DrainSimulator]). In a large cluster only some hosts are tried, and the description says how many were left out.
///
/// @param result       the outcomes of the resources that were asked about
/// @param besides      the other changes that happen only with the fix
/// @param interrupted  the resources that are stopped or demoted because of the fix itself
/// @param atOnce       what else the fix itself starts, moves, promotes or keeps stopped, beyond its purpose
/// @param later         the resources that are stopped or demoted only when the simulated event that was asked about,
///                     such as a drain, occurs
/// @param untriedHosts the number of hosts whose drain was not simulated, because the cluster is too large
public record Consequences(
        List<Outcome> result,
        List<Outcome> besides,
        List<Outcome> interrupted,
        List<Outcome> atOnce,
        List<Outcome> later,
        int untriedHosts) {
    private static final int MOST_CLAUSES = 4;
    private static final int MOST_NAMES = 12;

    /// Returns a clause such as `this interrupts db and web`.
    public Optional<String> interruptions() {
        var stopped = interrupted.stream().filter(Consequences::staysDown).toList();
        var restarted = interrupted.stream().filter(it -> !staysDown(it)).toList();
        var parts = new ArrayList<String>();
        if (!stopped.isEmpty()) parts.add("this stops " + names(stopped));
        if (!restarted.isEmpty()) parts.add("this interrupts " + names(restarted));
        if (!later.isEmpty()) parts.add(names(later) + " would then be interrupted");
        return Optional.of(String.join("; ", parts)).filter(it -> !it.isEmpty());
    }

    /// Returns all that the operator has not asked for: `this interrupts db; this also migrates web`.
    public Optional<String> sideEffects() {
        var byVerb =
                atOnce.stream()
                        .collect(
                                Collectors.groupingBy(
                                        Consequences::verb, TreeMap::new, Collectors.toList()));
        var parts = new ArrayList<String>();
        interruptions().ifPresent(parts::add);
        if (!byVerb.isEmpty())
            parts.add(
                    byVerb.entrySet().stream()
                            .map(it -> it.getKey() + " " + names(it.getValue()))
                            .collect(Collectors.joining(", and ", "this also ", "")));
        return Optional.of(String.join("; ", parts)).filter(it -> !it.isEmpty());
    }

    /// Returns a copy without the side effects that the reader is told otherwise.
    public Consequences without(Predicate<Outcome> isKnown) {
        return new Consequences(
                result,
                besides,
                interrupted.stream().filter(isKnown.negate()).toList(),
                atOnce.stream().filter(isKnown.negate()).toList(),
                later,
                untriedHosts);
    }

    private static String verb(Outcome it) {
        if (it.after().isEmpty()) return "prevents the start of";
        if (it.before().isEmpty() || it.disturbed()) return "starts";
        if (it.is(ResourceChange.Verb.PROMOTE)) return "promotes";
        return it.before().equals(it.after()) ? "reloads" : "migrates";
    }

    /// Whether the resource stays stopped. A clone instance doesn't count, because other instances keep running.
    private static boolean staysDown(Outcome it) {
        return it.after().isEmpty() && it.resource().equals(it.name());
    }

    private static String names(List<Outcome> outcomes) {
        return NameList.and(outcomes.stream().map(Outcome::name).distinct().toList(), MOST_NAMES);
    }

    /// Describes the effects: `erp starts on n2; also wiki migrates live from n2 to n1`.
    public String effect() {
        var changed = result.stream().filter(it -> it.change().isPresent()).toList();
        var parts = new ArrayList<String>();
        parts.add(result.isEmpty() ? "it is gone" : clauses(changed.isEmpty() ? result : changed));
        if (!besides.isEmpty()) parts.add("also " + clauses(besides));
        untried().ifPresent(parts::add);
        return String.join("; ", parts);
    }

    /// Returns a clause that says which drains were not simulated.
    public Optional<String> untried() {
        return switch (untriedHosts) {
            case 0 -> Optional.empty();
            case 1 -> Optional.of("the later drain of one other host was not simulated");
            default ->
                    Optional.of(
                            "later drains of %d other hosts were not simulated"
                                    .formatted(untriedHosts));
        };
    }

    static String clauses(List<Outcome> outcomes) {
        var all = outcomes.stream().map(Outcome::clause).distinct().toList();
        return all.size() <= MOST_CLAUSES
                ? String.join(", ", all)
                : "%s, and %d more"
                        .formatted(
                                String.join(", ", all.subList(0, MOST_CLAUSES - 1)),
                                all.size() - MOST_CLAUSES + 1);
    }
}
