package io.systole.control.guest.facts;

import io.systole.cib.document.Element;
import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.HistoryOrder;
import io.systole.cib.status.HostFact;
import io.systole.cib.status.HostFact.DomainState;
import io.systole.cib.status.OperationHistories;
import io.systole.cib.status.RecordedMigration;
import io.systole.cib.status.RecordedPresence;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.CibValues;
import io.systole.model.NodeName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Selects the states of one host's domains that the scheduler must know, as [HostFact.Domain]s. A state is reported if
///
/// - the histories show the VM on this host, but its domain is absent or incomplete, or
/// - this host has a domain, and the histories leave open whether that or another host's is the VM.
///
/// Each change of a report aborts the running transition. So nothing changes while the VM is started, stopped or migrated,
/// and a failed migration that leaves nothing on its target causes no report. Nor does a guest that is only paused.
public final class DomainStateFinder {
    private final NodeName host;
    private Map<String, HostFact.Domain> reports = Map.of();

    /// The CIB of the last update, and its index.
    private Element document = Element.of("cib");

    private OperationHistories histories = OperationHistories.of(document);

    public DomainStateFinder(NodeName host) {
        this.host = host;
    }

    public List<HostFact.Domain> reports() {
        return List.copyOf(reports.values());
    }

    /// Withdraws all reports, because the hypervisor does not answer.
    public void forget() {
        reports = Map.of();
    }

    /// Updates the reports from one listing of the domains.
    ///
    /// @param before the CIB before the hypervisor was asked
    /// @param after  the CIB after its answer
    /// @param states by VM. A VM whose state is unknown is left out, and never given as absent
    public void update(Element before, Element after, Map<String, DomainState> states) {
        OperationHistories earlier = read(before);
        read(after);
        var next = new LinkedHashMap<String, HostFact.Domain>();
        states.forEach((vm, state) -> report(vm, state, earlier).ifPresent(it -> next.put(vm, it)));
        reports = next;
    }

    private OperationHistories read(Element cib) {
        if (cib != document) histories = OperationHistories.of(cib);
        document = cib;
        return histories;
    }

    private Optional<HostFact.Domain> report(
            String vm, DomainState state, OperationHistories earlier) {
        Optional<HostFact.Domain> former = Optional.ofNullable(reports.get(vm));
        boolean isNeeded = isNeeded(vm, state);
        if (!isNeeded && former.isEmpty()) return former;
        String mark = histories.mark(vm);
        List<HistoryEntry> pending = pending(vm);
        // The listing may be older than the histories, or an operation is changing the domain.
        if (!mark.equals(earlier.mark(vm)) || !pending.stream().allMatch(HistoryEntry::isProbe))
            return former;
        // The result of a probe would outdate a renewal at once. A new state is reported all the
        // same, because a probe on
        // a host that has just been lost never ends.
        if (!pending.isEmpty() && former.filter(it -> it.state() == state).isPresent())
            return former;
        return Optional.of(new HostFact.Domain(vm, state, mark)).filter(_ -> isNeeded);
    }

    private boolean isNeeded(String vm, DomainState state) {
        RecordedPresence here = presence(host.value(), vm);
        return switch (state) {
            case ABSENT -> here.isActive() && pending(vm).isEmpty();
            case INCOMPLETE -> here.isActive() || isTargetOfBrokenMigration(vm);
            case RUNNING, PAUSED, SENDING ->
                    here.isActive() ? hasRival(vm, here) : isTargetOfBrokenMigration(vm);
        };
    }

    /// Whether another host's history shows the VM, too. That of an offline host casts no doubt on a start or an arrival
    /// here. Without fencing it stays until the host returns.
    private boolean hasRival(String vm, RecordedPresence here) {
        return histories.nodes().stream()
                        .filter(it -> !host.isSame(it) && presence(it, vm).isActive())
                        .anyMatch(it -> here == RecordedPresence.FOUND || isOnline(it))
                || (here == RecordedPresence.FOUND && isTargetOfBrokenMigration(vm));
    }

    /// Whether a migration to this host has failed or lost its source, and the source may still have the VM.
    private boolean isTargetOfBrokenMigration(String vm) {
        for (RecordedMigration it : histories.migrations(vm)) {
            if (!it.isDeparture() || !it.goesTo(host.value())) continue;
            boolean isBroken = it.hasFailed() || (it.isPending() && !isOnline(it.host()));
            if (isBroken && isLatestChange(it)) return true;
        }
        return false;
    }

    /// Whether the source has not started, stopped or migrated the VM since.
    private boolean isLatestChange(RecordedMigration departure) {
        return histories.entries(departure.host(), departure.resource()).stream()
                .filter(it -> it.task().changesState() && it.callId() != departure.entry().callId())
                .noneMatch(it -> HistoryOrder.isNewer(it, departure.entry()));
    }

    /// Returns the VM's operations that are running on hosts that are online.
    private List<HistoryEntry> pending(String vm) {
        return histories.nodes().stream()
                .flatMap(node ->
                        histories.entries(node, vm).stream()
                                .filter(it -> ActiveOnHost.isPending(it) && isOnline(node)))
                .toList();
    }

    private RecordedPresence presence(String node, String vm) {
        return RecordedPresence.of(histories.entries(node, vm));
    }

    private boolean isOnline(String node) {
        return CibValues.isOnline(document, new NodeName(node));
    }
}
