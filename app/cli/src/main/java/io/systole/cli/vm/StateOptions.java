package io.systole.cli.vm;

import io.systole.control.definition.HostUse;
import java.util.List;
import java.util.Optional;

/// What the options of `systole add` and `systole edit` say about a VM's TPM state and UEFI variables.
///
/// @param directory  for the copies, if the operator has chosen one
/// @param resets     the saved files that are given up
/// @param takesGuest whether the running guest's files replace the copies, even if it was started without them
record StateOptions(Optional<String> directory, List<HostUse.Role> resets, boolean takesGuest) {
    static StateOptions in(Optional<String> directory) {
        return new StateOptions(directory, List.of(), false);
    }

    /// Returns the name of a state file in options and on the hosts.
    static String word(HostUse.Role role) {
        return role == HostUse.Role.NVRAM ? "nvram" : "tpm";
    }
}
