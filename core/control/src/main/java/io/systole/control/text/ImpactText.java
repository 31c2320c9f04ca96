package io.systole.control.text;

import io.systole.scheduler.migrationhistory.Doubt;
import io.systole.scheduler.outage.HeldResource;
import io.systole.scheduler.outage.ImpactReport;
import io.systole.scheduler.outage.InterruptionCause;
import io.systole.scheduler.outage.ResourceImpact;
import java.util.List;
import java.util.stream.Collectors;

/// What a plan means for everything that runs: the count on the first line, then every outage with what forces it and
/// what would avoid it, then what stays where it is, and why.
public final class ImpactText {
    private ImpactText() {}

    public static String tell(ImpactReport impact) {
        return count(impact) + "\n" + trouble(impact);
    }

    /// The same, and before the outages what moves live.
    public static String withMoves(ImpactReport impact) {
        var text = new StringBuilder(count(impact)).append('\n');
        for (ResourceImpact.Live move : impact.live())
            text.append(
                    "  %s migrates live from %s to %s\n"
                            .formatted(move.resource(), move.from(), move.to()));
        return text.append(trouble(impact)).toString();
    }

    private static String trouble(ImpactReport impact) {
        var text = new StringBuilder();
        for (ResourceImpact.Outage outage : impact.outages()) text.append(tell(outage));
        for (ResourceImpact.Leaves leaving : impact.leaving())
            text.append(
                    "  %s leaves %s; other instances of %s go on\n"
                            .formatted(leaving.resource(), leaving.from(), leaving.service()));

        for (Doubt doubt : impact.doubts())
            text.append(
                    "  %s is in doubt: %s\n    next step: %s\n"
                            .formatted(doubt.resource(), doubt.because(), doubt.remedy()));
        for (HeldResource stay : impact.stays()) {
            if (impact.doubts().stream().anyMatch(it -> it.resource().equals(stay.resource())))
                continue;
            text.append("  ").append(stay.tell()).append('\n');
            text.append(ways("to let it go", stay.remedies()));
        }
        return text.toString();
    }

    /// `3 resources move live, 0 outages`
    public static String count(ImpactReport impact) {
        return count(impact.live().size(), impact.outages().size(), impact.doubts().size());
    }

    /// While a resource is in doubt, "0 outages" would promise too much.
    public static String count(long live, long outages, long doubts) {
        String text = "%d %s live".formatted(live, live == 1 ? "resource moves" : "resources move");
        if (outages > 0 || doubts == 0)
            text += ", %d %s".formatted(outages, outages == 1 ? "outage" : "outages");
        return doubts == 0 ? text : text + ", %d in doubt".formatted(doubts);
    }

    private static String tell(ResourceImpact.Outage outage) {
        var text = new StringBuilder("  ").append(outage.resource());
        text.append(outage.kind() == InterruptionCause.HOST_LOST ? " is lost with " : " stops on ");
        text.append(outage.from());
        outage.to()
                .ifPresentOrElse(
                        to ->
                                text.append(" and starts again")
                                        .append(to.equals(outage.from()) ? " there" : " on " + to),
                        () -> text.append(" and stays down"));
        text.append("\n    why: ").append(outage.because()).append('\n');
        if (!outage.rules().isEmpty())
            text.append(outage.rules().size() == 1 ? "    rule: " : "    rules: ")
                    .append(
                            outage.rules().stream()
                                    .map(id -> "'" + id + "'")
                                    .collect(Collectors.joining(", ")))
                    .append('\n');
        return text.append(ways("to avoid it", outage.avoidableBy())).toString();
    }

    private static String ways(String purpose, List<String> ways) {
        return ways.isEmpty()
                ? ""
                : "    " + purpose + ": " + String.join("\n    or: ", ways) + "\n";
    }
}
