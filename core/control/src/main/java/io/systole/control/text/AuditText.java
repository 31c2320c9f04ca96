package io.systole.control.text;

import io.systole.model.InstanceName;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.simulator.audit.Audit;
import io.systole.simulator.audit.AuditFinding;
import io.systole.simulator.audit.HostEvent;
import io.systole.simulator.audit.Trial;
import java.util.List;

/// What would hurt one day, for people: the worst first, each with what avoids it, then a line for each host.
public final class AuditText {
    private static final int MOST_NAMES = 4;
    private static final int MOST_FINDINGS = 10;

    private AuditText() {}

    public static String tell(Audit audit) {
        var text = new StringBuilder();
        if (!audit.absent().isEmpty())
            text.append(
                    "Not in service, and so not tried: %s.\n"
                            .formatted(
                                    names(
                                            audit.absent().stream().map(NodeName::value).toList(),
                                            "and")));
        if (!audit.down().isEmpty())
            text.append(
                    "Not running, or about to stop: %s. To see why: systole simulate FILE --why %s\n"
                            .formatted(names(audit.down(), "and"), audit.down().getFirst()));
        if (audit.findings().isEmpty() && !text.isEmpty())
            text.append("For the rest there is no surprise: nothing restarts that need not.\n");
        else if (audit.findings().isEmpty())
            text.append(
                    "Each host can be emptied, and each can be lost, without a surprise: nothing restarts that need not.\n");
        else text.append(headline(audit));
        int number = 0;
        for (AuditFinding finding : audit.findings()) {
            if (++number > MOST_FINDINGS) {
                text.append(
                        "\n… and %d more (--format json has them all)\n"
                                .formatted(audit.findings().size() - MOST_FINDINGS));
                break;
            }
            text.append('\n').append(number).append(". ").append(tell(finding));
        }
        return text.append('\n').append(table(audit)).toString();
    }

    /// A sentence for each event: the worst that can happen, and how much of it our own policy avoids.
    private static String headline(Audit audit) {
        var text = new StringBuilder();
        for (HostEvent event : HostEvent.values()) {
            long stock = worst(audit, event, audit.policy());
            if (stock == 0) continue;
            String what =
                    switch (event) {
                        case DRAINED -> "Emptying a host for maintenance interrupts %s needlessly";
                        case LOST -> "Losing a host leaves down, or interrupts on other hosts, %s";
                        case RETURNED -> "A host that comes back interrupts %s";
                    };
            long ours = worst(audit, event, Policy.CONTINUITY);
            text.append(what.formatted(stock == 1 ? "1 resource" : "up to " + stock + " resources"))
                    .append(ours < stock ? " (by the policy continuity: " + ours + ")" : "")
                    .append(".\n");
        }
        if (audit.findings().stream().anyMatch(it -> it.effect() == AuditFinding.Effect.STAY))
            text.append("Not every host can be emptied.\n");
        return text.toString();
    }

    private static long worst(Audit audit, HostEvent event, Policy policy) {
        return audit.trials(event, policy).stream()
                .mapToLong(trial -> trial.surprises().size())
                .max()
                .orElse(0);
    }

    private static String tell(AuditFinding finding) {
        var text = new StringBuilder(what(finding)).append('\n');
        text.append("   Why: ").append(why(finding)).append('\n');
        for (AuditFinding.Tried tried : finding.remedies()) text.append(tell(tried));
        return text.toString();
    }

    /// `When xen1 is emptied, web restarts.`
    public static String what(AuditFinding finding) {
        String hosts = names(finding.hosts().stream().map(NodeName::value).toList(), "or");
        var plain = finding.resources().stream().map(InstanceName::base).distinct().toList();
        String resources = names(plain, "and");
        boolean many = plain.size() > 1;
        String event =
                switch (finding.event()) {
                    case DRAINED -> "When %s is emptied, %s ".formatted(hosts, resources);
                    case LOST -> "When %s is lost, %s ".formatted(hosts, resources);
                    case RETURNED -> "When %s comes back, %s ".formatted(hosts, resources);
                };
        return switch (finding.effect()) {
            case DOWN ->
                    event
                            + (many
                                    ? "stop and don't come up again."
                                    : "stops and doesn't come up again.");
            case RESTART -> event + (many ? "restart." : "restarts.");
            case STAY ->
                    "%s can NOT be emptied: %s %s there."
                            .formatted(hosts, resources, many ? "stay" : "stays");
        };
    }

    /// What forces it, without a full stop.
    public static String why(AuditFinding finding) {
        return finding.because();
    }

    private static String tell(AuditFinding.Tried tried) {

        String effect =
                tried.avoided() == tried.of()
                        ? "avoids it"
                        : "avoids %d of %d".formatted(tried.avoided(), tried.of());
        return WhyText.tell("   ", effect, tried.remedy());
    }

    /// `web, shop and 3 more`
    private static String names(List<String> names, String and) {
        if (names.size() == 1) return names.getFirst();
        if (names.size() > MOST_NAMES)
            return String.join(", ", names.subList(0, MOST_NAMES - 1))
                    + " "
                    + and
                    + " "
                    + (names.size() - MOST_NAMES + 1)
                    + " more";
        return String.join(", ", names.subList(0, names.size() - 1))
                + " "
                + and
                + " "
                + names.getLast();
    }

    private static String table(Audit audit) {
        var text =
                new StringBuilder(
                        "%-24s %-28s %s%n"
                                .formatted(
                                        "Resources interrupted",
                                        "by Pacemaker's scheduler",
                                        "by continuity"));
        for (HostEvent event : HostEvent.values()) {
            List<Trial> ours = audit.trials(event, Policy.CONTINUITY);
            List<Trial> stock = audit.trials(event, Policy.PACEMAKER);
            for (int i = 0; i < stock.size(); i++) {
                String what =
                        switch (event) {
                            case DRAINED -> "%s is emptied".formatted(stock.get(i).host());
                            case RETURNED -> "%s comes back".formatted(stock.get(i).host());
                            case LOST -> "%s is lost".formatted(stock.get(i).host());
                        };
                text.append(
                        "%-24s %-28s %s%n"
                                .formatted(what, count(stock.get(i)), count(ours.get(i))));
            }
        }
        return text.toString();
    }

    private static String count(Trial trial) {
        int all = trial.outages().size();
        int surprises = trial.surprises().size();
        String count = surprises == 0 ? "" + all : "%d (%d needlessly)".formatted(all, surprises);
        return trial.stays().isEmpty()
                ? count
                : count + ", %d stay".formatted(trial.stays().size());
    }
}
