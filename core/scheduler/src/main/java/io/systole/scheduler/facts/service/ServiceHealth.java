package io.systole.scheduler.facts.service;

import io.systole.cib.status.FailedCheck;
import java.util.Optional;

/// The state of the service inside a VM, according to its service checks.
///
/// @param failure     present until a check passes, the VM is started again, or an operator dismisses it
/// @param isNoteStale the meta-attribute that records the failure is not up to date. Until it is updated, the histories must be
///                    kept
/// @param serviceWait present while the first check after the VM's start has no result
public record ServiceHealth(
        Optional<FailedCheck> failure, boolean isNoteStale, Optional<ServiceWait> serviceWait) {

    /// The meta-attribute that configures the service check for the script `check-guest`. If it is set, the script records
    /// failures itself.
    public static final String CHECK = "service-check";

    public static final ServiceHealth HEALTHY =
            new ServiceHealth(Optional.empty(), /* isNoteStale= */ false, Optional.empty());
}
