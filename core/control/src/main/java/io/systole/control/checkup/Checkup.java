package io.systole.control.checkup;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/// Examines a cluster.
public final class Checkup {
    /// Adds what it finds.
    @FunctionalInterface
    private interface Check {
        void examine(Examined cluster, Consumer<Finding> found);
    }

    private static final List<Check> CHECKS =
            List.of(
                    DomainCheck::examine,
                    HostLossCheck::examine,
                    FencingCheck::examine,
                    OptionCheck::examine,
                    MaintenanceCheck::examine,
                    MachineCheck::examine,
                    AlarmCheck::examine,
                    MigrationCheck::examine,
                    RoomCheck::examine,
                    LoadCheck::examine,
                    InstallationCheck::examine,
                    ConstraintCheck::examine,
                    DocumentCheck::examine);

    private Checkup() {}

    /// The worst first.
    public static List<Finding> of(Examined cluster) {
        var findings = new ArrayList<>(cluster.dangers().all());
        for (Check check : CHECKS) check.examine(cluster, findings::add);
        findings.sort(Comparator.comparing(Finding::severity));
        return List.copyOf(findings);
    }
}
