package io.systole.control.diagnosis;

import io.systole.cib.Problem;
import io.systole.cib.document.Element;
import io.systole.cib.validation.CibValidator;
import io.systole.cib.xml.CibReader;
import io.systole.control.report.SchedulerNotice;
import java.util.Optional;
import java.util.function.Consumer;

/// Reports the validation problems of the CIB, and the scheduler daemon's notices, as findings of `systole doctor`.
final class CibDiagnostic {
    private CibDiagnostic() {}

    static void examine(DiagnosisContext cluster, Consumer<Finding> found) {
        for (SchedulerNotice notice : SchedulerNotice.in(cluster.document()))
            found.accept(
                    new Finding(
                            notice.kind() == SchedulerNotice.Kind.UNDECIDED
                                    ? Finding.Severity.DANGER
                                    : Finding.Severity.WARNING,
                            notice.what(),
                            notice.advice()));
        for (Problem problem : CibValidator.validate(cluster.document(), "the configuration"))
            found.accept(
                    new Finding(
                            problem.isError() ? Finding.Severity.WARNING : Finding.Severity.ADVICE,
                            lead(problem, cluster.document()) + ": " + problem.what() + ".",
                            (problem.consequence() + " " + problem.advice()).strip()));
    }

    /// Returns the words with which the finding for this problem begins.
    private static String lead(Problem problem, Element document) {
        if (CibReader.refusals(document, problem.file()).contains(problem))
            return "Systole's answers may be wrong";
        return CibReader.newerVersionWarning(document, problem.file()).equals(Optional.of(problem))
                ? "Pacemaker is newer than Systole"
                : "The configuration has an error";
    }
}
