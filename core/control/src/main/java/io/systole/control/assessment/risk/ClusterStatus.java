package io.systole.control.assessment.risk;

import io.systole.cib.document.Element;
import io.systole.cib.patch.CibVersion;
import io.systole.cib.status.FailedCheck;
import io.systole.control.assessment.status.HostStatus;
import io.systole.control.assessment.status.PlacedResource;
import io.systole.control.assessment.status.ServiceStatus;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.load.ClusterLoad;
import io.systole.control.cluster.load.HostLoad;
import io.systole.control.cluster.report.LeftoverDomain;
import io.systole.control.cluster.report.MigrationProgress;
import io.systole.control.cluster.report.Reported;
import io.systole.control.cluster.report.TaskFailure;
import io.systole.control.cluster.report.VmFinding;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.guest.migration.VmFindings;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.scheduler.facts.hostfact.StrayGuest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The state of a cluster, as `systole status` and the API report it.
///
/// @param index   the version of the CIB
/// @param at      by the cluster's clock
/// @param dc      the host that is DC
/// @param settled nothing is under way, and nothing is to be done
/// @param loads   of the hosts that report theirs
/// @param troubles the leftover domains of failed migrations
/// @param strays  VMs that a hypervisor runs outside the cluster's control
/// @param unhealthy the running VMs whose checks have not passed
/// @param services the services of all VMs that have a check
/// @param failures the tasks of Systole itself that are failing
/// @param findings risks that a VM may not start again in its present state, the worst first
public record ClusterStatus(
        String index,
        Instant at,
        String cluster,
        Optional<NodeName> dc,
        boolean quorum,
        boolean settled,
        Policy policy,
        Protection protection,
        List<HostStatus> hosts,
        List<PlacedResource> resources,
        List<LeftoverDomain> troubles,
        List<StrayGuest> strays,
        List<FailedCheck> unhealthy,
        List<ServiceStatus> services,
        List<HostLoad> loads,
        List<TaskFailure> failures,
        List<VmFinding> findings) {

    /// Computes the status of a cluster without leftover domains.
    public static ClusterStatus of(
            Snapshot snapshot, ClusterView view, Map<String, MigrationProgress> migrations) {
        return of(
                snapshot,
                view,
                new Reported.Known<>(migrations),
                new Reported.Known<>(List.of()),
                /* earlier= */ Optional.empty());
    }

    /// @param snapshot the view's CIB with the present time
    /// @param earlier a status that was computed from the same view. If the cluster is settled, its [Protection] is
    ///     reused, which saves simulating each host's loss
    public static ClusterStatus of(
            Snapshot snapshot,
            ClusterView view,
            Reported<Map<String, MigrationProgress>> progress,
            Reported<List<LeftoverDomain>> leftovers,
            Optional<ClusterStatus> earlier) {
        Element document = snapshot.document();
        var cluster =
                new AssessedCluster(
                        view,
                        PlacedResource.of(view, progress.orElse(Map.of())),
                        leftovers.orElse(List.of()),
                        failures(snapshot, leftovers, progress));
        Protection protection =
                earlier.filter(it -> view.isSettled() && it.troubles.equals(cluster.leftovers()))
                        .map(ClusterStatus::protection)
                        .orElseGet(() -> new Assessment(cluster).protection());
        return new ClusterStatus(
                CibVersion.of(document).toString(),
                snapshot.now(),
                CibValues.option(document, "cluster-name").orElse(""),
                CibValues.dc(document),
                view.snapshot().cib().hasQuorum(),
                view.isSettled(),
                view.snapshot().policy(),
                protection,
                cluster.hosts(),
                cluster.resources(),
                cluster.leftovers(),
                cluster.observed().strays(),
                cluster.observed().failedChecks(),
                ServiceStatus.of(snapshot, cluster.resources()),
                ClusterLoad.of(snapshot).loads(),
                cluster.failures(),
                VmFindings.of(view.snapshot()).stream()
                        .filter(it -> it.kind().isInStatus())
                        .toList());
    }

    /// Returns the failing tasks, with one more if the leftover domains or the progress of migrations are unknown.
    private static List<TaskFailure> failures(
            Snapshot snapshot, Reported<?> leftovers, Reported<?> progress) {
        var failures = new ArrayList<>(SilentDaemons.withReportedFailures(snapshot));
        Optional<String> unknown =
                leftovers
                        .whyUnknown()
                        .map("Leftovers of failed migrations are unknown (%s)."::formatted)
                        .or(() ->
                                progress.whyUnknown()
                                        .map(
                                                "The progress of migrations is unknown (%s)."
                                                        ::formatted));
        // A failure without a host is a failed query. If one is shown already, no second is added.
        if (unknown.isPresent() && failures.stream().allMatch(it -> it.host().isPresent()))
            failures.addFirst(
                    new TaskFailure(
                            /* host= */ Optional.empty(),
                            "reports",
                            unknown.get(),
                            "Check `systemctl status pacemaker` on the host that answers."));
        return List.copyOf(failures);
    }

    /// Returns a copy with another cluster name.
    public ClusterStatus named(String name) {
        return with(name, failures);
    }

    /// Returns a copy with one more failure.
    public ClusterStatus with(TaskFailure failure) {
        return with(cluster, Stream.concat(Stream.of(failure), failures.stream()).toList());
    }

    private ClusterStatus with(String cluster, List<TaskFailure> failures) {
        return new ClusterStatus(
                index,
                at,
                cluster,
                dc,
                quorum,
                settled,
                policy,
                protection,
                hosts,
                resources,
                troubles,
                strays,
                unhealthy,
                services,
                loads,
                failures,
                findings);
    }

    /// Returns the VMs. In a cluster without any, the services count as VMs.
    public List<PlacedResource> vms() {
        return resources.stream().filter(PlacedResource::isVm).toList();
    }
}
