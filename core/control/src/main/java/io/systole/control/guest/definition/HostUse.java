package io.systole.control.guest.definition;

import io.systole.model.NameList;
import java.util.List;

/// A file, device or bridge of the host that a guest uses.
///
/// @param source an absolute path, `POOL/VOLUME`, the name of a bridge, or the description of a [Role#HOST_DISK]
public record HostUse(Role role, String source) {
    public enum Role {
        /// A disk that the guest writes to.
        DISK,
        /// A disk that is a device of one host, and has no path. Another host would take a different disk for it.
        HOST_DISK,
        /// A directory that the guest writes to.
        DIRECTORY,
        /// A backing file, an ISO image, a kernel or firmware. Each host may have a copy of its own.
        READ_ONLY,
        /// An image that the guest can start without.
        OPTIONAL,
        /// The UEFI variables. libvirt creates the file if it is missing.
        NVRAM,
        /// The state of an emulated TPM. libvirt creates a new one if it is missing.
        TPM_STATE,
        BRIDGE
    }

    /// Returns whether this is a file or device without which the guest can't start.
    public boolean isRequiredFile() {
        return isData() || role == Role.READ_ONLY;
    }

    /// Returns whether all hosts must see the same content.
    public boolean isData() {
        return role == Role.DISK || role == Role.DIRECTORY;
    }

    public boolean isState() {
        return role == Role.NVRAM || role == Role.TPM_STATE;
    }

    /// Describes the state files, such as "UEFI variables and TPM state".
    public static String describeState(List<HostUse> files) {
        return NameList.and(
                files.stream()
                        .map(it -> it.role == Role.NVRAM ? "UEFI variables" : "TPM state")
                        .distinct()
                        .toList());
    }
}
