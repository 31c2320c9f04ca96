package io.systole.cli.render;

import io.systole.control.assessment.risk.AuditProblem;
import io.systole.control.assessment.risk.AuditReport;
import io.systole.control.assessment.risk.Finding;
import io.systole.control.text.format.Display;
import io.systole.control.text.format.WrappedText;
import io.systole.control.text.output.Columns;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.scheduler.facts.hostfact.MemoryShortfall;
import io.systole.simulator.audit.Audit;
import io.systole.simulator.audit.AuditFinding;
import io.systole.simulator.audit.EventImpact;
import io.systole.simulator.audit.HostScenario;
import io.systole.simulator.remedy.Fix;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/// Formats the result of `systole audit` as text: the verdict, the dangers, a row for each host, and then the problems with their
/// fixes, worst first.
///
/// A *danger* is a risk in the present state, such as a missing quorum. A *trial* is one simulated drain, loss or return of
/// a host. A *problem* groups the harmful results of the trials (the audit's `findings`) that have the same cause.
public final class AuditText {
    private static final int MOST_PROBLEMS = 10;

    private AuditText() {}

    public static String render(AuditReport report, Display display) {
        var text = new WrappedText(display);
        int number = addProblems(text, report, display);
        for (Finding warning : report.warnings())
            DiagnosisText.add(text, ++number, warning, display);
        return text.toString();
    }

    /// Adds all but the warnings, and returns the last number used.
    private static int addProblems(WrappedText text, AuditReport report, Display display) {
        Audit audit = report.audit();
        List<Finding> dangers = report.dangers();
        List<AuditProblem> problems = AuditProblem.of(audit.findings());
        long warnings = report.warnings().stream().filter(it -> it.accepted().isEmpty()).count();
        text.paragraph(
                verdict(report, problems)
                        + (warnings == 0
                                ? ""
                                : " See also " + DiagnosisText.count(warnings, "warning") + "."));
        int number = 0;
        for (Finding danger : dangers) DiagnosisText.add(text, ++number, danger, display);
        if (!dangers.isEmpty()) text.verbatim("\n");
        // There are no trials if the cluster can't recover anything, as without quorum.
        if (audit.trials().isEmpty() && audit.absent().isEmpty()) {
            text.paragraph(
                    "Drains and host failures were not simulated: as it is, the cluster recovers nothing.");
            return number;
        }
        if (!audit.absent().isEmpty())
            text.paragraph(
                    "Not in service, so not checked: %s.".formatted(NameList.and(audit.absent())));
        if (!audit.down().isEmpty())
            text.paragraph(
                    "Not known to run, or about to stop: %s. See `systole simulate FILE --why %s`."
                            .formatted(NameList.and(audit.down()), audit.down().getFirst()));
        // Leave a blank line before the table, unless the one after the dangers is right above.
        if (dangers.isEmpty() || !audit.absent().isEmpty() || !audit.down().isEmpty())
            text.verbatim("\n");
        text.verbatim(table(audit, audit.policy()));
        Policy other = audit.policy() == Policy.PACEMAKER ? Policy.CONTINUITY : Policy.PACEMAKER;
        if (display.verbose())
            text.verbatim("\nWith the policy %s:\n%s".formatted(other, table(audit, other)));
        else if (other == Policy.CONTINUITY && prevented(audit) > 0)
            text.paragraph(
                    "The policy continuity would prevent %d of these outages (--verbose compares)."
                            .formatted(prevented(audit)));
        int shown = display.verbose() ? problems.size() : Math.min(problems.size(), MOST_PROBLEMS);
        for (AuditProblem problem : problems.subList(0, shown))
            add(text.verbatim("\n"), ++number + ". ", problem, display);
        if (shown < problems.size())
            text.verbatim("\n")
                    .paragraph(
                            "… and %d more (--verbose shows all)."
                                    .formatted(problems.size() - shown));
        return number;
    }

