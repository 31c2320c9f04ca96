package io.systole.cli.review;

import io.systole.cli.command.Command;
import io.systole.cli.command.Failure;
import io.systole.cli.command.Options.Flag;
import io.systole.cli.command.Options.Value;
import io.systole.cli.command.Options.Values;
import io.systole.cli.command.OutputFormat;
import io.systole.cli.command.ProgressBar;
import io.systole.cli.files.CibFiles;
import io.systole.control.past.review.Review;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;

/// `systole review`: finds and explains past outages, using only the inputs that Pacemaker's scheduler has saved.
public final class ReviewCommand extends Command {
    static final String DEFAULT_DIRECTORY = "/var/lib/pacemaker/pengine";

    final Values<String> sources =
            options.positionalList(
                    "0..*",
                    "FILE",
                    "Directories, saved inputs, or archives of crm_report or sosreport, from all hosts (default: "
                            + DEFAULT_DIRECTORY
                            + ").");
    final Value<Integer> show =
            options.named("--show")
                    .value(
                            Integer.class,
                            "N",
                            "Show the details of the interruption with this number.");
    final Flag compare =
            options.named("--compare")
                    .flag(
                            "Also show where Systole decides differently from the installed crm_simulate. Much slower.");
    final Value<Path> html =
            options.named("--html")
                    .value(Path.class, "FILE", "Also write an HTML report with a timeline.");
    final Flag anonymous =
            options.named("--anonymous")
                    .flag(
                            "Number resources and hosts, and leave out all other names and messages.");
    final OutputFormat.Choice layout = OutputFormat.option(options);

    public ReviewCommand() {
        describe(
                        "review",
                        "Find past outages in saved scheduler inputs.",
                        List.of(
                                " 0:done, also if some files are damaged",
                                "64:invalid usage",
                                "66:there is no saved input, or no such interruption",
                                "69:--compare finds no crm_simulate",
                                "74:the report can't be written"),
                        "  systole review xen1/ xen2/                  copies from two hosts",
                        "  systole review report.tar.gz --show 3       all about the third",
                        "  systole review --html past.html --anonymous a report to share")
                .description(
                        "",
                        "Pacemaker saves the input of each decision. From these files: which resources were really stopped,"
                                + " when, for how long and why, and a simulation of the policy continuity for each. Nothing is changed.",
                        "");
    }

    @Override
    public Integer call() {
        var sentences = new ReviewSentences(ZoneId.systemDefault());
        ReviewReport report = anonymous.isGiven() ? read(sentences).anonymous() : read(sentences);
        var text = new ReviewText(sentences);
        print(
                show.given()
                        .map(number -> renderInterruption(report.review(), number, text))
                        .orElseGet(() ->
                                layout.render(
                                        () -> ReviewJson.of(report), () -> text.all(report))));
        html.given().ifPresent(file -> CibFiles.write(file, new ReviewHtml(sentences).of(report)));
        return CommandLine.ExitCode.OK;
    }

    private String renderInterruption(Review review, int number, ReviewText text) {
        var all = review.interruptions();
        if (number < 1 || number > all.size())
            throw new Failure(
                    Failure.NO_INPUT,
                    "There is no interruption %d: these inputs show %d."
                            .formatted(number, all.size()));
        return layout.render(
                () -> ReviewJson.row(review, number), () -> text.one(all.get(number - 1)));
    }

    private ReviewReport read(ReviewSentences sentences) {
        List<String> names =
                sources.given().isEmpty() ? List.of(DEFAULT_DIRECTORY) : sources.given();
        if (names.contains("")) throw new Failure(Failure.NO_INPUT, "The file name is empty.");
        Optional<StockComparison> comparison =
                compare.isGiven() ? Optional.of(StockComparison.ofThisHost()) : Optional.empty();
        try (var progress = ProgressBar.onTerminal()) {
            return new ReviewRun(sentences, comparison)
                    .over(names.stream().map(Path::of).toList(), InputFiles.HELD_BYTES, progress);
        } catch (InvalidPathException failure) {
            throw new Failure(
                    Failure.NO_INPUT, failure.getInput() + ": this is not a valid file name");
        } catch (OutOfMemoryError _) {
            throw new Failure(
                    Failure.NO_INPUT,
                    "The inputs are too large for the memory. Give the program more: SYSTOLE_JAVA_OPTS=-Xmx…");
        } finally {
            comparison.ifPresent(StockComparison::close);
        }
    }
}
