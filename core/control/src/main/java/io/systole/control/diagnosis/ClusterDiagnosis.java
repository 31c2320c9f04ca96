package io.systole.control.diagnosis;

import io.systole.control.Fencer;
import io.systole.control.report.Reported;
import io.systole.control.status.ClusterStatus;
import io.systole.control.status.HostFencing;
import io.systole.control.view.Snapshot;
import io.systole.simulator.audit.Audit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Runs all diagnostics of `systole doctor`, and collects their [Finding]s.
public final class ClusterDiagnosis {
    /// A diagnostic: looks for one kind of risk, and passes its findings to `found`.
    @FunctionalInterface
    private interface Diagnostic {
        void examine(DiagnosisContext cluster, Consumer<Finding> found);
    }

    private static final List<Diagnostic> DIAGNOSTICS =
            List.of(
                    DomainDiagnostic::examine,
                    HostLossDiagnostic::examine,
                    FencingDiagnostic::examine,
                    OptionDiagnostic::examine,
                    DrainDiagnostic::examine,
                    VmDiagnostic::examine,
                    AgentDiagnostic::examine,
                    FalseAlarmDiagnostic::examine,
                    PrecheckDiagnostic::examine,
                    CapacityDiagnostic::examine,
                    PlatformDiagnostic::examine,
                    LoadDiagnostic::examine,
                    InstallationDiagnostic::examine,
                    VersionDiagnostic::examine,
                    ConstraintDiagnostic::examine,
                    CloneDiagnostic::examine,
                    MountDiagnostic::examine,
                    CibDiagnostic::examine);

    /// The largest product of hosts and VMs for which each host's drain and loss are simulated. That takes some seconds.
    private static final int MAX_AUDIT_SIZE = 2000;

    private ClusterDiagnosis() {}

    /// Returns the findings for a client outside the cluster, which can't query what is installed on the hosts.
    public static List<Finding> of(Fencer fencer, Snapshot snapshot, ClusterStatus status) {
        return of(
                new DiagnosisContext(
                        snapshot,
                        status,
                        HostFencing.of(fencer, snapshot),
                        audit(snapshot, status, Audit.Workers.ONE_BY_ONE),
                        /* schedulers= */ new Reported.Known<>(List.of()),
                        /* isRecorded= */ Optional.empty()));
    }

    /// Simulates the drain and the loss of each host. Returns nothing if that would take too long.
    public static Optional<Audit> audit(
            Snapshot snapshot, ClusterStatus status, Audit.Workers workers) {
        return status.hosts().size() * status.vms().size() <= MAX_AUDIT_SIZE
                ? Optional.of(
                        Audit.of(
                                snapshot.afterRunningWork().cib(),
                                snapshot.policy(),
                                snapshot.now(),
                                workers))
                : Optional.empty();
    }

    /// Returns all findings, the worst first.
    public static List<Finding> of(DiagnosisContext cluster) {
        var findings = new ArrayList<>(cluster.stateDiagnostic().all());
        for (Diagnostic diagnostic : DIAGNOSTICS) diagnostic.examine(cluster, findings::add);
        findings.sort(Comparator.comparing(Finding::severity));
        return List.copyOf(findings);
    }
}
