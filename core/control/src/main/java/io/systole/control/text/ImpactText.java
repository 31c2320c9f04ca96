package io.systole.control.text;

import io.systole.scheduler.migrationhistory.Doubt;
import io.systole.scheduler.outage.Fix;
import io.systole.scheduler.outage.HeldResource;
import io.systole.scheduler.outage.ImpactReport;
import io.systole.scheduler.outage.InterruptionCause;
import io.systole.scheduler.outage.ResourceImpact;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Collectors;

/// What a plan means for everything that runs: the count on the first line, then every outage with what forces it and
/// what would avoid it, then what stays where it is, and why.
public final class ImpactText {
    private ImpactText() {}

    public static String render(ImpactReport impact, Display display) {
        return withTrouble(new WrappedText(display).paragraph(count(impact)), impact, display);
    }

    /// The same, and before the outages what moves live.
    public static String withMoves(ImpactReport impact, Display display) {
        var text = new WrappedText(display).paragraph(count(impact));
        for (ResourceImpact.Live move : impact.live())
            text.paragraph(
                    "  ",
                    "%s migrates live from %s to %s"
                            .formatted(move.resource(), move.from(), move.to()));
        return withTrouble(text, impact, display);
    }

    private static String withTrouble(WrappedText text, ImpactReport impact, Display display) {
        for (ResourceImpact.Outage outage : impact.outages()) {
            text.paragraph("  ", what(outage)).labelled("    why: ", outage.because());
            if (!outage.rules().isEmpty())
                text.labelled(
                        outage.rules().size() == 1 ? "    rule: " : "    rules: ",
                        outage.rules().stream()
                                .map(id -> "'" + id + "'")
                                .collect(Collectors.joining(", ")));
            add(text, "to avoid it", outage.avoidableBy(), display);
        }
        for (ResourceImpact.Leaves leaving : impact.leaving())
            text.paragraph(
                    "  ",
                    "%s leaves %s; other instances of %s keep running"
                            .formatted(leaving.resource(), leaving.from(), leaving.service()));
        for (Doubt doubt : impact.doubts())
            text.paragraph("  ", "%s is in doubt: %s".formatted(doubt.resource(), doubt.because()))
                    .labelled("    next step: ", doubt.remedy());
        var shown = new HashSet<String>();
        for (HeldResource stay : impact.stays()) {
            if (impact.doubts().stream().anyMatch(it -> it.resource().equals(stay.resource())))
                continue;
            text.paragraph("  ", stay.describe());
            // Resources that are held for one cause have the same fix.
            if (stay.remedies().stream().limit(1).anyMatch(it -> shown.add(it.action())))
                add(text, "to move it", stay.remedies(), display);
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

    /// `web stops on xen1 and starts again on xen2`
    public static String what(ResourceImpact.Outage outage) {
        String end =
                outage.promotedOn()
                        .map(it -> "; the promoted role moves to " + it)
                        .or(() ->
                                outage.to()
                                        .map(to ->
                                                " and starts again"
                                                        + (to.equals(outage.from())
                                                                ? " there"
                                                                : " on " + to)))
                        .orElse(" and stays down");
        return outage.resource()
                + (outage.kind() == InterruptionCause.HOST_LOST ? " is lost with " : " stops on ")
                + outage.from()
                + end;
    }

    /// Only the mildest fix has its commands, unless the display is verbose.
    private static void add(WrappedText text, String purpose, List<Fix> fixes, Display display) {
        for (int i = 0; i < fixes.size(); i++) {
            Fix fix = fixes.get(i);
            text.paragraph("    ", (i == 0 ? purpose : "or") + ": " + fix.summary());
            if (i == 0 || display.verbose()) text.commands("        ", fix.steps());
        }
    }
}
