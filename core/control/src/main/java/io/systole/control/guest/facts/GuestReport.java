package io.systole.control.guest.facts;

import io.systole.cib.status.OutdatedDisk;
import io.systole.control.guest.definition.DeviceChange;
import java.util.List;

/// The differences between a running guest and its host's copy of the definition. The root helper finds the differences, and
/// [GuestTracker] judges them.
///
/// @param digest   the digest of that copy
/// @param isByHand whether somebody other than Systole has written the copy
/// @param images   the disk images that the copy names, in every form that an `OutdatedDisk` may use
public record GuestReport(
        String vm,
        String digest,
        boolean isByHand,
        List<String> images,
        List<DeviceChange> changes) {
    /// Returns the images to which the guest's block jobs may switch it.
    public List<OutdatedDisk> destinations() {
        return changes.stream()
                .filter(it -> it.kind() == DeviceChange.Kind.MIRROR)
                .map(DeviceChange::asOutdatedDisk)
                .toList();
    }
}
