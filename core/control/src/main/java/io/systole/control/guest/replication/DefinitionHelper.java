package io.systole.control.guest.replication;

import io.systole.cib.status.DefinitionVersion;
import io.systole.cib.status.OutdatedDisk;
import io.systole.control.guest.facts.CopyReport;
import io.systole.control.guest.facts.GuestReport;
import io.systole.control.guest.migration.PrecheckResult;
import io.systole.model.NodeName;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/// What [GuestFollower] and [CopyRepairer] ask of their host's root helper, real or simulated. A request that fails may have been
/// carried out all the same.
public interface DefinitionHelper {
    record Inspection(List<GuestReport> reports, List<PrecheckResult> findings) {
        static final Inspection NONE = new Inspection(List.of(), List.of());
    }

    /// @param errors why a copy could not be read or fetched
    record Copies(List<CopyReport> reports, List<String> errors) {}

    /// @param lacking the hosts that don't have the version
    record NewVersion(DefinitionVersion version, List<NodeName> lacking) {}

    /// Returns the helper's systemd unit, for messages.
    String unit();

    /// Compares the guests that run here with their definitions, and saves their TPM state and UEFI variables.
    Inspection inspect(List<String> vms) throws IOException;

    /// Compares this host's copies with these versions, by VM.
    Copies compare(Map<String, DefinitionVersion> versions) throws IOException;

    /// Like [#compare], but first gets the versions, or later ones, from the first of the `sources` that has them.
    Copies fetch(Map<String, DefinitionVersion> versions, List<NodeName> sources)
            throws IOException;

    /// Compares the images in this host's copy with those on the first of the `witnesses` that has `current` or a later version.
    /// It also undoes a move of the state directory that only this host knows of.
    ///
    /// @return the disks that differ, with the witness's image as the used one; none if no witness has such a version
    List<OutdatedDisk> compareImages(String vm, DefinitionVersion current, List<NodeName> witnesses)
            throws IOException;

    /// @param disks  for each VM that could be examined
    /// @param errors why the others could not
    record NewerDisks(Map<String, List<OutdatedDisk>> disks, List<String> errors) {}

    /// Looks for images with later writes than those in this host's copies; see `NewerImages`.
    NewerDisks findNewerImages(List<String> vms) throws IOException;

    /// Writes the version after `current` on this host and its `peers`. In it, `devices` have the images that the guest uses.
    NewVersion follow(
            String vm, DefinitionVersion current, List<String> devices, List<NodeName> peers)
            throws IOException;
}
