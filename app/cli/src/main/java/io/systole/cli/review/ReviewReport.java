package io.systole.cli.review;

import io.systole.control.past.review.Review;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// The result of `systole review`: the interruptions, the problems with the files, and the comparison with Pacemaker.
///
/// @param copies the number of files that duplicate another input
/// @param flaws the problems with the input files
/// @param comparison present only with `--compare`
public record ReviewReport(
        Review review, int copies, List<InputProblem> flaws, Optional<Comparison> comparison) {
    /// The result of `--compare`.
    ///
    /// @param same       the number of inputs for which Systole and Pacemaker decide the same
    /// @param unanswered the inputs for which `crm_simulate` has no plan
    public record Comparison(int same, List<Different> different, List<String> unanswered) {
        private Comparison anonymous() {
            return new Comparison(
                    same,
                    Collections.nCopies(different.size(), new Different("", List.of())),
                    Collections.nCopies(unanswered.size(), ""));
        }
    }

    /// @param differences what Systole would do instead, a sentence for each resource or host
    public record Different(String input, List<String> differences) {}

    /// Returns the report for `--anonymous`, without the names of resources, hosts and files. The counts of the comparison
    /// are kept.
    ReviewReport anonymous() {
        return new ReviewReport(
                review.anonymous(),
                copies,
                flaws.stream().map(InputProblem::anonymous).distinct().toList(),
                comparison.map(Comparison::anonymous));
    }
}
