package io.systole.control.text.format;

import io.systole.model.InstanceName;
import io.systole.model.NameList;
import io.systole.scheduler.facts.migrationhistory.UncertainVm;
import io.systole.scheduler.result.outage.HeldResource;
import io.systole.scheduler.result.outage.ImpactReport;
import io.systole.scheduler.result.outage.InterruptionCause;
import io.systole.scheduler.result.outage.ResourceImpact;
import io.systole.simulator.remedy.AdvisedImpact;
import io.systole.simulator.remedy.Fix;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/// Formats the impact of a forecast on the running resources: the counts on the first line, then each outage with its cause, then the
/// resources that are held, and why. The fixes are a text of their own, because their search takes longer.
public final class ImpactText {
    private ImpactText() {}

    public static String render(ImpactReport impact, Display display) {
        return withOutagesAndHolds(new WrappedText(display).paragraph(count(impact)), impact);
    }

    /// Lists each fix once, with the resources that it helps.
    public static String fixes(AdvisedImpact advised, Display display) {
        var text = new WrappedText(display);
        List<String> interrupted =
                advised.report().outages().stream().map(ResourceImpact::resource).toList();
        var helped = new LinkedHashMap<String, List<String>>();
        advised.fixes()
                .forEach((resource, fix) ->
                        helped.computeIfAbsent(fix.action(), _ -> new ArrayList<>()).add(resource));
        for (List<String> resources : helped.values()) {
            Fix fix = advised.fix(resources.getFirst()).orElseThrow();
            String purpose =
                    interrupted.contains(resources.getFirst())
                            ? "To avoid the outage of %s: "
                            : "To let %s leave: ";
            text.paragraph(
                            "  ",
                            purpose.formatted(
                                            NameList.and(
                                                    resources.stream()
                                                            .map(InstanceName::base)
                                                            .distinct()
                                                            .toList()))
                                    + fix.summary())
                    .commands("      ", fix.steps());
        }
        return text.toString();
    }

    /// Like [#render], but lists the live migrations before the outages.
    public static String withMoves(ImpactReport impact, Display display) {
        var text = new WrappedText(display).paragraph(count(impact));
        for (ResourceImpact.Live move : impact.live())
            text.paragraph(
                    "  ",
                    "%s migrates live from %s to %s"
                            .formatted(move.resource(), move.from(), move.to()));
        return withOutagesAndHolds(text, impact);
    }

    private static String withOutagesAndHolds(WrappedText text, ImpactReport impact) {
        for (ResourceImpact.Outage outage : impact.outages()) {
            text.paragraph("  ", what(outage)).labelled("    why: ", outage.because());
            if (!outage.rules().isEmpty())
                text.labelled(
                        outage.rules().size() == 1 ? "    rule: " : "    rules: ",
                        outage.rules().stream()
                                .map(id -> "'" + id + "'")
                                .collect(Collectors.joining(", ")));
        }
        for (ResourceImpact.Leaves leaving : impact.leaving())
            text.paragraph(
                    "  ",
                    "%s leaves %s; other instances of %s keep running"
                            .formatted(leaving.resource(), leaving.from(), leaving.service()));
        for (UncertainVm doubt : impact.doubts())
            text.paragraph("  ", "%s is in doubt: %s".formatted(doubt.resource(), doubt.because()))
                    .labelled("    next step: ", doubt.remedy());
        // List clone instances last: they stay only for the VMs that need them.
        for (HeldResource stay :
                impact.stays().stream()
                        .sorted(Comparator.comparing(ImpactText::isCloneInstance))
                        .toList()) {
            // A resource in doubt has been listed above.
            if (impact.doubts().stream().anyMatch(it -> it.resource().equals(stay.resource())))
                continue;
            text.paragraph("  ", stay.describe());
        }
        return text.toString();
    }

    private static boolean isCloneInstance(HeldResource held) {
        return !InstanceName.base(held.resource()).equals(held.resource());
    }

    /// Returns a summary such as `3 resources move live, 0 outages`.
    public static String count(ImpactReport impact) {
        return count(
                impact.live().stream().map(ResourceImpact::resource).distinct().count(),
                impact.outages().size(),
                impact.doubts().size());
    }

    /// Returns the summary for these numbers. It leaves out "0 outages" while a resource is in doubt, because that would
    /// promise too much.
    public static String count(long live, long outages, long doubts) {
        String text = "%d %s live".formatted(live, live == 1 ? "resource moves" : "resources move");
        if (outages > 0 || doubts == 0)
            text += ", %d %s".formatted(outages, outages == 1 ? "outage" : "outages");
        return doubts == 0 ? text : text + ", %d in doubt".formatted(doubts);
    }

    /// Returns a clause such as `web stops on xen1 and starts again on xen2`.
    public static String what(ResourceImpact.Outage outage) {
        String end =
                outage.promotedOn()
                        .map(it -> "; the promoted role moves to " + it)
                        .or(() -> outage.to().map(_ -> " and starts again" + whereItStarts(outage)))
                        .orElse(" and stays down");
        String begin =
                switch (outage.kind()) {
                    case HOST_LOST -> " is lost with " + outage.from();
                    case ACTIVE_TWICE -> " stops on every host on which it runs";
                    default -> " stops on " + outage.from();
                };
        return outage.resource() + begin + end;
    }

    /// Names the host of the new start. For a resource that was active twice, "there" would be ambiguous.
    private static String whereItStarts(ResourceImpact.Outage outage) {
        var to = outage.to().orElseThrow();
        return to.equals(outage.from()) && outage.kind() != InterruptionCause.ACTIVE_TWICE
                ? " there"
                : " on " + to;
    }
}
