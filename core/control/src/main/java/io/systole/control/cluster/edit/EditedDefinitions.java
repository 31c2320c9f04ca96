package io.systole.control.cluster.edit;

import io.systole.cib.document.Element;
import io.systole.cib.status.OperationHistories;
import io.systole.model.LenientParser;
import io.systole.model.NameList;
import io.systole.model.Task;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/// Tracks the VMs whose definition has been edited since their start. The time of the start can't be looked up later, because a
/// migration erases its record. So each edited VM gets a meta-attribute as a note. `PendingChanges` removes the note when it sees
/// a later start.
public final class EditedDefinitions {
    /// The time of the last edit. It is never removed: its only purpose is to make the edit show in the configuration
    /// history.
    private static final String EDITED = "definition-edited";

    /// The note: the time of an edit that the running guest lacks, in seconds since 1970.
    private static final String NOTE = "systole-edited";

    private EditedDefinitions() {}

    /// Records an edit for the configuration history only, without the note that a restart is needed.
    public static Element withEditRecorded(Element document, String vm, Instant now) {
        return ResourceSettings.with(
                document, vm, EDITED, now.truncatedTo(ChronoUnit.SECONDS).toString());
    }

    /// Records an edit, with the note that the VM needs a restart.
    public static Element withRestartNeeded(Element document, String vm, Instant now) {
        return ResourceSettings.with(
                withEditRecorded(document, vm, now), vm, NOTE, Long.toString(now.getEpochSecond()));
    }

    /// Returns the VMs that still run with their former definition.
    public static List<String> awaitingRestart(Element document) {
        List<String> edited = notedVms(document, Note.DUE);
        if (edited.isEmpty()) return edited;
        var active = ActiveOnHost.in(document);
        var hosts = CibValues.hosts(document).keySet();
        return edited.stream()
                .filter(vm -> hosts.stream().anyMatch(it -> active.on(it).contains(vm)))
                .toList();
    }

    /// Returns the reminder that `status` shows for VMs that await a restart.
    public static Optional<String> reminder(Element document) {
        List<String> vms = awaitingRestart(document);
        if (vms.isEmpty()) return Optional.empty();
        return Optional.of(
                "The definition of %s has changed since the start. To apply it: systole restart %s"
                        .formatted(NameList.and(vms), vms.size() == 1 ? vms.getFirst() : "VM"));
    }

    /// Returns the CIB with one obsolete note removed, if it has any. `PendingChanges` asks again after each change.
    public static Optional<Element> withoutObsoleteNote(Element document) {
        return notedVms(document, Note.OBSOLETE).stream()
                .findFirst()
                .map(it -> ResourceSettings.without(document, it, NOTE));
    }

    /// A note becomes obsolete when its VM is started.
    private enum Note {
        DUE,
        OBSOLETE
    }

    private static List<String> notedVms(Element document, Note wanted) {
        List<Element> noted =
                ResourceSettings.all(document)
                        .filter(it -> ResourceSettings.value(it, NOTE).isPresent())
                        .toList();
        if (noted.isEmpty()) return List.of();
        var histories = OperationHistories.of(document);
        return noted.stream()
                .filter(it -> wanted == (hasStarted(histories, it) ? Note.OBSOLETE : Note.DUE))
                .map(Element::id)
                .toList();
    }

    private static boolean hasStarted(OperationHistories histories, Element vm) {
        long edited =
                LenientParser.integer(ResourceSettings.value(vm, NOTE).orElseThrow()).orElse(0);
        return histories.nodes().stream()
                .flatMap(host -> histories.entries(host, vm.id()).stream())
                .anyMatch(it ->
                        it.task().equals(Task.START)
                                && it.succeeded()
                                && it.lastChange() >= edited);
    }
}
