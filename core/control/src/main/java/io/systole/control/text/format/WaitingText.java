package io.systole.control.text.format;

import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.report.SchedulerNotice;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.HostState;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.NodeName;
import io.systole.scheduler.facts.migrationhistory.UncertainVm;
import io.systole.scheduler.facts.service.ServiceWait;
import io.systole.scheduler.placement.observe.Observation;
import io.systole.scheduler.placement.observe.PrimitiveState;
import java.util.Optional;
import java.util.stream.Collectors;

/// Describes what a busy cluster is waiting for: a fencing, operations, services or a retry. Commands show it while they wait.
public final class WaitingText {
    private static final int MOST_NAMED = 3;

    private WaitingText() {}

    /// Returns one message about the most important thing that is awaited, or empty if there is nothing to report.
    public static Optional<String> of(ClusterView view) {
        Optional<String> awaited =
                view.snapshot().observe().storageOutages().stream()
                        .findFirst()
                        .map(it -> "Waiting: " + it.describe() + ".")
                        .or(() ->
                                view.snapshot()
                                        .observe()
                                        .hostWait()
                                        .map(it -> "Waiting for " + it.describe() + "."));
        if (awaited.isPresent()) return awaited;
        // A settled cluster can only wait for a retry, or for a disk job that holds a VM on its
        // host.
        if (view.isSettled())
            return view.nextTry()
                    .map("Waiting for the scheduler's next attempt, at %s."::formatted)
                    .or(() ->
                            view.stays().stream()
                                    .filter(it -> it.answer().awaited().isPresent())
                                    .map(it -> it.answer().describe())
                                    .findFirst());
        Snapshot cluster = view.snapshot();
        Observation observed = cluster.observe();
        for (NodeName host : cluster.hosts())
            if (observed.isFencingEnabled() && view.host(host) instanceof HostState.Lost)
                return Optional.of(
                        "Waiting for the fencing of "
                                + host
                                + (cluster.fencing(host).isPresent()
                                        ? ", which has failed. " + HostState.Lost.confirmation(host)
                                        : "."));
        String operations =
                observed.primitives().stream()
                        .flatMap(it -> pendingOperation(it).stream())
                        .limit(MOST_NAMED)
                        .collect(Collectors.joining(", "));
        String services =
                observed.primitives().stream()
                        .flatMap(it -> it.serviceWait().stream())
                        .limit(MOST_NAMED)
                        .map(ServiceWait::describe)
                        .collect(Collectors.joining("; "));
        if (operations.isEmpty() && !services.isEmpty())
            return Optional.of("Waiting for " + services + ".");
        // While a migration may still be copying, the plan has probes to find the VM. No operation
        // is pending between them, and the general message below would suggest a problem.
        if (operations.isEmpty()
                && observed.primitives().stream()
                        .anyMatch(it -> it.doubt().filter(UncertainVm::endsByItself).isPresent()))
            return Optional.empty();
        if (!operations.isEmpty()) return Optional.of("Waiting for: " + operations + ".");
        if (observed.limitsStarts()) {
            var boot = cluster.schedule().bootWaits().values().stream().findFirst();
            if (boot.isPresent()) return Optional.of("Waiting for " + boot.get().describe() + ".");
        }
        return Optional.of(
                "Waiting for the cluster to carry out its plan."
                        + (isAnythingWrong(cluster)
                                ? " `systole status` shows what is wrong."
                                : ""));
    }

    /// Whether the cluster shows a problem that could explain the wait. The lack of a pending operation is none: a healthy
    /// cluster also records no operation between two steps, or before a slow host has begun a probe.
    private static boolean isAnythingWrong(Snapshot cluster) {
        return !cluster.cib().hasQuorum()
                || !SchedulerNotice.in(cluster.document()).isEmpty()
                || cluster.hosts().stream()
                        .anyMatch(it ->
                                !CibValues.isOnline(cluster.document(), it)
                                        && !CibValues.hasLeft(cluster.document(), it))
                || cluster.observe().primitives().stream()
                        .anyMatch(it -> it.failed() || it.doubt().isPresent());
    }

    private static Optional<String> pendingOperation(PrimitiveState state) {
        return state.pending()
                .map(it ->
                        "%s of %s on %s".formatted(it.task(), state.id(), it.node())
                                + timeout(state));
    }

    private static String timeout(PrimitiveState state) {
        return state.migrationLimit()
                .map(it -> " (timeout %d s)".formatted(it.toSeconds()))
                .orElse("");
    }
}
