package io.systole.control.assessment.risk;

import io.systole.control.assessment.status.NextStep;
import io.systole.model.Commands;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// A [Risk] as `doctor` and `audit` report it.
///
/// @param subjects the resources or hosts for which it can be accepted one by one
/// @param what     what is found, as a sentence
/// @param reason   why it matters, as a sentence
/// @param next     what fixes it, or reports more
/// @param accepted the reason for which an administrator has accepted it
public record Finding(
        RiskKind kind,
        List<String> subjects,
        String what,
        String reason,
        NextStep next,
        Optional<String> accepted) {

    /// The severities, the worst first.
    public enum Severity {
        /// Something is down, or a failure could leave VMs down or damage them. The cluster is not protected.
        DANGER,
        /// VMs may be interrupted needlessly.
        WARNING,
        ADVICE
    }

    /// The JSON form.
    ///
    /// @param accept the command that accepts the risk, without its reason
    public record Data(
            Severity severity,
            String what,
            String why,
            Optional<String> command,
            List<Commands> steps,
            String risk,
            Optional<String> accepted,
            Optional<String> accept) {}

    /// An accepted risk counts only as advice.
    public Severity severity() {
        return accepted.isPresent() ? Severity.ADVICE : kind.grade.severity;
    }

    /// Returns the reason, what the suggested command interrupts, and what was not simulated.
    public String why() {
        return reason
                + next.caution().map(" As the cluster is now, %s."::formatted).orElse("")
                + next.untried().map(" Because the cluster is large, %s."::formatted).orElse("");
    }

    /// Returns the command that accepts the risk, if it may be a deliberate choice.
    public Optional<String> accept() {
        String names =
                subjects.size() > 3
                        ? ""
                        : subjects.stream()
                                .map(it -> " " + Commands.quoted(it))
                                .collect(Collectors.joining());
        return Optional.of("systole accept " + kind.id() + names)
                .filter(_ -> kind.isAcceptable() && accepted.isEmpty());
    }

    public Data data() {
        return new Data(
                severity(),
                what,
                why(),
                next.command(),
                next.steps(),
                kind.id(),
                accepted,
                accept());
    }
}
