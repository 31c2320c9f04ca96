package io.systole.control.request.lifecycle;

import io.systole.control.guest.definition.HostUse;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/// What the options of `systole add` and `systole edit` say about a VM's TPM state and UEFI variables.
///
/// @param directory  the directory for the state copies, if the operator has chosen one
/// @param resets     the saved files to discard, by `--reset-tpm` and `--reset-nvram`
/// @param takesGuest whether `--from-guest` is given: if the guest was started without its saved files, its present
///                   files replace them
/// @param uuids      gives a new UUID for a domain that has none, because its state is stored under that
public record StateOptions(
        Optional<String> directory,
        List<HostUse.Role> resets,
        boolean takesGuest,
        Supplier<UUID> uuids) {
    /// Returns the name of a state file in options and on the hosts.
    static String word(HostUse.Role role) {
        return role == HostUse.Role.NVRAM ? "nvram" : "tpm";
    }
}
