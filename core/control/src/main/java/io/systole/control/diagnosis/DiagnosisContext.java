package io.systole.control.diagnosis;

import io.systole.cib.document.Element;
import io.systole.control.report.Reported;
import io.systole.control.status.ClusterStatus;
import io.systole.control.status.HostFencing;
import io.systole.control.status.NextStep;
import io.systole.control.view.Snapshot;
import io.systole.simulator.audit.Audit;
import io.systole.simulator.remedy.Advisor;
import io.systole.simulator.remedy.Remedy;
import io.systole.simulator.remedy.RemedyFactory;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// The input that all diagnostics of `systole doctor` share.
///
/// @param fencing    for each host, whether it can be fenced
/// @param audit      the simulated drain and loss of each host; empty if that would take too long
/// @param schedulers the schedulers of the online hosts
/// @param isRecorded whether `systoled` starts at boot on the local host, if that is known
/// @param advisor    simulates a fix before it is suggested
public record DiagnosisContext(
        Snapshot snapshot,
        ClusterStatus status,
        List<HostFencing> fencing,
        Optional<Audit> audit,
        Reported<List<InstalledScheduler>> schedulers,
        Optional<Boolean> isRecorded,
        Advisor advisor) {
    public DiagnosisContext(
            Snapshot snapshot,
            ClusterStatus status,
            List<HostFencing> fencing,
            Optional<Audit> audit,
            Reported<List<InstalledScheduler>> schedulers,
            Optional<Boolean> isRecorded) {
        this(
                snapshot,
                status,
                fencing,
                audit,
                schedulers,
                isRecorded,
                Advisor.of(snapshot.schedule(), quorumOutlastsLoss(snapshot)));
    }

    /// Two hosts keep the quorum after a loss only with `two_node` or a quorum device.
    static boolean quorumOutlastsLoss(Snapshot cluster) {
        return cluster.clusterNodes().size() != 2
                || cluster.votes().filter(it -> it.isTwoNode() || it.device() > 0).isPresent();
    }

    /// Returns the change as a next step, if the [Advisor]'s simulation accepts it.
    NextStep checked(Function<RemedyFactory, Stream<Remedy>> change) {
        return NextStep.checked(() -> advisor.confirm(change));
    }

    ClusterStateDiagnostic stateDiagnostic() {
        return new ClusterStateDiagnostic(snapshot, fencing, advisor);
    }

    Element document() {
        return snapshot.document();
    }
}
