package io.systole.control;

import io.systole.cib.status.FailedCheck;
import io.systole.control.cluster.report.Reported;
import io.systole.control.cluster.report.RunCommandState;
import io.systole.control.cluster.workflow.CheckSettings;
import io.systole.control.guest.definition.DomainHosts;
import io.systole.model.NodeName;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Operations on the hosts that don't change the CIB: clean-ups, reboots, service checks, and the lease of a maintenance run.
public interface HostControl {
    /// Clears the failures of a resource, and probes it again.
    ClusterReply cleanUp(String resource);

    /// Cleans a resource up on one host. A cluster that can't limit a clean-up to one host cleans up on all hosts.
    default ClusterReply cleanUp(String resource, NodeName host) {
        return cleanUp(resource);
    }

    /// Cleans a resource up after the operator has accepted the risk. Only a cluster behind the HTTP API treats this differently
    /// from [#cleanUp].
    default ClusterReply cleanUpDespiteRisk(String resource, Optional<NodeName> host) {
        return host.map(it -> cleanUp(resource, it)).orElseGet(() -> cleanUp(resource));
    }

    /// Returns the host on which this program runs, if that host is part of the cluster.
    default Reported<Optional<NodeName>> thisHost() {
        return new Reported.Known<>(Optional.empty());
    }

    /// Begins an orderly reboot. A host that is going down already may not answer, which looks like a refusal.
    default ClusterReply reboot(NodeName host) {
        return new ClusterReply.Refused("hosts can't be rebooted from here, so --work must do it");
    }

    /// Gives each host that is online the transient mark of a shutdown, and returns when the CIB shows that.
    default ClusterReply markHosts(String mark) {
        return new ClusterReply.Refused("this cluster can't be shut down from here");
    }

    /// Returns access to the hypervisors and files of the hosts. Empty unless this program runs on a real host.
    default Optional<DomainHosts> domainHosts() {
        return Optional.empty();
    }

    /// Runs the service check of a VM on the VM's host. The check records its result in the CIB.
    ///
    /// @return empty if the check has passed
    default Reported<Optional<FailedCheck>> runServiceCheck(String vm, NodeName host, Instant now) {
        return domainHosts()
                .filter(DomainHosts::isAllowed)
                .map(it ->
                        it.execute(host, List.of(new DomainHosts.Call(DomainHosts.Verb.CHECK, vm)))
                                .getFirst()
                                .text())
                .map(it -> CheckSettings.result(vm, host, now, it))
                .orElseGet(() ->
                        new Reported.Unknown<>("only root on a host of the cluster can run it"));
    }

    /// Returns whether the command that does the work of a maintenance run is still running. It shows this by renewing a lease.
    default RunCommandState runCommand() {
        return RunCommandState.UNKNOWN;
    }

    /// Takes, renews or releases the lease of the command of a maintenance run.
    ///
    /// @return whether that was possible
    default boolean leaseRun(boolean isHeld) {
        return false;
    }
}
