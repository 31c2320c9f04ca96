package io.systole.cli.render;

import io.systole.control.output.Columns;
import io.systole.control.text.AuditProblem;
import io.systole.control.text.Display;
import io.systole.control.text.WrappedText;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.scheduler.outage.Fix;
import io.systole.simulator.audit.Audit;
import io.systole.simulator.audit.AuditFinding;
import io.systole.simulator.audit.HostScenario;
import io.systole.simulator.audit.Trial;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Stream;

/// An audit for people: the verdict, a row for each host, then the problems with a fix each, the worst first.
public final class AuditText {
    private static final int MOST_PROBLEMS = 10;

    private AuditText() {}

    public static String render(Audit audit, Display display) {
        var text = new WrappedText(display);
        List<AuditProblem> problems = AuditProblem.of(audit.findings());
        text.paragraph(verdict(audit, problems.size()));
        if (!audit.absent().isEmpty())
            text.paragraph(
                    "Not in service, so not checked: %s.".formatted(NameList.and(audit.absent())));
        if (!audit.down().isEmpty())
            text.paragraph(
                    "Not running, or about to stop: %s. See `systole simulate FILE --why %s`."
                            .formatted(NameList.and(audit.down()), audit.down().getFirst()));
        text.verbatim("\n" + table(audit, audit.policy()));
        Policy other = audit.policy() == Policy.PACEMAKER ? Policy.CONTINUITY : Policy.PACEMAKER;
        if (display.verbose())
            text.verbatim("\nWith the policy %s:\n%s".formatted(other, table(audit, other)));
        else if (avoidable(audit, Policy.CONTINUITY) < avoidable(audit, audit.policy()))
            text.paragraph(
                    "The policy continuity would prevent %d of these outages (--verbose compares)."
                            .formatted(
                                    avoidable(audit, audit.policy())
                                            - avoidable(audit, Policy.CONTINUITY)));
        int shown = display.verbose() ? problems.size() : Math.min(problems.size(), MOST_PROBLEMS);
        for (int i = 0; i < shown; i++)
            add(text.verbatim("\n"), (i + 1) + ". ", problems.get(i), display);
        if (shown < problems.size())
            text.verbatim("\n")
                    .paragraph(
                            "… and %d more (--verbose shows all)."
                                    .formatted(problems.size() - shown));
        return text.toString();
    }

    private static String verdict(Audit audit, int problems) {
        if (problems == 0)
            return audit.absent().isEmpty() && audit.down().isEmpty()
                    ? "No problems found: each host can be drained, fail and return without an avoidable outage."
                    : "No problems found in what could be checked.";
        String worst =
                switch (audit.findings().getFirst().effect()) {
                    case DOWN -> "resources stay down";
                    case UNPROMOTED -> "a primary is lost and not replaced";
                    case STAY -> "a host can't be emptied";
                    case RESTART -> "resources restart needlessly";
                };
        return problems == 1
                ? "1 problem found: %s.".formatted(worst)
                : "%d problems found. At worst, %s.".formatted(problems, worst);
    }

    private static int avoidable(Audit audit, Policy policy) {
        return audit.trials().stream()
                .filter(it -> it.policy() == policy)
                .mapToInt(it -> it.surprises().size())
                .sum();
    }

    private static void add(
            WrappedText text, String number, AuditProblem problem, Display display) {
        String indent = " ".repeat(number.length());
        text.labelled(number, problem.what()).labelled(indent + "Cause: ", problem.cause() + ".");
        String label = "Fix";
        for (AuditFinding.Tried tried : problem.fixes()) {
            Fix fix = tried.remedy().fix();
            String part =
                    tried.avoided() == tried.of()
                            ? ""
                            : " (for %d of %d)".formatted(tried.avoided(), tried.of());
            text.labelled(
                            indent + label + part + ": ",
                            (display.verbose() ? fix.summary() : fix.action()) + ".")
                    .commands(indent + "  ", fix.steps());
            if (!display.verbose()) return;
            label = "Or";
        }
    }

    private static String table(Audit audit, Policy policy) {
        var rows = new LinkedHashMap<NodeName, List<String>>();
        for (HostScenario event : HostScenario.values())
            for (Trial trial : audit.trials(event, policy))
                rows.computeIfAbsent(trial.host(), it -> new ArrayList<>(List.of(it.value())))
                        .add(cell(trial));
        return Columns.of(
                Stream.concat(
                                Stream.of(List.of("HOST", "DRAINED", "LOST", "RETURNS")),
                                rows.values().stream())
                        .toList());
    }

    private static String cell(Trial trial) {
        var parts = new ArrayList<String>();
        int all = trial.outages().size();
        int avoidable = trial.surprises().size();
        if (all > 0) parts.add(all + (all == 1 ? " outage" : " outages"));
        if (avoidable > 0) parts.add(all == 1 ? "avoidable" : avoidable + " avoidable");
        if (!trial.stays().isEmpty()) parts.add(trial.stays().size() + " can't leave");
        if (!trial.unpromoted().isEmpty()) parts.add("no primary");
        return parts.isEmpty() ? "none" : String.join(", ", parts);
    }
}
