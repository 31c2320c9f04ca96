package io.systole.random.simulation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Tries every sequence of up to so many faults in one [Setting]. Each [SearchRun] notes where it could have gone otherwise, and each
/// of these alternatives is a further run.
///
/// Most sequences lead to a state that another has reached before. A run ends there, unless it has more faults left.
final class Search {
    private final Setting setting;
    private final int depth;
    private final Findings findings;

    /// The most faults that were left in each state.
    private final Map<Fingerprint, Integer> visited = new HashMap<>();

    private int runs;
    private int undetectable;

    Search(Setting setting, int depth, Findings findings) {
        this.setting = setting;
        this.depth = depth;
        this.findings = findings;
    }

    /// @param undetectable those in which a VM was started twice although no scheduler could know
    record Count(int runs, int undetectable) {}

    /// Shorter sequences come first, so that each state is first reached with the most faults left.
    Count run() {
        List<SearchRun.Branch> branches = List.of(SearchRun.Branch.UNDISTURBED);
        while (!branches.isEmpty())
            branches = branches.stream().flatMap(it -> play(it).stream()).toList();
        return new Count(runs, undetectable);
    }

    private List<SearchRun.Branch> play(SearchRun.Branch branch) {
        int left = depth - branch.choices().size();
        var run = new SearchRun(setting, branch, state -> isNew(state, left));
        findings.collect(setting + "-" + runs++, run::run, run::script);
        if (run.wasUndetectable()) undetectable++;
        return left > 0 ? run.branches() : List.of();
    }

    private boolean isNew(Fingerprint state, int left) {
        // A fingerprint does not show whose turn it is.
        if (setting.variant() == Setting.Variant.INCOMPATIBLE) return true;
        if (visited.getOrDefault(state, -1) >= left) return false;
        visited.put(state, left);
        return true;
    }
}
