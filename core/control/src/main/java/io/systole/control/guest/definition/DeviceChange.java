package io.systole.control.guest.definition;

import io.systole.cib.status.OutdatedDisk;

/// One difference in devices, memory or CPUs between a VM's definition and its running guest, or between two definitions.
///
/// @param key     names the device in one word, such as `disk:vda`
/// @param defined describes the device in the definition; empty if only the guest has the device
/// @param used    describes the device in the guest; empty if only the definition has the device
public record DeviceChange(Kind kind, String key, String defined, String used) {
    public enum Kind {
        /// The guest writes to another image, as after a snapshot, a commit or a pivot.
        IMAGE,
        /// Like [#IMAGE], and the defined image is a backing file of the used one.
        OVERLAY,
        /// A block job writes to another image, to which the guest may switch at any moment.
        MIRROR,
        /// A read-only drive has another image.
        MEDIUM,
        /// A device, memory or CPUs were added or removed.
        HARDWARE
    }

    /// Returns whether a start from the definition would lose what the guest has written.
    public boolean isOfImage() {
        return kind == Kind.IMAGE || kind == Kind.OVERLAY;
    }

    /// Converts a change for which [#isOfImage] holds, or a [Kind#MIRROR].
    public OutdatedDisk asOutdatedDisk() {
        return new OutdatedDisk(
                key.substring(key.indexOf(':') + 1), defined, used, kind != Kind.MIRROR);
    }

    public static String keyOfDisk(String target) {
        return "disk:" + target;
    }

    /// Describes what the guest has, such as "4 CPUs instead of 2 CPUs".
    public String describe() {
        if (defined.isEmpty()) return used;
        return used.isEmpty() ? "not " + defined : used + " instead of " + defined;
    }
}
