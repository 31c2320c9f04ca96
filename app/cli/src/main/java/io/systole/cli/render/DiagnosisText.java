package io.systole.cli.render;

import io.systole.control.diagnosis.Finding;
import io.systole.control.status.ClusterStatus;
import io.systole.control.status.Protection;
import io.systole.control.text.Display;
import io.systole.control.text.WrappedText;
import java.util.List;

/// Formats the findings of `systole doctor` as text, worst first, each with its fix.
public final class DiagnosisText {
    private DiagnosisText() {}

    public static String render(ClusterStatus status, List<Finding> findings, Display display) {
        var text =
                new WrappedText(display)
                        .paragraph(verdict(status.protection(), findings))
                        .paragraph(count(findings));
        int number = 0;
        for (Finding finding : findings) add(text, ++number, finding, display);
        return text.toString();
    }

    /// `status` only simulates the clean loss of each host, so a danger that it does not examine overrules it.
    private static String verdict(Protection protection, List<Finding> findings) {
        return protection.level() == Protection.Level.PROTECTED
                        && findings.stream()
                                .anyMatch(it -> it.severity() == Finding.Severity.DANGER)
                ? "At risk: all VMs run, but the configuration has a danger."
                : protection.sentence();
    }

    static void add(WrappedText text, int number, Finding finding, Display display) {
        String label = number + ". ";
        String indent = " ".repeat(label.length());
        text.verbatim("\n")
                .labelled(label, word(finding) + finding.what())
                .labelled(indent, finding.why());
        String next = "Next: ";
        for (String command : display.commands(finding.next().steps())) {
            text.verbatim(indent + next + command + "\n");
            next = " ".repeat(next.length());
        }
    }

    private static String count(List<Finding> findings) {
        if (findings.isEmpty()) return "No problems found.";
        long problems =
                findings.stream().filter(it -> it.severity() != Finding.Severity.ADVICE).count();
        long hints = findings.size() - problems;
        return (problems == 0
                        ? "No problems"
                        : problems == 1 ? "1 problem" : problems + " problems")
                + " found"
                + (hints == 0
                        ? "."
                        : hints == 1
                                ? ", and 1 suggestion."
                                : ", and %d suggestions.".formatted(hints));
    }

    private static String word(Finding finding) {
        return switch (finding.severity()) {
            case DANGER -> "Danger: ";
            case WARNING -> "Warning: ";
            case ADVICE -> "";
        };
    }
}
