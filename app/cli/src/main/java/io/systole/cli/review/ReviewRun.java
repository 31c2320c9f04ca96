package io.systole.cli.review;

import static java.util.stream.Collectors.joining;

import io.systole.cli.command.Failure;
import io.systole.cli.command.ProgressBar;
import io.systole.control.past.review.Review;
import io.systole.control.past.review.ReviewBuilder;
import io.systole.control.past.review.SavedInput;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Feeds the saved inputs from their files to a [ReviewBuilder] and to the optional [StockComparison]. An instance makes one
/// report.
final class ReviewRun {
    private final Set<InputProblem> problems = new LinkedHashSet<>();
    private final InputSequence sequence;
    private final Optional<StockComparison> comparison;
    private @Nullable ReviewBuilder builder;

    /// The number of inputs that were left out as duplicates.
    private int copies;

    ReviewRun(ReviewSentences sentences, Optional<StockComparison> comparison) {
        this.sequence = new InputSequence(problems::add, sentences);
        this.comparison = comparison;
    }

    /// Reads all inputs below the sources, and returns the report.
    ///
    /// @param heldBytes how many bytes of files from archives may be kept in memory
    ReviewReport over(List<Path> sources, int heldBytes, ProgressBar progress) {
        var files = new InputFiles(sources, heldBytes, problems::add, progress);
        files.forEach(this::add);
        if (builder == null) throw nothingIn(sources);
        // A CIB that is newer than the last input shows whether the last plan was carried out.
        Review review = builder.end(sequence.last().flatMap(files::after));
        sequence.hostsWithoutInputs().ifPresent(problems::add);
        return new ReviewReport(
                review, copies, List.copyOf(problems), comparison.map(StockComparison::result));
    }

    private void add(SavedInput input) {
        var position = sequence.add(input);
        if (position == InputSequence.Position.COPY) {
            copies++;
            return;
        }
        comparison.ifPresent(it -> it.add(input));
        if (builder == null) builder = new ReviewBuilder(input);
        else builder.add(input, position == InputSequence.Position.AFTER_GAP);
    }

    private Failure nothingIn(List<Path> sources) {
        return new Failure(
                Failure.NO_INPUT,
                ReviewText.lines(ReviewSentences.flaws(List.copyOf(problems)))
                        + "No saved input (pe-input-N.bz2) could be read in %s. Each host that has been the DC has them in %s, readable by root."
                                .formatted(
                                        sources.stream().map(Path::toString).collect(joining(", ")),
                                        ReviewCommand.DEFAULT_DIRECTORY));
    }
}
