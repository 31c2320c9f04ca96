package io.systole.cli.review;

import io.systole.control.review.Alternative;
import io.systole.control.review.Diagnosis;
import io.systole.control.review.Origin;
import io.systole.control.review.PastInterruption;
import io.systole.control.review.Review;
import io.systole.model.NodeName;
import io.systole.scheduler.explain.Cause;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// A report for programs.
public record ReviewData(
        String format,
        Instant from,
        Instant until,
        int decisions,
        int copies,
        List<Row> interruptions,
        List<InputProblem> flaws,
        Optional<ReviewReport.Comparison> comparison) {

    /// @param number for `--show`
    public record Row(
            int number,
            String resource,
            NodeName host,
            Diagnosis.Kind kind,
            boolean onlyPlanned,
            Instant began,
            Optional<PastInterruption.End> end,
            Optional<Long> seconds,
            PastInterruption.Accuracy accuracy,
            String what,
            Origin origin,
            List<String> because,
            Alternative continuity,
            String input) {}

    static ReviewData of(ReviewReport report) {
        Review review = report.review();
        return new ReviewData(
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
        Diagnosis diagnosis = it.diagnosis();
        return new Row(
                number,
                it.resource(),
                it.host(),
                diagnosis.kind(),
                it.onlyPlanned(),
                it.began(),
                it.end(),
                it.length().map(ReviewWords::seconds),
                it.accuracy(),
                ReviewWords.what(it),
                diagnosis.origin(),
                diagnosis.because().stream().map(Cause.Line::sentence).toList(),
                diagnosis.continuity(),
                diagnosis.input());
    }
}
