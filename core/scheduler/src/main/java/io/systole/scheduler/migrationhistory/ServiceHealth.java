package io.systole.scheduler.migrationhistory;

import io.systole.cib.status.FailedCheck;
import java.util.Optional;

/// What the checks of a VM's service have found.
///
/// @param failure     present until a check passes, the VM is started again, or an operator dismisses it
/// @param isNoteStale the meta-attribute does not say that yet. Until it does, the histories must stay
/// @param serviceWait present while the first check after its start has no result
public record ServiceHealth(
        Optional<FailedCheck> failure, boolean isNoteStale, Optional<ServiceWait> serviceWait) {

    /// The meta-attribute with the check that the packaged script runs. The script then keeps the note by itself.
    public static final String CHECK = "service-check";

    public static final ServiceHealth HEALTHY =
            new ServiceHealth(Optional.empty(), false, Optional.empty());
}
