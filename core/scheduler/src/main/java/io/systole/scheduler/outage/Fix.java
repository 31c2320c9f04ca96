package io.systole.scheduler.outage;

import static java.util.stream.Collectors.joining;

import io.systole.model.Commands;
import java.util.List;

/// A simulated remedy, as reports show it.
///
/// @param action what to do and when that is a good idea, in the imperative
/// @param result what the simulation has shown
/// @param steps  in the order in which they are to be run
public record Fix(String action, String result, List<Commands> steps) {
    public Fix {
        steps = List.copyOf(steps);
    }

    /// All but the commands.
    public String summary() {
        return action + " (" + result + ")";
    }

    /// In one line, with the commands of every tool.
    public String sentence() {
        List<String> lines = Commands.alternatives(steps);
        return summary()
                + (lines.isEmpty() ? "" : lines.stream().collect(joining("`, or `", ": `", "`")));
    }

    /// In one line, with one command that works on every cluster.
    public String brief() {
        String line = Commands.portable(steps);
        return action + (line.isEmpty() ? "" : ": `" + line + "`");
    }

    public static List<String> sentences(List<Fix> fixes) {
        return fixes.stream().map(Fix::sentence).toList();
    }
}
