package io.systole.cli.review;

import io.systole.control.past.review.ContinuityOutcome;
import io.systole.control.past.review.InterruptionAssessment;
import io.systole.control.past.review.InterruptionOrigin;
import io.systole.control.past.review.PastInterruption;
import io.systole.control.past.review.Review;
import io.systole.model.NodeName;
import io.systole.scheduler.result.explain.Cause;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// The JSON and YAML output of `systole review`.
///
/// @param decisions the number of saved inputs
/// @param copies    the number of files that duplicate another input
/// @param flaws     the problems with the input files
/// @param comparison the result of `--compare`
public record ReviewJson(
        String format,
        Instant from,
        Instant until,
        int decisions,
        int copies,
        List<Row> interruptions,
        List<InputProblem> flaws,
        Optional<ReviewReport.Comparison> comparison) {

    /// @param number the number that `--show` takes
    public record Row(
            int number,
            String resource,
            NodeName host,
            InterruptionAssessment.Kind kind,
            boolean onlyPlanned,
            Instant began,
            Optional<PastInterruption.End> end,
            Optional<Long> seconds,
            PastInterruption.Accuracy accuracy,
            String what,
            InterruptionOrigin origin,
            List<String> because,
            ContinuityOutcome continuity,
            String input) {}

    static ReviewJson of(ReviewReport report) {
        Review review = report.review();
        return new ReviewJson(
                "systole.review/1",
                review.from(),
                review.until(),
                review.decisions(),
                report.copies(),
                IntStream.rangeClosed(1, review.interruptions().size())
                        .mapToObj(number -> row(review, number))
                        .toList(),
                report.flaws(),
                report.comparison());
    }

    static Row row(Review review, int number) {
        PastInterruption it = review.interruptions().get(number - 1);
        InterruptionAssessment assessment = it.diagnosis();
        return new Row(
                number,
                it.resource(),
                it.host(),
                assessment.kind(),
                it.onlyPlanned(),
                it.began(),
                it.end(),
                it.length().map(ReviewSentences::seconds),
                it.accuracy(),
                ReviewSentences.what(it),
                assessment.origin(),
                assessment.because().stream().map(Cause.Line::sentence).toList(),
                assessment.continuity(),
                assessment.input());
    }
}
