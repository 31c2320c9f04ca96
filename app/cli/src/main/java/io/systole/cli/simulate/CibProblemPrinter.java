package io.systole.cli.simulate;

import io.systole.cib.Problem;
import io.systole.cib.validation.CibValidator;
import io.systole.cli.files.CibFiles;
import java.util.List;
import java.util.function.Consumer;

/// Validates the CIB that `systole simulate` reads, and prints its errors and warnings.
final class CibProblemPrinter {
    private static final int MOST_WARNINGS = 10;

    private CibProblemPrinter() {}

    /// Returns the CIB's problems, or skips the validation if they would not be shown.
    static List<Problem> find(CibFiles.Document document, SimulateOptions options) {
        return isSilent(options) && !options.isData()
                ? List.of()
                : CibValidator.validate(document.cib(), document.title());
    }

    static void report(
            CibFiles.Document document,
            List<Problem> problems,
            SimulateOptions options,
            Consumer<String> warn) {
        if (document.cib().status().nodes().isEmpty())
            warn.accept(
                    "%s has no status, so all nodes count as lost. Use the CIB of a running cluster: cibadmin -Q"
                            .formatted(document.title()));
        if (isSilent(options)) return;
        int most = options.output.isVerbose() ? problems.size() : MOST_WARNINGS;
        var warnings = problems.stream().filter(problem -> !problem.isError()).toList();
        var shown =
                problems.stream()
                        .filter(problem -> problem.isError() || warnings.indexOf(problem) < most)
                        .toList();
        if (!shown.isEmpty()) warn.accept(CibFiles.render(shown));
        if (shown.size() < problems.size())
            warn.accept("… and %d more warnings (-V)".formatted(problems.size() - shown.size()));
    }

    /// Returns whether problems are left out, so that the output equals that of `crm_simulate`. `-V` shows them anyway.
    private static boolean isSilent(SimulateOptions options) {
        return options.isCrmSimulateFormat() && !options.output.isVerbose();
    }
}
