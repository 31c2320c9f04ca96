package io.systole.control.text.output;

import io.systole.control.assessment.risk.ClusterStatus;
import io.systole.control.assessment.status.PlacedResource;
import io.systole.control.assessment.status.PlacedResource.Migration;
import io.systole.control.assessment.status.PlacedResource.State;
import io.systole.control.assessment.status.ServiceStatus;
import io.systole.control.cluster.report.LeftoverDomain;
import io.systole.control.cluster.report.VmFinding;
import io.systole.model.NodeName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The data for one VM's line in a [StatusTable].
///
/// @param target the host to which the VM is migrating
/// @param share  how much of the migration is done, in percent, if known
/// @param note   a detail of the VM's state, as a clause
/// @param lasted how long the migration has lasted, if known
/// @param details of the migration, such as its timeout
/// @param isSuspended whether the hypervisor reports the guest as paused or suspended, which the cluster does not notice
public record VmRow(
        String name,
        Optional<NodeName> host,
        State state,
        Optional<NodeName> target,
        Optional<Integer> share,
        Optional<String> note,
        Optional<Duration> lasted,
        List<String> details,
        boolean isSuspended) {
    public VmRow(
            String name,
            Optional<NodeName> host,
            State state,
            Optional<NodeName> target,
            Optional<Integer> share) {
        this(
                name,
                host,
                state,
                target,
                share,
                /* note= */ Optional.empty(),
                /* lasted= */ Optional.empty(),
                /* details= */ List.of(),
                /* isSuspended= */ false);
    }

    static VmRow of(PlacedResource resource) {
        return of(
                resource,
                resource.note(),
                /* lasted= */ Optional.empty(),
                /* isSuspended= */ false);
    }

    /// Returns the row of a VM. If the summary above the table already has the VM's note, the row only refers to it.
    static VmRow of(PlacedResource vm, ClusterStatus status) {
        String summary = status.protection().sentence();
        return of(
                vm,
                vm.note()
                        .map(it -> hasNote(summary, vm.id(), it) ? "see above" : it)
                        .or(() -> serviceNote(vm, status)),
                vm.migration()
                        .map(it -> Duration.between(it.began(), status.at()))
                        .filter(Duration::isPositive),
                isSuspended(vm.id(), status));
    }

    private static Optional<String> serviceNote(PlacedResource vm, ClusterStatus status) {
        if (vm.check().isEmpty() || vm.state() != State.RUNNING) return Optional.empty();
        return status.services().stream()
                .filter(it ->
                        it.vm().equals(vm.id())
                                && (it.regular() || it.state() == ServiceStatus.State.PAUSED))
                .findFirst()
                .flatMap(it ->
                        it.state() == ServiceStatus.State.UP
                                ? Optional.of(
                                        "its service is up"
                                                + it.note().map(" (%s)"::formatted).orElse(""))
                                : it.note());
    }

    private static boolean isSuspended(String vm, ClusterStatus status) {
        return LeftoverDomain.about(vm, status.troubles()).stream()
                        .anyMatch(it -> it.kind() == LeftoverDomain.Kind.SUSPENDED)
                || status.findings().stream()
                        .anyMatch(it ->
                                it.kind() == VmFinding.Kind.PAUSED && it.resource().equals(vm));
    }

    private static VmRow of(
            PlacedResource vm,
            Optional<String> note,
            Optional<Duration> lasted,
            boolean isSuspended) {
        return new VmRow(
                vm.id(),
                vm.host(),
                vm.state(),
                vm.migration().map(Migration::to),
                vm.migration().flatMap(Migration::share).map(share -> (int) (share * 100)),
                note,
                lasted,
                vm.migration().map(VmRow::details).orElse(List.of()),
                isSuspended);
    }

    private static boolean hasNote(String summary, String vm, String note) {
        return summary.contains(vm + " is in doubt: " + note)
                || summary.contains(vm + " is unhealthy: " + note)
                || summary.contains(vm + " is cut off: " + note);
    }

    private static List<String> details(Migration migration) {
        var details = new ArrayList<String>();
        migration.round().ifPresent(it -> details.add("round " + it));
        migration.throttle().ifPresent(it -> details.add("throttled by %d %%".formatted(it)));
        migration.limit().ifPresent(it -> details.add("timeout %d s".formatted(it)));
        return details;
    }
}
