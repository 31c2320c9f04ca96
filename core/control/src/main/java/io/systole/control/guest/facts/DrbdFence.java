package io.systole.control.guest.facts;

import io.systole.cib.document.Element;
import io.systole.cib.status.DrbdReport;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.NodeName;
import io.systole.scheduler.facts.storage.Replication;
import java.util.Collection;
import java.util.Optional;

/// Does the work of DRBD's fence handler where DRBD has none: while a primary has writes that a copy lacks, a location constraint forbids
/// the promotion of that copy. The constraint outlasts the loss of the primary's host, and any scheduler obeys it.
public final class DrbdFence {
    private static final String PREFIX = Replication.FENCE_CONSTRAINT + "-systole-";

    private DrbdFence() {}

    /// @param drbd the id of the primitive
    public static boolean isSet(Element document, String drbd) {
        return constraint(document, drbd).isPresent();
    }

    private static Optional<Element> constraint(Element document, String drbd) {
        return CibValues.entries(document, "constraints")
                .filter(it -> it.id().equals(PREFIX + drbd))
                .findFirst();
    }

    /// Whether [#updated] may have something to change. This needs no scheduler.
    public static boolean mayBeDue(Element document, Collection<DrbdReport> reports) {
        return reports.stream().anyMatch(DrbdFence::isUnfencedAndAhead)
                || CibValues.entries(document, "constraints")
                        .anyMatch(it -> it.id().startsWith(PREFIX));
    }

    private static boolean isUnfencedAndAhead(DrbdReport report) {
        return report.isAhead() && report.fencing() == DrbdReport.Fencing.NONE;
    }

    /// Returns the CIB with the constraints that this host's reports in it call for; its own document if nothing changes.
    public static Element updated(Snapshot cluster, NodeName host) {
        Element changed = cluster.document();
        for (Replication copies : cluster.observe().replications()) {
            DrbdReport report = copies.reports().get(host);
            if (report == null) continue;
            Optional<Element> present = constraint(changed, copies.resource());
            // Only a host with current data may lift it. In a split brain it would stop the other
            // host's VMs.
            if (present.filter(it -> !allows(it, host)).isPresent()
                    || copies.on(host) != Replication.Copy.CURRENT) continue;
            boolean isNeeded =
                    present.isPresent()
                            ? report.link() != DrbdReport.Link.CONNECTED
                                    || !report.lostPeers().isEmpty()
                            : isUnfencedAndAhead(report) && copies.primaries().contains(host);
            if (isNeeded == present.isPresent()) continue;
            changed =
                    CibValues.changingConstraints(
                            changed,
                            all ->
                                    isNeeded
                                            ? all.adding(
                                                    banOfOthers(
                                                            cluster,
                                                            copies.resource(),
                                                            host,
                                                            report))
                                            : all.withChildren(
                                                    all.children().stream()
                                                            .filter(it -> !it.equals(present.get()))
                                                            .toList()));
        }
        return changed;
    }

    private static boolean allows(Element constraint, NodeName host) {
        return constraint
                .selfAndDescendants()
                .anyMatch(it -> it.attribute("value", "").equals(host.value()));
    }

    private static Element banOfOthers(
            Snapshot cluster, String drbd, NodeName host, DrbdReport report) {
        String id = PREFIX + drbd;
        Element rule =
                Element.of(
                        "rule",
                        "id",
                        id + "-rule",
                        "role",
                        "Promoted",
                        "score",
                        "-INFINITY",
                        "boolean-op",
                        "and");
        for (NodeName it : cluster.clusterNodes())
            if (it.equals(host) || report.reaches(it))
                rule =
                        rule.adding(
                                Element.of(
                                        "expression",
                                        "id",
                                        id + "-" + rule.children().size(),
                                        "attribute",
                                        "#uname",
                                        "operation",
                                        "ne",
                                        "value",
                                        it.value()));
        String clone =
                CibValues.entries(cluster.document(), "resources")
                        .filter(top ->
                                top.selfAndDescendants().anyMatch(it -> it.id().equals(drbd)))
                        .findFirst()
                        .orElseThrow()
                        .id();
        return Element.of("rsc_location", "id", id, "rsc", clone).adding(rule);
    }
}
