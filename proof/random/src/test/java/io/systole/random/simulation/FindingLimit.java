package io.systole.random.simulation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// The findings with which a run of the random simulation still passes: minor ones, at a low rate.
///
/// A finding is *minor* if something is late, stays down, is overfilled or is described wrongly. All others are *grave*, such as a double
/// start, a lost write, a needless stop and a needless fencing. So is the finding of a new judge, until it is listed here.
///
/// @param perMillion how many minor findings a million transitions may have. At 25, a run of fewer than 40,000 may have none
record FindingLimit(int perMillion) {
    private static final String MINOR_BREACH =
            "(NEVER_WORSE \\S+: left down|CAPACITY \\S+: comes to \\S+, which may then have to hold \\S+ \\d+ of \\d+)";

    private static final Pattern MINOR =
            Pattern.compile(
                    String.join(
                            "|",
                            "the plan: \\[%1$s(, %1$s)*]".formatted(MINOR_BREACH),
                            "\\S+ stays down( for a measured limit)?",
                            "\\S+ may be lost, but .+ stays down",
                            "\\S+ does not return after the shutdown",
                            "\\S+ was down for \\d+ s longer than in an idle cluster",
                            "the crash of \\S+ waits for its monitor",
                            "\\S+ could leave its drained host, but stays",
                            "\\S+ has booted anew, but its dependant \\S+ has not",
                            "\\S+ (overfills|exceeds the capacity of) \\S+",
                            "\\S+ migrates to \\S+, whose processor lacks its features",
                            "\\S+ runs on \\S+ without its monitor",
                            "the cluster does not come to rest",
                            "the timeline shows .+",
                            "the verdicts differ: .+"));

    /// Returns the limit in `.ci/minor-findings-per-million`. `.ci/run` checks that it has never risen.
    static FindingLimit committed() throws IOException {
        Path file = Path.of(System.getProperty("systole.home"), ".ci/minor-findings-per-million");
        return new FindingLimit(Integer.parseInt(Files.readString(file).strip()));
    }

    static boolean isMinor(String finding) {
        return MINOR.matcher(finding).matches();
    }

    /// Returns why a run with these findings fails; nothing if it passes.
    List<String> objections(List<String> findings, int transitions) {
        var objections = new ArrayList<>(findings.stream().filter(it -> !isMinor(it)).toList());
        int minor = findings.size() - objections.size();
        long most = (long) perMillion * transitions / 1_000_000;
        if (minor > most)
            objections.add(
                    "%d minor findings in %d transitions, and at most %d are allowed"
                            .formatted(minor, transitions, most));
        return objections;
    }
}
