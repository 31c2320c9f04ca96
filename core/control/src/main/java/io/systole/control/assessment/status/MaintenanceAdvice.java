package io.systole.control.assessment.status;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.MaintenanceRun;
import io.systole.control.cluster.workflow.MaintenanceRun.Remark;
import io.systole.control.cluster.workflow.MaintenanceRun.State;
import io.systole.control.cluster.workflow.RunOptions;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Finds the next step for a maintenance run that does not continue by itself.
public final class MaintenanceAdvice {
    private MaintenanceAdvice() {}

    /// Returns the advice for a run that may not continue by itself. The first case that applies decides: a VM is
    /// unhealthy, the command that drove the run is gone, a reboot is awaited, consent is missing, or a drained host
    /// waits for its work.
    public static Optional<String> next(Snapshot cluster) {
        Element document = cluster.document();
        if (unhealthy(document).isPresent()) return unhealthy(document);
        RunOptions options = RunOptions.of(document);
        Optional<NodeName> current = MaintenanceRun.current(document);
        Optional<String> rebootAdvice =
                current.filter(host -> MaintenanceRun.formerBoot(document, host).isPresent())
                        .map(host -> notBack(document, host, waited(cluster, host)));
        Optional<NodeName> readyForWork =
                current.filter(host -> MaintenanceRun.of(document).get(host) == State.WORKING);
        String skipAdvice =
                readyForWork
                        .map(
                                ". To put %s back in service as it is: systole maintenance skip"
                                        ::formatted)
                        .orElse("");
        if (MaintenanceRun.isInterrupted(cluster)) {
            String interrupted = "The run is interrupted: " + options.resumeCommand();
            return Optional.of(
                    rebootAdvice
                            .map(it -> interrupted + ". " + it)
                            .orElse(interrupted + skipAdvice));
        }
        if (rebootAdvice.isPresent()) return rebootAdvice;
        // While no host is ready for its work, the run may wait for consent or for storage.
        if (readyForWork.isEmpty())
            return RunOptions.missingConsent(document)
                    .or(() -> awaitedStorage(cluster))
                    .or(() -> awaitedCommand(document, options));
        return workAdvice(cluster, readyForWork.get(), options, skipAdvice);
    }

    /// Returns a message if the next drain would take the last current copy of some storage away, or a refill waits for a copy.
    public static Optional<String> awaitedStorage(Snapshot cluster) {
        return MaintenanceRun.next(cluster.document())
                .flatMap(host -> cluster.lastCopiesOn(List.of(host)).stream().findFirst())
                .map(it -> it.describeWait("drain"))
                .or(() ->
                        MaintenanceRun.current(cluster.document())
                                .flatMap(cluster::awaitedCopyOn)
                                .map(it -> it.describeWait("refill")));
    }

    private static Optional<String> awaitedCommand(Element document, RunOptions options) {
        return MaintenanceRun.next(document)
                .filter(_ -> options.asksIfReady())
                .map(host ->
                        "The drain of %s waits until the command of --ready succeeds"
                                        .formatted(host)
                                + (options.hasCommand() ? "." : ": " + options.resumeCommand()));
    }

    /// Returns how to resume the work on a drained host, or empty if the run need not be resumed.
    private static Optional<String> workAdvice(
            Snapshot cluster, NodeName host, RunOptions options, String skipAdvice) {
        // An operator must resume the run if the work has failed or was interrupted, which is any
        // remark but `ABORTED`. Without a running command, a reboot or an abort needs the operator
        // too.
        List<Remark> remarks = MaintenanceRun.remarks(cluster, host);
        boolean needsOperator =
                remarks.stream().anyMatch(it -> it != Remark.ABORTED)
                        || (!options.hasCommand() && (options.reboots() || !remarks.isEmpty()));
        if (!needsOperator) return Optional.empty();
        // The suggested command has --reboot or --work. With neither, it would need a terminal.
        var resumed =
                new RunOptions(
                        options.reboots(),
                        /* hasWork= */ options.hasWork() || !options.reboots(),
                        /* hasCommand= */ false,
                        options.asksIfReady());
        return Optional.of(
                "To do the work on %s: %s%s".formatted(host, resumed.resumeCommand(), skipAdvice));
    }

    /// Returns the advice for a host that does not come back from its reboot.
    public static String notBack(Element document, NodeName host, Optional<Duration> waited) {
        String state =
                CibValues.isOnline(document, host)
                        ? "%s has not reported a new boot%s. If it stays so, check that it has rebooted, and that systoled runs there."
                        : "%s has been away%s since its reboot began. If it stays away, check its console, and that Pacemaker starts there.";
        return state.formatted(host, lasting(waited))
                + " To continue without it: systole maintenance skip. To skip the remaining hosts: systole maintenance abort";
    }

    /// Returns the time since the reboot began, or empty if an earlier version of Systole began it without noting the time.
    public static Optional<Duration> waited(Snapshot cluster, NodeName host) {
        return MaintenanceRun.rebootBegan(cluster.document(), host)
                .map(it -> Duration.between(it, cluster.now()));
    }

    public static String lasting(Optional<Duration> time) {
        return time.filter(it -> it.toMinutes() > 0)
                .map(it -> " for %d min".formatted(it.toMinutes()))
                .orElse("");
    }

    /// Returns a message if the run has paused for a failed service check.
    public static Optional<String> unhealthy(Element document) {
        return Optional.of(RunOptions.pausedFor(document))
                .filter(it -> !it.isEmpty())
                .map(it ->
                        "The run is paused, because %s became unhealthy. To continue, also without a repair: %s"
                                .formatted(
                                        NameList.and(it), RunOptions.of(document).resumeCommand()));
    }
}
