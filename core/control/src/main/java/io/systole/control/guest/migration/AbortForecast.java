package io.systole.control.guest.migration;

import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.HistoryOrder;
import io.systole.cib.status.RecordedPresence;
import io.systole.cib.status.ResourceHistory;
import io.systole.cib.status.TransitionKey;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.ExitCode;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.scheduler.facts.migrationhistory.HiddenOperation;
import io.systole.scheduler.placement.observe.RunningMigration;
import io.systole.simulator.forecast.Forecast;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Predicts the CIB after the running migrations have been aborted and the hosts probed, for [BlockedWork].
///
/// Each migrating VM is at rest on its source there. A history that a clean-up, a join or the restart of a controller has erased
/// is replaced by its last known state if the resource was active, because the probes will most likely confirm that.
public final class AbortForecast {
    /// The interval of an invented monitor, in milliseconds.
    private static final String INTERVAL = "1";

    /// The last known histories of the online hosts, by the ids of host and resource.
    private Map<String, Map<String, Element>> histories = Map.of();

    private Element latest;

    AbortForecast(Element first) {
        latest = first;
        changed(first);
    }

    /// Processes a changed CIB.
    void changed(Element document) {
        var known = new HashMap<String, Map<String, Element>>();
        for (Element state : CibValues.onlineNodeStates(document).toList()) {
            var erased = new LinkedHashMap<>(histories.getOrDefault(state.id(), Map.of()));
            var own = new LinkedHashMap<String, Element>();
            for (Element history : ResourceHistory.elementsIn(state))
                own.put(history.id(), better(erased.remove(history.id()), history));
            // A resource that was stopped or blocked may start after its clean-up. Without the
            // section for histories, the host is in the middle of a rewrite.
            if (state.child("lrm").isPresent())
                erased.values().removeIf(it -> !isActive(it) || endsWithFailedStop(it));
            own.putAll(erased);
            known.put(state.id(), own);
        }
        histories = known;
        latest = document;
    }

    /// Returns the present history, unless a rewrite may have erased a running `migrate_to` from it.
    private static Element better(@Nullable Element known, Element present) {
        if (known == null || known == present) return present;
        List<HistoryEntry> entries = ResourceHistory.of(present).entries();
        boolean hasEnded =
                ResourceHistory.pendingDepartureIn(known)
                        .map(it -> it.attribute("transition-key"))
                        .filter(key ->
                                entries.stream()
                                        .anyMatch(it -> it.attribute("transition-key").equals(key)))
                        .isPresent();
        return !hasEnded && HiddenOperation.mayBeDeparture(entries) ? known : present;
    }

    private static boolean isActive(Element history) {
        return ResourceHistory.pendingDepartureIn(history).isPresent()
                || RecordedPresence.of(ResourceHistory.of(history).entries()).isActive();
    }

    private static boolean endsWithFailedStop(Element history) {
        return HistoryOrder.newest(ResourceHistory.of(history).entries(), _ -> true)
                .filter(it -> it.task().equals(Task.STOP) && it.hasFailed())
                .isPresent();
    }

    /// Returns the VMs whose `migrate_to` is running, as far as that is known.
    Set<String> migrating() {
        return histories.values().stream()
                .flatMap(own -> own.values().stream())
                .filter(history -> ResourceHistory.pendingDepartureIn(history).isPresent())
                .map(Element::id)
                .collect(Collectors.toSet());
    }

    Element document() {
        return latest.changingChild(
                "status",
                status ->
                        status.withChildren(
                                status.children().stream().map(this::withHistories).toList()));
    }

    private Element withHistories(Element state) {
        Map<String, Element> own = histories.get(state.id());
        if (own == null) return state;
        List<Element> atRest = own.values().stream().map(AbortForecast::atRest).toList();
        return TreeEdit.without(state, it -> it.is("lrm"))
                .adding(
                        Element.of("lrm", "id", state.id())
                                .adding(Element.of("lrm_resources").withChildren(atRest)));
    }

    /// Returns the running migrations that `systoled` can abort. It does so if they are cancelled, or would keep a fencing waiting.
    public static Stream<RunningMigration> abortable(Snapshot cluster) {
        return AbortPolicy.candidates(cluster).stream()
                .filter(it ->
                        AbortPolicy.obstacle(it, cluster).isEmpty()
                                && cluster.reports().prechecks().boot(it.source()).isPresent());
    }

    /// Returns the CIB in which the running migrations of these VMs have been aborted.
    public static Element aborted(Element document, List<String> vms) {
        return vms.isEmpty()
                ? document
                : document.changingChild(
                        "status",
                        status ->
                                TreeEdit.each(
                                        status,
                                        it -> it.is("lrm_resource") && vms.contains(it.id()),
                                        AbortForecast::atRest));
    }

    /// Returns the forecast for the loss of these hosts.
    public static Forecast withLost(Snapshot cluster, List<NodeName> lost) {
        List<String> vms = abortable(cluster).map(RunningMigration::resource).toList();
        return (vms.isEmpty() ? cluster : cluster.with(aborted(cluster.document(), vms)))
                .forecast()
                .withLost(lost);
    }

    /// Replaces a running `migrate_to` by a recurring monitor that has found the VM. A probe would not do: the entry has the
    /// digest of the migration's parameters, so the VM would seem to need a restart.
    private static Element atRest(Element history) {
        Element departure = ResourceHistory.pendingDepartureIn(history).orElse(null);
        if (departure == null) return history;
        long lastCall =
                ResourceHistory.of(history).entries().stream()
                        .mapToLong(HistoryEntry::callId)
                        .reduce(0, Math::max);
        var key = new TransitionKey(/* action= */ 0, /* transition= */ 0, ExitCode.OK, "forecast");
        Element monitor =
                departure
                        .with("operation", Task.MONITOR.toString())
                        .with("operation_key", history.id() + "_monitor_" + INTERVAL)
                        .with("interval", INTERVAL)
                        .with("transition-key", key.toString())
                        .with("transition-magic", "0:0;" + key)
                        .with("call-id", Long.toString(lastCall + 1))
                        .with("rc-code", "0")
                        .with("op-status", "0");
        return history.replacing(departure, monitor);
    }
}
