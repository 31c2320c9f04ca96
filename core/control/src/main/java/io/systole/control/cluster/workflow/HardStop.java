package io.systole.control.cluster.workflow;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.edit.TargetRole;
import io.systole.control.cluster.report.ServiceReport;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The mark of `stop --hard` and `restart --hard`: a meta-attribute with the time at which it expires. The cluster stops the VM
/// as always, after its dependants. As soon as the agent waits for the shutdown, `systoled` powers the guest off.
public final class HardStop {
    static final String ATTRIBUTE = "systole-hard-stop";

    private HardStop() {}

    /// Sets the mark, or removes that of an earlier request.
    public static Element with(Element document, String vm, boolean isHard, Instant now) {
        return isHard
                ? ResourceSettings.with(
                        document,
                        vm,
                        ATTRIBUTE,
                        Long.toString(now.plus(Restart.LIFETIME).getEpochSecond()))
                : ResourceSettings.without(document, vm, ATTRIBUTE);
    }

    public static List<String> marked(Element document) {
        return ResourceSettings.all(document)
                .filter(it -> ResourceSettings.value(it, ATTRIBUTE).isPresent())
                .map(Element::id)
                .toList();
    }

    /// Whether the VM is marked, and is still to be stopped.
    public static boolean isInForce(Element document, String vm, Instant now) {
        return ResourceSettings.value(document, vm, ATTRIBUTE)
                        .filter(it ->
                                it.matches("\\d{1,12}")
                                        && now.getEpochSecond() < Long.parseLong(it))
                        .isPresent()
                && (Restart.isStopping(document, vm) || TargetRole.isStopped(document, vm));
    }

    /// Returns the CIB without one mark that has served its purpose.
    static Optional<Element> due(ClusterView view) {
        return marked(view.document()).stream()
                .filter(it -> !isInForce(view.document(), it, view.now()) || view.isStopped(it))
                .findFirst()
                .map(it -> ResourceSettings.without(view.document(), it, ATTRIBUTE));
    }

    /// Returns why the VM can't be stopped in this way.
    public static Optional<String> obstacle(Snapshot cluster, String vm) {
        if (cluster.observe().guestKind(vm).isEmpty())
            return Optional.of(
                    "--hard is only for single VMs of the agents VirtualDomain and Xen.");
        return ActiveOnHost.hosts(cluster.document(), vm).stream()
                .filter(it ->
                        cluster.reports()
                                .attributes()
                                .read(ServiceReport.TYPE, it, cluster.now())
                                .current()
                                .isEmpty())
                .findFirst()
                .map(
                        "--hard needs this version of systoled on %s. Check `systemctl status systoled` there."
                                ::formatted);
    }

    public static String warning(String vm) {
        return "Warning: %s is powered off without a shutdown. It loses what it has not written to its disks, and its file systems and databases must recover at its next boot."
                .formatted(vm);
    }
}
