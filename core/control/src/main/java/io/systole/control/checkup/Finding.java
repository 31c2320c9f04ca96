package io.systole.control.checkup;

import io.systole.model.Commands;
import java.util.List;
import java.util.Optional;

/// Something that should be fixed.
///
/// @param what    what is found, as a sentence
/// @param why     why it matters, as a sentence
/// @param command what fixes it, or reports more, if that is one line
/// @param steps   the same for each tool
public record Finding(
        Severity severity,
        String what,
        String why,
        Optional<String> command,
        List<Commands> steps) {
    /// With a command that is the same for each tool.
    public Finding(Severity severity, String what, String why, Optional<String> command) {
        this(severity, what, why, command, command.map(Commands::of).stream().toList());
    }

    static Finding of(Severity severity, String what, String why, List<Commands> steps) {
        return new Finding(
                severity,
                what,
                why,
                Optional.of(Commands.portable(steps)).filter(it -> !it.isEmpty()),
                steps);
    }

    /// The worst first.
    public enum Severity {
        /// VMs stay down, or are damaged, if a host fails now.
        DANGER,
        /// VMs are interrupted needlessly one day.
        WARNING,
        ADVICE
    }

    static Finding danger(String what, String why, Commands command) {
        return of(Severity.DANGER, what, why, List.of(command));
    }

    static Finding danger(String what, String why, String command) {
        return new Finding(Severity.DANGER, what, why, Optional.of(command));
    }

    static Finding warning(String what, String why, Commands command) {
        return of(Severity.WARNING, what, why, List.of(command));
    }

    static Finding warning(String what, String why, String command) {
        return new Finding(Severity.WARNING, what, why, Optional.of(command));
    }

    static Finding advice(String what, String why, Commands command) {
        return of(Severity.ADVICE, what, why, List.of(command));
    }

    static Finding advice(String what, String why, String command) {
        return new Finding(Severity.ADVICE, what, why, Optional.of(command));
    }
}
