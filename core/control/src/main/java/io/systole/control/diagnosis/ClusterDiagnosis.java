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

/// Examines a cluster.
public final class ClusterDiagnosis {
    /// Adds what it finds.
    @FunctionalInterface
    private interface Check {
        void examine(DiagnosisContext cluster, Consumer<Finding> found);
    }

    private static final List<Check> CHECKS =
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
                    RoomCheck::examine,
                    LoadDiagnostic::examine,
                    InstallationDiagnostic::examine,
                    ConstraintDiagnostic::examine,
                    CloneDiagnostic::examine,
                    CibDiagnostic::examine);

    /// Hosts times VMs up to which the drain and the loss of each host are tried. That takes some seconds.
    private static final int MOST_TRIED = 2000;

    private ClusterDiagnosis() {}

    /// What `doctor` finds from another machine, which can't ask for the hosts' installations.
    public static List<Finding> of(Fencer fencer, Snapshot snapshot, ClusterStatus status) {
        return of(
                new DiagnosisContext(
                        snapshot,
                        status,
                        HostFencing.of(fencer, snapshot),
                        audit(snapshot, status, Audit.Workers.ONE_BY_ONE),
                        new Reported.Known<>(List.of()),
                        Optional.empty()));
    }

    /// Empty if it would take too long.
    public static Optional<Audit> audit(
            Snapshot snapshot, ClusterStatus status, Audit.Workers workers) {
        return status.hosts().size() * status.machines().size() <= MOST_TRIED
                ? Optional.of(Audit.of(snapshot.cib(), snapshot.policy(), snapshot.now(), workers))
                : Optional.empty();
    }

    /// The worst first.
    public static List<Finding> of(DiagnosisContext cluster) {
        var findings = new ArrayList<>(cluster.dangers().all());
        for (Check check : CHECKS) check.examine(cluster, findings::add);
        findings.sort(Comparator.comparing(Finding::severity));
        return List.copyOf(findings);
    }
}
