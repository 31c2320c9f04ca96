package io.systole.control.checkup;

import io.systole.cib.document.Element;
import io.systole.control.report.Reported;
import io.systole.control.status.ClusterStatus;
import io.systole.control.status.HostFencing;
import io.systole.control.view.Snapshot;
import io.systole.simulator.audit.Audit;
import java.util.List;
import java.util.Optional;

/// What a checkup looks at.
///
/// @param audit      missing if it would take too long
/// @param schedulers of the hosts that are online
/// @param isRecorded whether `systoled` starts with the host on which this is asked, if that is known
public record Examined(
        Snapshot snapshot,
        ClusterStatus status,
        List<HostFencing> fencing,
        Optional<Audit> audit,
        Reported<List<InstalledScheduler>> schedulers,
        Optional<Boolean> isRecorded) {

    Element document() {
        return snapshot.document();
    }
}
