package io.systole.cli.render;

import io.systole.control.assessment.risk.Finding;
import io.systole.control.assessment.risk.Protection;
import io.systole.control.text.format.Display;
import io.systole.control.text.format.WrappedText;
import java.util.List;

/// Formats the findings of `systole doctor` as text, worst first, each with its fix.
public final class DiagnosisText {
    private DiagnosisText() {}

    public static String render(Protection verdict, List<Finding> findings, Display display) {
        var text =
                new WrappedText(display).paragraph(verdict.sentence()).paragraph(count(findings));
        int number = 0;
        for (Finding finding : findings) add(text, ++number, finding, display);
        return text.toString();
    }

    static void add(WrappedText text, int number, Finding finding, Display display) {
        String label = number + ". ";
        String indent = " ".repeat(label.length());
        text.verbatim("\n")
                .labelled(label, word(finding) + finding.what())
                .labelled(indent, finding.why());
        finding.accepted().ifPresent(it -> text.labelled(indent + "Accepted because: ", it));
        String next = "Next: ";
        for (String command : display.commands(finding.next().steps())) {
            text.verbatim(indent + next + command + "\n");
            next = " ".repeat(next.length());
        }
        if (finding.severity() == Finding.Severity.DANGER || display.verbose())
            finding.accept()
                    .ifPresent(it ->
                            text.verbatim(indent + "If intended: " + it + " --reason TEXT\n"));
    }

    private static String count(List<Finding> findings) {
        long problems =
                findings.stream().filter(it -> it.severity() != Finding.Severity.ADVICE).count();
        long accepted = findings.stream().filter(it -> it.accepted().isPresent()).count();
        long hints = findings.size() - problems - accepted;
        return (problems == 0 ? "No problems" : count(problems, "problem"))
                + " found"
                + (hints == 0 ? "." : ", and " + count(hints, "suggestion") + ".")
                + (accepted == 0 ? "" : " " + count(accepted, "risk") + " accepted.");
    }

    static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    private static String word(Finding finding) {
        return switch (finding.severity()) {
            case DANGER -> "Danger: ";
            case WARNING -> "Warning: ";
            case ADVICE -> finding.accepted().isPresent() ? "Accepted: " : "";
        };
    }
}
