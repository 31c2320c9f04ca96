package io.systole.control.guest.replication;

import io.systole.cib.document.Element;
import io.systole.cib.status.CleanStop;
import io.systole.cib.status.OperationHistories;
import io.systole.cib.status.OutdatedDisk;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.DefinitionNotes;
import io.systole.control.guest.facts.GuestReport;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The block jobs that a host has seen lately. A guest may switch to a job's destination at any moment, so the note of that destination
/// is only withdrawn if the host has watched the guest until its [CleanStop]. For example, it stays if `systoled` hangs while a script
/// pivots the disk, and the VM is stopped a minute later.
final class WatchedBlockJobs {
    private record Sighting(List<OutdatedDisk> destinations, Instant at) {}

    private final Map<String, Sighting> sightings = new LinkedHashMap<>();

    /// @param askedAt when the inspection began
    void record(List<GuestReport> reports, Instant askedAt) {
        for (GuestReport report : reports) {
            List<OutdatedDisk> destinations = report.destinations();
            if (destinations.isEmpty()) sightings.remove(report.vm());
            else sightings.put(report.vm(), new Sighting(destinations, askedAt));
        }
    }

    /// Returns the CIB without the destinations of the jobs that a stop has ended.
    Element withoutEnded(Element document, Instant now) {
        sightings
                .values()
                .removeIf(it -> Duration.between(it.at, now).abs().compareTo(CleanStop.GRACE) > 0);
        Element changed = document;
        for (var it : sightings.entrySet()) {
            String vm = it.getKey();
            if (!ActiveOnHost.hosts(document, vm).isEmpty()
                    || CleanStop.of(OperationHistories.of(document), vm, now).isEmpty()) continue;
            DefinitionNotes notes = DefinitionNotes.of(changed, vm);
            var disks = new ArrayList<>(notes.outdatedDisks());
            disks.removeAll(it.getValue().destinations);
            changed = notes.withOutdatedDisks(disks).in(changed, vm);
        }
        return changed;
    }
}
