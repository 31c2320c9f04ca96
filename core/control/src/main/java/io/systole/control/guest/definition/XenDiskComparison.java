package io.systole.control.guest.definition;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Compares the disks of a guest that runs under `xl` with its definition. They differ after `xl block-attach` or `xl block-detach`.
public final class XenDiskComparison {
    private XenDiskComparison() {}

    /// Returns the disks that only the guest has, and the writable ones that only the definition has.
    ///
    /// @param used the guest's disks, as Xen names them: paths, or the targets of scripts such as DRBD's
    public static List<DeviceChange> between(Definition defined, List<String> used) {
        var changes = new ArrayList<DeviceChange>();
        for (HostUse use : defined.uses())
            if (use.role() == HostUse.Role.DISK && !used.contains(use.source()))
                changes.add(change(use.source(), /* isAttached= */ false));
        // The targets of scripts are not among the parsed uses, so each disk is searched for in the
        // text, without its comment lines.
        String settings = defined.text().replaceAll("(?m)^\\h*#.*", "");
        for (String disk : used)
            if (!disk.isEmpty()
                    && !Pattern.compile("[\"':=,\\s]" + Pattern.quote(disk) + "\\s*[\"',]")
                            .matcher(settings)
                            .find()) changes.add(change(disk, /* isAttached= */ true));
        return changes;
    }

    /// Describes one difference. The target of a script may hold a password, so only paths are shown, and the key is a
    /// hash.
    ///
    /// @param isAttached true if only the guest has the disk, false if only the definition has it
    private static DeviceChange change(String disk, boolean isAttached) {
        String label = disk.startsWith("/") ? "the disk " + disk : "a disk from the network";
        return new DeviceChange(
                DeviceChange.Kind.HARDWARE,
                DeviceChange.keyOfDisk(Integer.toHexString(disk.hashCode())),
                /* defined= */ isAttached ? "" : label,
                /* used= */ isAttached ? label : "");
    }
}
