package io.systole.control.replication;

import io.systole.cib.status.DefinitionVersion;
import io.systole.cib.status.OutdatedDisk;
import io.systole.control.definition.Definition;
import io.systole.control.definition.DomainComparison;
import io.systole.control.edit.DefinitionNotes;
import io.systole.model.NodeName;
import java.util.List;
import java.util.Optional;

/// A version of a definition that `systole edit` has written on the hosts, and is yet to record in the CIB.
///
/// @param lacking         the hosts that have not received it
/// @param acceptsOutdated whether the operator lets the VM start on an outdated disk
public record WrittenEdit(
        Definition definition,
        DefinitionVersion version,
        List<NodeName> lacking,
        boolean acceptsOutdated) {
    /// Returns the VM's notes with this version recorded. If the version is recorded already, a lacking host that the notes
    /// no longer list as outdated is not listed again.
    public DefinitionNotes appliedTo(DefinitionNotes notes) {
        boolean isRecorded = notes.version().equals(Optional.of(version));
        return notes.withVersion(
                        version,
                        lacking.stream()
                                .filter(it -> !isRecorded || notes.outdatedHosts().contains(it))
                                .toList())
                .withOutdatedDisks(stillOutdated(notes, definition, acceptsOutdated));
    }

    /// Returns the disks that this definition leaves outdated; none if the operator has accepted them.
    public static List<OutdatedDisk> stillOutdated(
            DefinitionNotes notes, Definition definition, boolean isAccepted) {
        return notes.outdatedDisks().stream()
                .filter(it -> !isAccepted && DomainComparison.isOutdated(definition, it))
                .toList();
    }
}
