package io.systole.cli.fence;

import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Failure;
import io.systole.cli.request.ChangeOptions;
import io.systole.cli.request.InterruptMessage;
import io.systole.cli.request.RequestExecution;
import io.systole.control.Cluster;
import io.systole.control.cluster.report.FenceAction;
import io.systole.control.cluster.report.PastFencing;
import io.systole.control.cluster.report.Reported;
import io.systole.control.cluster.view.FenceDevices;
import io.systole.control.request.change.Progress;
import io.systole.control.request.execution.OperatedCluster;
import io.systole.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Fences a host for `systole fence` and `systole fence test`, and reports progress until the cluster has recovered its
/// resources.
final class FencingExecution {
    private static final String MEANWHILE =
            "The fencing continues. `systole fence status` shows how it ended.";

    private final OperatedCluster cluster;
    private final ChangeOptions options;
    private final RequestExecution execution;
    private final Set<String> reportedCauses = new HashSet<>();

    FencingExecution(OperatedCluster cluster, ChangeOptions options, RequestExecution execution) {
        this.cluster = cluster;
        this.options = options;
        this.execution = execution;
    }

    /// Returns how long the fencing took.
    ///
    /// @throws Failure if it did not work, or the time was up
    Duration fence(NodeName host, FenceAction action) throws InterruptedException {
        Instant began = cluster.now();
        Instant deadline = options.deadline(began);
        Cluster backend = cluster.cluster();
        backend.checkMayChange();
        // The fencer's history also lists earlier fencings of the host. This fencing is the entry
        // that was not there before.
        Predicate<PastFencing> isNew =
                switch (backend.fencings()) {
                    case Reported.Known(var before) -> it -> !before.contains(it);
                    // Times are compared only as a fallback: the hosts' clocks may differ.
                    case Reported.Unknown(_) ->
                            it -> !it.at().isBefore(began.truncatedTo(ChronoUnit.SECONDS));
                };
        // Until this block ends, the operator's reason is noted in the CIB, and Ctrl-C prints
        // MEANWHILE.
        try (var _ = new FencingNote(cluster, host, options.reason.given());
                var _ = new InterruptMessage(MEANWHILE)) {
            execution.print("%s is being fenced.".formatted(host));
            backend.fence(host, action, Duration.between(began, deadline))
                    .ifRefused(reason -> fail(host, reason));
            execution
                    .watcher()
                    .until(
                            _ -> pollResult(host, isNew).isPresent() ? done() : underWay(),
                            deadline);
            PastFencing fencing =
                    pollResult(host, isNew)
                            .orElseThrow(() ->
                                    new Failure(
                                            Failure.TIMEOUT,
                                            "Timed out. " + MEANWHILE + deviceAdvice(host)));
            if (!fencing.worked()) fail(host, "no fence device could do it");
            Duration took = Duration.between(began, cluster.now());
            var recovery =
                    execution
                            .watcher()
                            .until(view -> view.isSettled() ? done() : underWay(), deadline);
            if (recovery instanceof Progress.UnderWay)
                throw new Failure(
                        Failure.TIMEOUT,
                        "%s was fenced. Timed out; the recovery continues.".formatted(host));
            return took;
        }
    }

    private void fail(NodeName host, String reason) {
        throw new Failure(
                ExitCodes.FAILED, "The host could not be fenced: " + reason + deviceAdvice(host));
    }

    private String deviceAdvice(NodeName host) {
        List<String> devices = FenceDevices.reaching(cluster.document(), host);
        return devices.isEmpty()
                ? "\nNo fence device is configured for %s.".formatted(host)
                : "\nThe fencing of %s uses %s: check its address and password."
                        .formatted(host, String.join(", ", devices));
    }

    private static Progress done() {
        return new Progress.Done("");
    }

    private static Progress underWay() {
        return new Progress.UnderWay("");
    }

    /// Returns the record of this fencing once it has appeared in the fencer's history. If the history can't be read, each
    /// cause is printed once.
    private Optional<PastFencing> pollResult(NodeName host, Predicate<PastFencing> isNew) {
        Reported<List<PastFencing>> history = cluster.cluster().fencings();
        history.whyUnknown()
                .filter(reportedCauses::add)
                .map(
                        "Whether it has worked is not known: the fencing history can't be read (%s). Retrying."
                                ::formatted)
                .ifPresent(execution::print);
        return history.orElse(List.of()).stream()
                .filter(fencing -> fencing.host().isSame(host.value()))
                .filter(isNew)
                .findFirst();
    }
}
