package io.systole.control.cluster.workflow;

import io.systole.cib.document.Element;
import io.systole.cib.status.CutOffNote;
import io.systole.cib.status.FailedCheck;
import io.systole.cib.status.OperationHistories;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.report.ServiceReport;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.scheduler.facts.migrationhistory.ArrivalMonitor;
import io.systole.scheduler.facts.service.ServiceHealth;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// Reads and writes the meta-attributes that mark VMs whose service check has failed. The script `check-guest` writes most of
/// these notes; this class adds the failures that only an operation history shows, and removes outdated notes.
public final class FailedCheckNotes {

    private FailedCheckNotes() {}

    /// Returns all noted failures, including those of VMs that have stopped since.
    public static List<FailedCheck> noted(Element document) {
        return ResourceSettings.all(document)
                .flatMap(resource ->
                        resource.children("meta_attributes")
                                .flatMap(block -> block.children("nvpair"))
                                .filter(pair ->
                                        pair.attribute("name", "").equals(FailedCheck.ATTRIBUTE))
                                .flatMap(pair ->
                                        FailedCheck.parse(
                                                resource.id(), pair.attribute("value", ""))
                                                .stream()))
                .toList();
    }

    public static Element with(Element document, FailedCheck failure) {
        return ResourceSettings.with(
                document, failure.resource(), FailedCheck.ATTRIBUTE, failure.format());
    }

    /// Removes the notes about all parts of the resource.
    public static Element without(Element document, String resource) {
        Element changed = document;
        for (String part : ResourceSettings.primitives(document, resource))
            changed = ResourceSettings.without(changed, part, FailedCheck.ATTRIBUTE);
        return changed;
    }

    /// Like [#without], for a clean-up. The note of a regular check stays, because it ends only when the check passes.
    public static Element dismissed(Element document, String resource) {
        Element changed = document;
        for (String part : ResourceSettings.primitives(document, resource))
            changed =
                    withoutBlame(
                            CheckSettings.isRegular(document, part)
                                    ? changed
                                    : without(changed, part),
                            part);
        return changed;
    }

    /// Returns the CIB in which no host is avoided for what has happened to this VM.
    static Element withoutBlame(Element document, String vm) {
        Element changed = document;
        for (String note : List.of(CutOffNote.ATTRIBUTE, CutOffNote.NETWORK_LOST))
            if (ResourceSettings.value(changed, vm, note).isPresent())
                changed = ResourceSettings.without(changed, vm, note);
        for (FailedCheck it : noted(document))
            if (it.resource().equals(vm) && it.blamesHost())
                changed =
                        with(
                                changed,
                                new FailedCheck(
                                        vm,
                                        it.host(),
                                        it.at(),
                                        FailedCheck.Occasion.OTHER,
                                        it.hasRun(),
                                        it.output()));
        return changed;
    }

    /// Returns the next step for the operator, as sentences.
    public static String advice(Snapshot cluster, FailedCheck failure) {
        String vm = failure.resource();
        if (Restart.isStopping(cluster.document(), vm)) return "It is being restarted.";
        Optional<CheckSettings> check =
                CheckSettings.of(cluster.document(), vm).filter(it -> it.isRegular());
        if (check.isEmpty()) return failure.advice();
        if (!failure.hasRun()) return "Repair the check. To try it: systole check " + vm;
        if (failure.occasion() == FailedCheck.Occasion.OUTSIDE)
            return "Check the guests' network on %s, and on each host that can't reach it: the fault may be on either side."
                    .formatted(failure.host());
        var reports = cluster.hostReports(ServiceReport.TYPE);
        Optional<String> kept =
                Optional.ofNullable(ServiceReport.withheldRestarts(reports).get(vm));
        if (kept.isEmpty()
                && check.get().restartAfter().isPresent()
                && ServiceReport.byHost(reports).containsKey(failure.host()))
            return "It is restarted when its check has failed for %d s. To prevent that: systole check %s --pause 1h"
                    .formatted(check.get().restartAfter().get().toSeconds(), vm);
        return kept.map(it -> it + " ").orElse("")
                + "Repair the service in the guest, or restart it (a dead guest with --hard): systole restart "
                + vm;
    }

    /// Whether any note exists, or a history has a failed check after a migration. Only then can [#due] find a change. This
    /// test does not run the scheduler.
    public static boolean exist(Element document) {
        var histories = OperationHistories.of(document);
        return !noted(document).isEmpty()
                || histories.nodes().stream()
                        .flatMap(host -> histories.on(host).values().stream())
                        .flatMap(List::stream)
                        .anyMatch(it -> it.hasFailed() && ArrivalMonitor.isResult(it));
    }

    /// Returns the CIB with the notes that the histories call for, or empty if they are up to date.
    public static Optional<Element> due(Snapshot cluster) {
        Element changed = cluster.document();
        // `staleNotes` maps each VM with a missing or outdated note to the failure that the note
        // should record, or to empty if the note should be removed.
        for (var note : cluster.observe().staleNotes().entrySet())
            changed =
                    note.getValue().isPresent()
                            ? with(changed, note.getValue().get())
                            : without(changed, note.getKey());
        return Optional.of(changed)
                .filter(it -> !CibValues.hasSameConfiguration(it, cluster.document()));
    }

    /// Whether a VM with a service check is moving, or has yet to be checked where it has arrived.
    public static boolean isAnyAwaited(ClusterView view, Collection<String> vms) {
        var observed = view.snapshot().observe();
        if (view.snapshot().clusterNodes().stream()
                .anyMatch(it ->
                        !Collections.disjoint(view.snapshot().arrivalWatches(it).keySet(), vms)))
            return true;
        return !view.isSettled()
                && vms.stream()
                        .filter(it ->
                                observed.metaAttribute(it, ServiceHealth.CHECK)
                                        .or(() -> observed.metaAttribute(it, ArrivalMonitor.NAME))
                                        .isPresent())
                        .anyMatch(it -> !view.isSettled(it));
    }
}
