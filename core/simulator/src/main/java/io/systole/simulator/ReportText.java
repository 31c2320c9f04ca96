package io.systole.simulator;

import io.systole.scheduler.Schedule;
import io.systole.scheduler.placement.observe.Observation;
import io.systole.scheduler.placement.observe.ObservedCluster;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/// Formats the report of a simulation exactly as Pacemaker's `crm_simulate` does.
public final class ReportText {
    /// An option that adds to the output, or shortens it.
    public enum Extra {
        /// The nodes' scores for each resource.
        SCORES,
        /// The capacity of nodes and what resources use of it.
        UTILIZATION,
        /// Node attributes, with every status.
        ATTRIBUTES,
        /// Fail counts and failed operations, with every status.
        FAILURES,
        /// Only what the other options ask for.
        QUIET
    }

    private final SimulationReport report;
    private final Set<Extra> extras;
    private final IndentedList out;

    private ReportText(SimulationReport report, Set<Extra> extras) {
        this.report = report;
        this.extras = extras;
        boolean plain = extras.contains(Extra.SCORES) && extras.contains(Extra.QUIET);
        this.out =
                new IndentedList(plain ? IndentedList.Style.PLAIN : IndentedList.Style.DECORATED);
    }

    public static String render(SimulationReport report, Set<Extra> extras) {
        var text =
                new ReportText(
                        report,
                        extras.isEmpty() ? EnumSet.noneOf(Extra.class) : EnumSet.copyOf(extras));
        text.print();
        return text.out.toString();
    }

    private void print() {
        if (extras.contains(Extra.QUIET)) {
            printScoresAndUtilization();
            return;
        }
        printTime();
        report.before().notices().forEach(out::line);
        var status = report.before().status();
        printBanner(status);
        printStatus("Current cluster status", report.before(), status);
        printModifications();
        if (report.schedule().isEmpty()) return;
        printScoresAndUtilization();
        printSummary(report.schedule().get());
        report.execution().ifPresent(this::printExecution);
        report.after()
                .ifPresent(after -> {
                    printTime();
                    after.notices().forEach(out::line);
                    out.blank();
                    printStatus("Revised Cluster Status", after, after.settledStatus());
                });
    }

    private void printTime() {
        report.time().ifPresent(out::line);
    }

    private void printBanner(ObservedCluster status) {
        if (status.handsOff()) {
            out.blank();
            out.line("              *** Resource management is DISABLED ***");
            out.line("  The cluster will not attempt to start, stop or recover services");
        }
        if (status.count().isRemarkable()) {
            if (status.handsOff()) out.blank();
            out.line(status.count().describe());
        }
        if (status.handsOff() || status.count().isRemarkable()) out.blank();
    }

    private void printStatus(String title, Observation observation, ObservedCluster status) {
        out.open(title);
        StatusText.print(status, out);
        if (extras.contains(Extra.ATTRIBUTES))
            StatusText.printAttributes(observation.attributes(), out);
        if (extras.contains(Extra.FAILURES)) StatusText.printFailures(observation.failures(), out);
        out.close();
    }

    private void printModifications() {
        if (report.changed().isEmpty()) return;
        out.blank();
        list("Performing Requested Modifications", report.changed());
        printTime();
    }

    private void printScoresAndUtilization() {
        if (report.schedule().isEmpty()) return;
        var explanation = report.schedule().get().explanation();
        boolean scores = extras.contains(Extra.SCORES);
        boolean utilization = extras.contains(Extra.UTILIZATION);
        if (!scores && !utilization) return;
        if (!extras.contains(Extra.QUIET)) out.blank();
        out.open(
                scores && utilization
                        ? "Assignment Scores and Utilization Information"
                        : scores ? "Assignment Scores" : "Utilization Information");
        if (!extras.contains(Extra.QUIET)) explanation.maskedChanges().forEach(out::line);
        if (scores) explanation.scores().forEach(out::item);
        if (utilization) explanation.utilization().forEach(out::item);
        out.close();
        if (extras.contains(Extra.QUIET)) out.blank();
    }

    private void printSummary(Schedule schedule) {
        out.blank();
        list("Transition Summary", schedule.explanation().summary().lines());
    }

    private void printExecution(RunOutcome execution) {
        out.blank();
        out.open("Executing Cluster Transition");
        for (RunOutcome.Line line : execution.lines()) {
            switch (line) {
                case RunOutcome.Line.Done(var text) -> out.item(text);
                case RunOutcome.Line.Note(var text) -> out.line(text);
            }
        }
        out.close();
    }

    private void list(String title, List<String> items) {
        out.open(title);
        items.forEach(out::item);
        out.close();
    }
}