    private static String verdict(AuditReport report, List<AuditProblem> problems) {
        Audit audit = report.audit();
        List<Finding> dangers = report.dangers();
        int count = dangers.size() + problems.size();
        if (count == 0 && audit.trials().isEmpty()) return "Nothing could be simulated.";
        if (count == 0 && !(audit.absent().isEmpty() && audit.down().isEmpty()))
            return "Not all could be checked. The rest has no problem.";
        if (count == 0)
            return report.others().stream().anyMatch(it -> it.accepted().isPresent())
                    ? "No problems found, apart from the accepted risks."
                    : "No problems found: each host can be drained, fail and return without an avoidable outage.";
        String found = DiagnosisText.count(count, "problem") + " found";
        if (!dangers.isEmpty()) return found + ".";
        String worst =
                switch (audit.findings().getFirst().effect()) {
                    case DOWN -> "resources stay down";
                    case UNPROMOTED -> "a primary is lost and not replaced";
                    case OVERFILL -> "a host runs out of memory";
                    case STAY -> "a host can't be emptied";
                    case RESTART ->
                            problems.getFirst().fix().isPresent()
                                    ? "resources restart needlessly"
                                    : "resources restart";
                };
        return found + (count == 1 ? ": " : ". At worst, ") + worst + ".";
    }

    /// Returns how many unexpected outages the policy `continuity` would prevent. Returns 0 if more
    /// resources could not leave their host (`stays`) under it: outages may then be absent only because a drain stalls.
    private static int prevented(Audit audit) {
        if (count(audit, Policy.CONTINUITY, EventImpact::stays)
                > count(audit, audit.policy(), EventImpact::stays)) return 0;
        return count(audit, audit.policy(), EventImpact::unexpectedOutages)
                - count(audit, Policy.CONTINUITY, EventImpact::unexpectedOutages);
    }

    private static int count(Audit audit, Policy policy, Function<EventImpact, List<?>> items) {
        return audit.trials().stream()
                .filter(it -> it.policy() == policy)
                .mapToInt(it -> items.apply(it).size())
                .sum();
    }

    private static void add(
            WrappedText text, String number, AuditProblem problem, Display display) {
        String indent = " ".repeat(number.length());
        text.labelled(number, problem.what()).labelled(indent + "Cause: ", problem.cause() + ".");
        if (problem.findings().getFirst().effect() == AuditFinding.Effect.OVERFILL)
            text.paragraph(indent, MemoryShortfall.REMEDY);
        problem.fix()
                .ifPresent(tried -> {
                    Fix fix = tried.fix();
                    text.labelled(
                                    indent + "Fix: ",
                                    (display.verbose() ? fix.summary() : fix.text()) + ".")
                            .commands(indent + "  ", fix.steps());
                });
    }

    private static String table(Audit audit, Policy policy) {
        var rows = new LinkedHashMap<NodeName, List<String>>();
        for (HostScenario event : HostScenario.values())
            for (EventImpact impact : audit.trials(event, policy))
                rows.computeIfAbsent(impact.host(), it -> new ArrayList<>(List.of(it.value())))
                        .add(cell(impact, audit.avoidable(impact).size()));
        return Columns.of(
                Stream.concat(
                                Stream.of(List.of("HOST", "DRAINED", "LOST", "RETURNS")),
                                rows.values().stream())
                        .toList());
    }

    private static String cell(EventImpact impact, int avoidable) {
        var parts = new ArrayList<String>();
        int all = impact.outages().size();
        if (all > 0) parts.add(all + (all == 1 ? " outage" : " outages"));
        if (avoidable > 0) parts.add(all == 1 ? "avoidable" : avoidable + " avoidable");
        if (!impact.stays().isEmpty()) parts.add(impact.stays().size() + " can't leave");
        if (!impact.unpromoted().isEmpty()) parts.add("no primary");
        if (!impact.overfills().isEmpty())
            parts.add(
                    impact.overfills().stream().mapToLong(MemoryShortfall::missing).sum()
                            + " MB missing");
        return parts.isEmpty() ? "none" : String.join(", ", parts);
    }
}
