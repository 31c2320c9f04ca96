package io.systole.cli.maintenance;

import io.systole.cib.document.Element;
import io.systole.cli.request.RequestExecution;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.quorum.ShutdownSafety;
import io.systole.control.cluster.report.Reported;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.workflow.MaintenanceRun;
import io.systole.control.request.change.Progress;
import io.systole.control.request.execution.OperatedCluster;
import io.systole.control.text.format.ShutdownText;
import io.systole.model.NodeName;
import java.time.Duration;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Runs the work on a drained host and reboots it, for `systole maintenance run --reboot`. When the host is back with a new boot
/// id, the cluster refills it (migrates its VMs back), even if this command has ended by then.
///
/// A *boot id* identifies one boot of a host; `systoled` publishes it with its prechecks. [MaintenanceRun] describes the
/// states of the whole run.
record HostReboot(OperatedCluster cluster, RequestExecution execution, NodeName host) {
    /// How long a host may take to begin its shutdown after a command whose result is unclear.
    private static final Duration GOING_DOWN = Duration.ofSeconds(30);

    static String unknownBoot(NodeName host) {
        return "The reboot of %s could not be seen, because systoled does not run there. Start it: systemctl enable --now systoled"
                .formatted(host);
    }

    static String unknownHost(String cause) {
        return "It is not known on which host this command runs (%s), so no host is rebooted. Try again when `crm_node --name` answers."
                .formatted(cause);
    }

    /// Runs the work, then reboots the host. Returns empty once the host is going down or its turn is over, or else the
    /// reason for the failure.
    Optional<HostWork.Unfinished> after(HostWork work) throws InterruptedException {
        // An earlier command may already have done the work and begun the reboot.
        Optional<String> formerBoot = MaintenanceRun.formerBoot(cluster.document(), host);
        if (formerBoot.isPresent() && isLeaving(cluster.view(), formerBoot.get()))
            return Optional.empty();
        Optional<String> reportedBoot = cluster.cluster().prechecks().boot(host);
        if (reportedBoot.isEmpty()) return HostWork.failed(unknownBoot(host));
        String boot = reportedBoot.get();
        Reported<Optional<NodeName>> localHost = cluster.cluster().thisHost();
        if (localHost instanceof Reported.Unknown(var cause))
            return HostWork.failed(unknownHost(cause));
        // Once its boot id is recorded, a host is refilled after its next boot. For the local host,
        // record the id before the work, because a reboot ends this command. For any other host,
        // record it afterwards, so that the host is not refilled during the work.
        boolean isThisHost = localHost.orElse(Optional.empty()).equals(Optional.of(host));
        Optional<HostWork.Unfinished> refused =
                changeCib(document ->
                        isThisHost
                                ? MaintenanceRun.awaitingBoot(document, host, boot, cluster.now())
                                : MaintenanceRun.working(document, host));
        if (refused.isPresent() || !isWorkedOn()) return refused;
        Optional<HostWork.Unfinished> unfinished = work.on(host);
        // A lost ssh connection is no failure if the work has itself rebooted the host.
        if (unfinished.isPresent() && !(unfinished.get().mayBeReboot() && leavesSoon(boot)))
            return unfinished;
        refused =
                changeCib(document ->
                        MaintenanceRun.awaitingBoot(document, host, boot, cluster.now()));
        return refused.isPresent() ? refused : reboot(boot, isThisHost);
    }

    /// Reboots the host, unless the work has done that already, its turn is over, or the shutdown would now do harm.
    private Optional<HostWork.Unfinished> reboot(String boot, boolean isThisHost)
            throws InterruptedException {
        boolean isNewBoot =
                cluster.cluster().prechecks().boot(host).filter(it -> !it.equals(boot)).isPresent();
        if (isNewBoot) return Optional.empty();
        if (isLeaving(cluster.view(), boot)) {
            execution.print(
                    "%s is leaving the cluster or has left it, and is refilled after its next boot. If it is not rebooting, reboot it."
                            .formatted(host));
            return Optional.empty();
        }
        if (!isWorkedOn()) {
            execution.print(
                    "%s was put back in service during the work, so it is not rebooted."
                            .formatted(host));
            return Optional.empty();
        }
        // Another host may have been lost during the work.
        ShutdownSafety shutdown = cluster.view().shutdown(host);
        if (!shutdown.isHarmless())
            return HostWork.failed(
                    "%s was not rebooted. %s"
                            .formatted(host, ShutdownText.ofEmpty(host, shutdown)));
        execution.print(
                "Rebooting %s.".formatted(host)
                        + (isThisHost
                                ? " This command ends with it. The cluster refills the host when it is back: systole maintenance status"
                                : ""));
        Optional<String> refusal = cluster.cluster().reboot(host).refusal();
        // The reboot command may report an error although the host does go down.
        return refusal.isEmpty() || leavesSoon(boot)
                ? Optional.empty()
                : HostWork.failed(
                        "%s was not rebooted: %s."
                                .formatted(host, refusal.get().replaceFirst("\\.$", "")));
    }

    /// False once `maintenance skip` or `undrain` has ended the host's turn.
    private boolean isWorkedOn() {
        return MaintenanceRun.of(cluster.document()).get(host) == MaintenanceRun.State.WORKING;
    }

    private Optional<HostWork.Unfinished> changeCib(UnaryOperator<Element> change) {
        return cluster.change(change)
                .refusal()
                .flatMap(refusal ->
                        HostWork.failed("The cluster refused a change: %s.".formatted(refusal)));
    }

    private boolean leavesSoon(String boot) throws InterruptedException {
        return execution
                        .watcher()
                        .until(
                                view ->
                                        isLeaving(view, boot)
                                                ? new Progress.Done("")
                                                : new Progress.UnderWay(""),
                                cluster.now().plus(GOING_DOWN))
                instanceof Progress.Done;
    }

    /// Returns whether the host is offline, is shutting down, or has rebooted since it had this boot id.
    private boolean isLeaving(ClusterView view, String boot) {
        Element document = view.document();
        return !CibValues.isOnline(document, host)
                || CibValues.isShuttingDown(document, host)
                || MaintenanceRun.hasRebooted(view.snapshot(), host, boot);
    }
}
