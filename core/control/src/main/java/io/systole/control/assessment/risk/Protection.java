package io.systole.control.assessment.risk;

import io.systole.model.NodeName;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// The verdict of an [Assessment], which is the first line of `systole status` and `systole doctor`.
///
/// @param reason  without a full stop
/// @param remedy  what helps, as a sentence
/// @param command the command that applies the remedy, if a single one does
/// @param mayLose hosts whose loss was simulated: the quorum holds, they can be fenced, and everything is recovered
/// @param unknown what could not be found out, as clauses
/// @param risk    the kind of the risk that decides the verdict
/// @param accepted the kinds of dangers in spite of which the cluster is protected, because they are accepted
public record Protection(
        Level level,
        Urgency urgency,
        String reason,
        Optional<String> remedy,
        Optional<String> command,
        List<NodeName> mayLose,
        List<String> unknown,
        Optional<String> risk,
        List<String> accepted) {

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
