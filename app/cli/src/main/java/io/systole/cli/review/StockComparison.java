package io.systole.cli.review;

import io.systole.cib.document.Element;
import io.systole.cib.xml.CibReader;
import io.systole.cli.command.Failure;
import io.systole.control.past.comparison.ComparisonText;
import io.systole.control.past.comparison.Plan;
import io.systole.control.past.comparison.PlanComparison;
import io.systole.control.past.review.SavedInput;
import io.systole.model.PacemakerVersion;
import io.systole.model.Policy;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.tools.StockScheduler;
import io.systole.scheduler.Scheduler;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Schedules each saved input with the installed Pacemaker (`crm_simulate`) and with Systole's policy `pacemaker`, and compares
/// their actions, for `systole review --compare`.
final class StockComparison implements AutoCloseable {
    /// The result for one input.
    ///
    /// @param differences absent if Pacemaker has produced no plan; an empty list if both plans are the same
    private record Answer(String input, Optional<List<String>> differences) {}

    private final Function<Element, Optional<Element>> stock;
    private final Optional<PacemakerVersion> installed;
    private final OrderedExecutor<Answer> work = new OrderedExecutor<>(this::tally);
    private final List<ReviewReport.Different> different = new ArrayList<>();
    private final List<String> unanswered = new ArrayList<>();
    private int same;

    /// @param stock returns Pacemaker's transition graph for a CIB, if it produces one
    StockComparison(
            Function<Element, Optional<Element>> stock, Optional<PacemakerVersion> installed) {
        this.stock = stock;
        this.installed = installed;
    }

    static StockComparison ofThisHost() {
        // crm_simulate is in /usr/sbin, which only root has in its PATH.
        Path simulator =
                Stream.of((System.getenv().getOrDefault("PATH", "") + ":/usr/sbin").split(":"))
                        .filter(directory -> !directory.isEmpty())
                        .map(directory -> Path.of(directory, "crm_simulate"))
                        .filter(Files::isExecutable)
                        .findFirst()
                        .orElseThrow(() ->
                                new Failure(
                                        Failure.UNAVAILABLE,
                                        "--compare needs Pacemaker's crm_simulate. Install pacemaker-cli-utils (Debian) or pacemaker-cli."));
        return new StockComparison(
                new StockScheduler(simulator)::decide,
                new PacemakerTools(Programs.ofThisHost()).installedVersion());
    }

    void add(SavedInput input) {
        work.add(() ->
                new Answer(
                        input.name(),
                        stock.apply(input.document()).map(graph -> differences(input, graph))));
    }

    ReviewReport.Comparison result() {
        work.finish();
        return new ReviewReport.Comparison(same, different, unanswered);
    }

    private List<String> differences(SavedInput input, Element graph) {
        var cib =
                CibReader.fromTree(
                        input.document(),
                        installed.orElseGet(() -> CibReader.pacemakerOf(input.document())));
        var ours = Plan.of(Scheduler.schedule(cib, input.at(), Policy.PACEMAKER));
        return PlanComparison.of(Plan.ofGraph(graph), ours).differences().stream()
                .map(ComparisonText::sentence)
                .toList();
    }

    private void tally(Answer answer) {
        if (answer.differences().isEmpty()) unanswered.add(answer.input());
        else if (answer.differences().get().isEmpty()) same++;
        else different.add(new ReviewReport.Different(answer.input(), answer.differences().get()));
    }

    @Override
    public void close() {
        work.close();
    }
}
