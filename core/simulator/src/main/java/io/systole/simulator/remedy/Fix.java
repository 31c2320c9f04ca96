package io.systole.simulator.remedy;

import io.systole.model.Commands;
import io.systole.scheduler.Schedule;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// A remedy that a simulation has confirmed, so that it may be advised to an operator. Only [RemedyFilter] can create one.
public sealed interface Fix permits RemedyFilter.Passed {
    /// Returns the goal that the fix reaches.
    Goal goal();

    /// Returns the remedies: a single one, or the same change for several resources.
    List<Remedy> remedies();

    /// Returns the effects that the simulation has shown.
    Consequences consequences();

    /// Returns the greatest harm among the remedies.
    default Remedy.Harm harm() {
        return remedies().stream().map(Remedy::harm).max(Comparator.naturalOrder()).orElseThrow();
    }

    /// Returns what to do, in the imperative.
    default String action() {
        return Remedy.action(remedies());
    }

    /// Returns the condition under which the fix is advisable; empty if it always is.
    default String condition() {
        var all = remedies().stream().map(Remedy::condition).distinct().toList();
        return all.getFirst() + (all.size() > 1 ? ", and likewise for the others" : "");
    }

    /// Returns the action, its condition, and its side effects. Every output shows at least this much of a fix.
    default String text() {
        return text(consequences());
    }

    private String text(Consequences named) {
        return action()
                + (condition().isEmpty() ? "" : ", " + condition())
                + named.sideEffects().map("; "::concat).orElse("");
    }

    /// Returns [#text] with the result of the simulation.
    default String summary() {
        boolean isAssumed = remedies().stream().anyMatch(Remedy::assumesRepair);
        return "%s (simulated%s: %s)"
                .formatted(
                        text(consequences().without(consequences().besides()::contains)),
                        isAssumed ? ", assuming the repair works" : "",
                        consequences().effect());
    }

    /// Returns the commands in the order in which they are to be run.
    default List<Commands> steps() {
        return remedies().stream().map(Remedy::commands).distinct().toList();
    }

    /// Returns alternative shell lines, each of which applies as much of the fix as commands can.
    default List<String> commands() {
        return Commands.alternatives(steps());
    }

    /// Returns one shell line that needs neither pcs nor crmsh; empty if the fix must be applied by hand.
    default String command() {
        return Commands.portable(steps());
    }

    /// Describes the fix in one line, with one command that works on every cluster.
    default String brief() {
        return text() + (command().isEmpty() ? "" : ": `" + command() + "`");
    }

    /// Describes the fix in one line, with the simulation and the commands of every tool.
    default String line() {
        return summary()
                + (commands().isEmpty() ? "" : ": `" + String.join("`, or `", commands()) + "`");
    }

    /// Returns [#line] as a complete sentence.
    default String advice() {
        String line = line();
        return Character.toUpperCase(line.charAt(0)) + line.substring(1) + ".";
    }

    /// Returns the scheduler's input with the fix applied, before the cluster reacts to it.
    default Schedule.Input appliedTo(Schedule.Input input) {
        return RemedySimulator.changed(input, remedies().stream().map(Remedy::change).toList());
    }

    /// Returns [#line] as a list of at most one entry, for JSON output.
    static List<String> lines(Optional<Fix> fix) {
        return fix.map(Fix::line).stream().toList();
    }
}
