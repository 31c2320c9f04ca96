package io.systole.control.cluster.edit;

import io.systole.cib.document.Element;
import io.systole.model.ForeignText;
import io.systole.model.LenientParser;
import io.systole.model.NodeName;
import io.systole.scheduler.facts.transfer.CancelledMigrations;
import io.systole.scheduler.facts.transfer.DrainNote;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Begins and ends the drain of a host, as changes of the CIB. The state of a drain is in two node attributes: `standby`,
/// and `systole-drain`, which lists the resources that ran on the host. [#end] gives each of them a temporary location rule
/// ([TemporaryRule]) that moves it back, and keeps `systole-drain` until [#withoutNote] removes it.
public final class Drain {
    private static final String ATTRIBUTE = DrainNote.ATTRIBUTE;

    private static final String REASON = "systole-reason";

    private Drain() {}

    /// Returns whether the host is drained. A permanent standby that another tool has set counts, too.
    public static boolean isOn(Element document, NodeName host) {
        return CibValues.attribute(document, host, "standby")
                .filter(LenientParser::isTrue)
                .isPresent();
    }

    /// Puts the host in standby, and notes the time and the resources that are to come back afterwards.
    public static Element begin(Element document, NodeName host, Instant now) {
        String note =
                now.truncatedTo(ChronoUnit.SECONDS) + DrainNote.ranText(presumedOn(document, host));
        return CibValues.withAttribute(
                CibValues.withAttribute(withoutCancelled(document, host), host, ATTRIBUTE, note),
                host,
                "standby",
                "on");
    }

    /// Returns the VMs whose migration was cancelled during the drain.
    public static List<String> cancelled(Element document, NodeName host) {
        return CancelledMigrations.parse(
                CibValues.attribute(document, host, CancelledMigrations.ATTRIBUTE).orElse(""));
    }

    /// Records cancelled migrations. These VMs stay on the host until the drain is repeated.
    public static Element cancel(Element document, NodeName host, List<String> vms) {
        var all = new LinkedHashSet<>(cancelled(document, host));
        all.addAll(vms);
        return CibValues.withAttribute(
                document, host, CancelledMigrations.ATTRIBUTE, String.join(",", all));
    }

    public static Element withoutCancelled(Element document, NodeName host) {
        return CibValues.withoutAttribute(document, host, CancelledMigrations.ATTRIBUTE);
    }

    /// Stores the reason for the drain, to be shown in the status.
    public static Element withReason(Element document, NodeName host, String reason) {
        return CibValues.withAttribute(document, host, REASON, reason);
    }

    public static Element withoutReason(Element document, NodeName host) {
        return CibValues.withoutAttribute(document, host, REASON);
    }

    /// Returns the reason for the drain, if one was given.
    public static Optional<String> reason(Element document, NodeName host) {
        return CibValues.attribute(document, host, REASON).map(ForeignText::plain);
    }

    /// Ends the standby. The resources that were drained from the host stay where they are now.
    public static Element endWithoutReturn(Element document, NodeName host) {
        return withoutNote(withoutStandby(document, host), host);
    }

    /// A fixed `off` could override a rule that sets the standby at certain times.
    private static Element withoutStandby(Element document, NodeName host) {
        return CibValues.hasRuledAttribute(document, host, "standby")
                ? CibValues.withoutAttribute(document, host, "standby")
                : CibValues.withAttribute(document, host, "standby", "off");
    }

    /// Ends the standby, and moves the drained resources back to the host.
    public static Element end(Element document, NodeName host, Instant now) {
        Element changed = withoutStandby(document, host);
        var active = ActiveOnHost.in(document);
        var stillOnHost = new ArrayList<>(movable(document, active.on(host)));
        // A pending probe or migration makes a resource count as active on its old host, too. So a
        // resource that is active on another host counts as having left.
        for (NodeName other : CibValues.hosts(document).keySet())
            if (!other.equals(host)) stillOnHost.removeAll(movable(document, active.on(other)));
        for (String resource : ran(document, host))
            if (!stillOnHost.contains(resource))
                changed = TemporaryRule.added(changed, resource, host, now);
        return changed;
    }

    /// Returns whether the drain has ended, but resources may still be on their way back.
    public static boolean isReturning(Element document, NodeName host) {
        return !isOn(document, host)
                && (CibValues.attribute(document, host, ATTRIBUTE).isPresent()
                        || !cancelled(document, host).isEmpty());
    }

    /// Removes all that Systole has recorded about the drain, but leaves `standby` as it is.
    public static Element withoutNote(Element document, NodeName host) {
        return withoutReason(
                CibValues.withoutAttribute(withoutCancelled(document, host), host, ATTRIBUTE),
                host);
    }

    /// Returns when the drain began, if that was recorded.
    public static Optional<Instant> since(Element document, NodeName host) {
        return CibValues.attribute(document, host, ATTRIBUTE).flatMap(DrainNote::parseSince);
    }

    /// Returns the resources that ran on the host when the drain began.
    public static List<String> ran(Element document, NodeName host) {
        List<String> noted =
                DrainNote.parseRan(CibValues.attribute(document, host, ATTRIBUTE).orElse(""));
        if (noted.isEmpty()) return noted;
        // A rule for a resource that has been removed since would be invalid.
        var configured = new HashSet<>(ResourceSettings.ids(document));
        return noted.stream().filter(configured::contains).toList();
    }

    /// Returns the resources on the host that can be moved on their own: primitives and groups, but no clones or fence devices.
    public static List<String> movableOn(Element document, NodeName host) {
        return movable(document, ActiveOnHost.on(document, host));
    }

    /// Like [#movableOn], but without the resources that are only being probed there, and may well run elsewhere.
    public static List<String> foundOn(Element document, NodeName host) {
        return movable(document, ActiveOnHost.in(document).foundOn(host));
    }

    /// Like [#foundOn], but with the resources that are being probed there and are active nowhere else.
    public static List<String> presumedOn(Element document, NodeName host) {
        return movable(document, ActiveOnHost.in(document).presumedOn(host));
    }

    private static List<String> movable(Element document, Set<String> active) {
        return ResourceSettings.movable(document)
                .filter(it ->
                        it.is("group")
                                ? it.children("primitive")
                                        .map(Element::id)
                                        .anyMatch(active::contains)
                                : active.contains(it.id()))
                .map(Element::id)
                .distinct()
                .toList();
    }
}
