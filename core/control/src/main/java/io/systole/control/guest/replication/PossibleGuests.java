package io.systole.control.guest.replication;

import io.systole.cib.document.Element;
import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.OperationHistories;
import io.systole.cib.status.RecordedMigration;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.PublishedFacts;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.model.AgentName;
import io.systole.model.NodeName;
import io.systole.model.Task;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Finds the VMs whose guests may run on a host, without running the scheduler. The root helper skips those that don't.
final class PossibleGuests {
    private static final long NEVER = Long.MIN_VALUE;

    private PossibleGuests() {}

    /// The histories can lag behind for as long as a transition waits: a guest has arrived before its `migrate_from` begins, and
    /// keeps running between a clean-up and the next probe. So the targets of migrations count, and so does a VM that has
    /// no history here.
    static List<String> on(NodeName host, Element document, Instant now) {
        var histories = OperationHistories.of(document);
        var active = new ActiveOnHost(document, histories);
        Set<String> here = new HashSet<>(active.on(host));
        for (RecordedMigration it : histories.migrations())
            if (it.isDeparture()
                    && it.goesTo(host.value())
                    && active.on(new NodeName(it.source())).contains(it.resource()))
                here.add(it.resource());
        here.addAll(strays(host, document, histories, active, now));
        return vms(document)
                .filter(it -> here.contains(it) || histories.entries(host.value(), it).isEmpty())
                .toList();
    }

    static Stream<String> vms(Element document) {
        return ResourceSettings.all(document)
                .filter(it -> it.is("primitive") && mayBeVm(it))
                .map(Element::id);
    }

    /// Returns the VMs that may have a stray guest here, and have no guest elsewhere. A second guest is left out, because it would
    /// put its images and state in place of the first one's.
    ///
    /// A report takes some seconds, so a VM whose last stop was here counts without one: its guest may have outlived the stop.
    private static Set<String> strays(
            NodeName host,
            Element document,
            OperationHistories histories,
            ActiveOnHost active,
            Instant now) {
        var others =
                CibValues.hosts(document).keySet().stream()
                        .filter(it -> !host.isSame(it.value()))
                        .toList();
        var strays = new HashSet<>(PublishedFacts.runningVms(document, host, now));
        for (String vm : histories.on(host.value()).keySet()) {
            long stop = lastStop(histories, host, vm);
            if (stop != NEVER && others.stream().allMatch(it -> lastStop(histories, it, vm) < stop))
                strays.add(vm);
        }
        for (NodeName other : others) {
            strays.removeAll(active.on(other));
            strays.removeAll(PublishedFacts.runningVms(document, other, now));
        }
        return strays;
    }

    private static long lastStop(OperationHistories histories, NodeName host, String vm) {
        return histories.entries(host.value(), vm).stream()
                .filter(it -> it.is(Task.STOP))
                .mapToLong(HistoryEntry::lastChange)
                .max()
                .orElse(NEVER);
    }

    /// A resource without a type has that of its template.
    private static boolean mayBeVm(Element primitive) {
        return primitive
                .attribute("type")
                .map(it -> new AgentName(primitive.attribute("class", ""), "", it).isLibvirtOrXen())
                .orElse(true);
    }
}
