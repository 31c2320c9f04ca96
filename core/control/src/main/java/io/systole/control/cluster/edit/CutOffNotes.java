package io.systole.control.cluster.edit;

import io.systole.cib.document.Element;
import io.systole.cib.status.CutOffNote;
import io.systole.cib.status.FailedCheck;
import io.systole.model.NodeName;
import java.util.LinkedHashMap;
import java.util.Map;

/// Reads and writes the [CutOffNote]s of the VMs.
public final class CutOffNotes {
    private CutOffNotes() {}

    public static Map<String, CutOffNote> all(Element document) {
        var notes = new LinkedHashMap<String, CutOffNote>();
        ResourceSettings.all(document)
                .forEach(vm -> {
                    CutOffNote note =
                            CutOffNote.parse(ResourceSettings.value(vm, CutOffNote.ATTRIBUTE));
                    if (!note.hosts().isEmpty()) notes.put(vm.id(), note);
                });
        return notes;
    }

    /// Returns the VMs that their migration has cut off until now, each with the host on which it last served.
    public static Map<String, NodeName> origins(Element document) {
        var origins = new LinkedHashMap<String, NodeName>();
        all(document)
                .forEach((vm, note) ->
                        note.origin()
                                .filter(_ ->
                                        ResourceSettings.value(document, vm, FailedCheck.ATTRIBUTE)
                                                        .flatMap(it -> FailedCheck.parse(vm, it))
                                                        .filter(FailedCheck::isCutOff)
                                                        .isPresent()
                                                && !ActiveOnHost.hosts(document, vm).isEmpty())
                                .ifPresent(it -> origins.put(vm, it)));
        return origins;
    }

    public static Element with(Element document, String vm, CutOffNote note) {
        return note.hosts().isEmpty()
                ? ResourceSettings.without(document, vm, CutOffNote.ATTRIBUTE)
                : ResourceSettings.with(document, vm, CutOffNote.ATTRIBUTE, note.format());
    }
}
