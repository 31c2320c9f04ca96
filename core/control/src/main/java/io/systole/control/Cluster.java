package io.systole.control;

import io.systole.cib.document.Element;
import io.systole.cib.status.FailedCheck;
import io.systole.control.definition.DomainHosts;
import io.systole.control.quorum.Votes;
import io.systole.control.report.DaemonReports;
import io.systole.control.report.FenceAction;
import io.systole.control.report.HostPrechecks;
import io.systole.control.report.LeftoverDomain;
import io.systole.control.report.MigrationProgress;
import io.systole.control.report.PastFencing;
import io.systole.control.report.Reported;
import io.systole.control.report.RunCommandState;
import io.systole.control.report.TaskFailure;
import io.systole.control.view.FenceDevices;
import io.systole.control.workflow.ServiceCheck;
import io.systole.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// A cluster as operators' tools see it: a document that can be read, watched and changed.
public interface Cluster {
    /// The current document.
    Element document();

    /// The listener gets the document after each change. There may be several.
    void watch(Consumer<Element> listener);

    /// Writes a new configuration, unless the configuration has changed since `basis` was read.
    ///
    /// @return why it was refused, if it was
    Optional<String> change(Element basis, Element changed);

    /// The same in the name of a user. A live cluster lets this user change only what its access control lists allow, and notes
    /// who it was.
    ///
    /// @return why it was refused, if it was
    default Optional<String> change(Element basis, Element changed, String user) {
        return change(basis, changed);
    }

    /// Cuts a host's power at once, with all that runs there. Returns when it is done.
    ///
    /// @return why it could not be done, if it could not
    Optional<String> fence(NodeName host, FenceAction action);

    /// The same, but waits for at most this time. The fencing then continues, and [#fencings] reports its result.
    default Optional<String> fence(NodeName host, FenceAction action, Duration patience) {
        return fence(host, action);
    }

    /// Tells the cluster that somebody has seen that a lost host is off, so that its resources are started elsewhere.
    ///
    /// @return why it was refused, if it was
    Optional<String> confirmOff(NodeName host);

    /// The latest first. The cluster forgets it when all hosts are restarted.
    Reported<List<PastFencing>> fencings();

    /// Empty if Corosync can't be asked.
    Optional<Votes> votes();

    /// To be asked as often as one likes; it may be some seconds old.
    default DaemonReports reports() {
        return new DaemonReports(votes(), fencings(), checks(), failures(), runCommand());
    }

    /// The tasks that fail in the hosts' `systoled`.
    default List<TaskFailure> failures() {
        return List.of();
    }

    /// The results of the hosts' latest checks, which may be minutes old.
    default HostPrechecks checks() {
        return HostPrechecks.NONE;
    }

    /// Has the hosts check again, and waits up to five seconds for them.
    default void repeatChecks() throws InterruptedException {}

    default RunCommandState runCommand() {
        return RunCommandState.UNKNOWN;
    }

    /// Takes, renews or gives up the lease of the command of a maintenance run.
    ///
    /// @return whether that was possible
    default boolean leaseRun(boolean isHeld) {
        return false;
    }

    /// The host on which this program runs, if it is one of the cluster.
    default Reported<Optional<NodeName>> thisHost() {
        return new Reported.Known<>(Optional.empty());
    }

    /// Begins an orderly reboot.
    ///
    /// @return why it could not be done. A host that is going down already may not answer
    default Optional<String> reboot(NodeName host) {
        return Optional.of("hosts can't be rebooted from here, so --work must do it");
    }

    /// The hypervisors and files of the hosts. Empty unless this program runs on a real host.
    default Optional<DomainHosts> domainHosts() {
        return Optional.empty();
    }

    /// Runs the check of a VM's service on its host, which notes the result in the cluster.
    ///
    /// @return empty if it has passed
    default Reported<Optional<FailedCheck>> runCheck(String vm, NodeName host, Instant now) {
        return domainHosts()
                .filter(DomainHosts::isAllowed)
                .map(it ->
                        it.ask(host, List.of(new DomainHosts.Call(DomainHosts.Verb.CHECK, vm)))
                                .getFirst()
                                .text())
                .map(it -> ServiceCheck.result(vm, host, now, it))
                .orElseGet(() ->
                        new Reported.Unknown<>("only root on a host of the cluster can run it"));
    }

    /// The fence devices that can reach a host. A live cluster leaves out those that the asking host may not use.
    default Reported<List<String>> fenceDevices(NodeName host) {
        return new Reported.Known<>(FenceDevices.reaching(document(), host));
    }

    /// The progress of the live migrations that are under way, by resource, as far as the hypervisors report it.
    default Map<String, MigrationProgress> migrations() {
        return Map.of();
    }

    /// What failed migrations have left in the hypervisors, as far as the hosts report it. It may be asked often.
    default List<LeftoverDomain> domainTroubles() {
        return List.of();
    }

    /// Clears the failures of a resource, and probes it again.
    ///
    /// @return why it was refused, if it was
    Optional<String> cleanUp(String resource);

    /// The same on one host, if the cluster can do that; else on all.
    ///
    /// @return why it was refused, if it was
    default Optional<String> cleanUp(String resource, NodeName host) {
        return cleanUp(resource);
    }

    /// A clean-up whose risk the operator has accepted. Only a server needs to know that.
    ///
    /// @return why it was refused, if it was
    default Optional<String> cleanUpDespiteRisk(String resource, Optional<NodeName> host) {
        return host.map(it -> cleanUp(resource, it)).orElseGet(() -> cleanUp(resource));
    }

    /// Throws what a change would throw for lack of a right, as far as that is known beforehand.
    default void checkMayChange() {}

    /// Drops what is cached of the hosts' reports.
    ///
    /// @return whether a new connection would lead to the same answers
    default boolean confirmState() {
        return true;
    }
}
