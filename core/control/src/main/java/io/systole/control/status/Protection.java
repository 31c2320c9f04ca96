package io.systole.control.status;

import io.systole.model.NodeName;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// The verdict at the top of `systole status`: whether all VMs and services run, and would be recovered after the loss of any
/// host.
///
/// @param reason  without a full stop
/// @param remedy  what helps, as a sentence
/// @param command the command that applies the remedy, if a single one does
/// @param mayLose hosts whose loss was simulated: the quorum holds, they can be fenced, and everything is recovered
/// @param unknown what could not be found out, as clauses
public record Protection(
        Level level,
        Urgency urgency,
        String reason,
        Optional<String> remedy,
        Optional<String> command,
        List<NodeName> mayLose,
        List<String> unknown) {

    /// How soon an operator should act.
    public enum Urgency {
        /// Each resource that is down was stopped on request, or waits for one that was.
        REQUESTED,
        USUAL,
        /// A VM runs twice, or VMs stay down or frozen until an operator acts.
        EMERGENCY
    }

    /// The levels, from the best to the worst.
    public enum Level {
        PROTECTED,
        IN_MAINTENANCE,
        AT_RISK,
        UNPROTECTED;

        /// Returns the level as text: `In maintenance`.
        private String word() {
            String name = name().toLowerCase(Locale.ROOT).replace('_', ' ');
            return name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1);
        }
    }

    static Protection of(Level level, String reason, String remedy) {
        return new Protection(
                level,
                Urgency.USUAL,
                reason,
                Optional.of(remedy),
                /* command= */ Optional.empty(),
                /* mayLose= */ List.of(),
                /* unknown= */ List.of());
    }

    static Protection atRisk(String reason, String lead, NextStep next) {
        return of(Level.AT_RISK, reason, lead, next);
    }

    static Protection atRisk(String reason, String remedy) {
        return of(Level.AT_RISK, reason, remedy);
    }

    /// Returns a verdict whose remedy ends with the step's command.
    ///
    /// @param lead the words before the command
    static Protection of(Level level, String reason, String lead, NextStep next) {
        return of(level, reason, next.after(lead)).by(next);
    }

    /// Returns a copy with this step's command.
    Protection by(NextStep next) {
        return new Protection(level, urgency, reason, remedy, next.command(), mayLose, unknown);
    }

    Protection with(Urgency other) {
        return new Protection(level, other, reason, remedy, command, mayLose, unknown);
    }

    Protection withMayLose(List<NodeName> hosts) {
        return new Protection(level, urgency, reason, remedy, command, hosts, unknown);
    }

    /// Returns the verdict as text: `At risk: xen2 is lost. Repair it …`.
    public String sentence() {
        return level.word()
                + ": "
                + reason
                + "."
                + (unknown.isEmpty() ? "" : " Not known: " + String.join("; ", unknown) + ".")
                + remedy.map(it -> " " + it).orElse("");
    }
}
