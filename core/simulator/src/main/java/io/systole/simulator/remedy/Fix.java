package io.systole.simulator.remedy;

import io.systole.model.Commands;
import io.systole.scheduler.Schedule;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// One step that has been simulated and may be advised. Only [RemedyFilter] can make one.
public sealed interface Fix permits RemedyFilter.Passed {
    Goal goal();

    /// One remedy, or the same for several resources.
    List<Remedy> remedies();

    Consequences consequences();

    default Remedy.Harm harm() {
        return remedies().stream().map(Remedy::harm).max(Comparator.naturalOrder()).orElseThrow();
    }

    /// What to do, in the imperative.
    default String action() {
        return Remedy.action(remedies());
    }

    /// When it is a good idea; empty if always.
    default String condition() {
        var all = remedies().stream().map(Remedy::condition).distinct().toList();
        return all.getFirst() + (all.size() > 1 ? ", and likewise for the others" : "");
    }

    /// The action, its condition, and what it interrupts. No report shows less of a fix.
    default String text() {
        return action()
                + (condition().isEmpty() ? "" : ", " + condition())
                + consequences().interruptions().map("; "::concat).orElse("");
    }

    /// The same with the result of the simulation.
    default String summary() {
        boolean isAssumed = remedies().stream().anyMatch(Remedy::assumesRepair);
        return "%s (simulated%s: %s)"
                .formatted(
                        text(),
                        isAssumed ? ", assuming the repair works" : "",
                        consequences().effect());
    }

    /// In the order in which they are to be run.
    default List<Commands> steps() {
        return remedies().stream().map(Remedy::commands).distinct().toList();
    }

    /// Alternative lines for the shell, each of which does all that a command can do of it.
    default List<String> commands() {
        return Commands.alternatives(steps());
    }

    /// One such line that needs neither pcs nor crmsh; empty if all is to be done by hand.
    default String command() {
        return Commands.portable(steps());
    }

    /// In one line, with one command that works on every cluster.
    default String brief() {
        return text() + (command().isEmpty() ? "" : ": `" + command() + "`");
    }

    /// In one line, with the simulation and the commands of every tool.
    default String line() {
        return summary()
                + (commands().isEmpty() ? "" : ": `" + String.join("`, or `", commands()) + "`");
    }

    /// The same as a sentence of its own.
    default String advice() {
        String line = line();
        return Character.toUpperCase(line.charAt(0)) + line.substring(1) + ".";
    }

    /// The cluster when it has been applied, before anything is done about it.
    default Schedule.Input appliedTo(Schedule.Input input) {
        return RemedySimulator.changed(input, remedies().stream().map(Remedy::change).toList());
    }

    /// For the lists in JSON.
    static List<String> lines(Optional<Fix> fix) {
        return fix.map(Fix::line).stream().toList();
    }
}
