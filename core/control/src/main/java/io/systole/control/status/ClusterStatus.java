package io.systole.control.status;

import io.systole.cib.document.Element;
import io.systole.cib.patch.CibVersion;
import io.systole.cib.status.FailedCheck;
import io.systole.control.edit.CibValues;
import io.systole.control.load.ClusterLoad;
import io.systole.control.load.HostLoad;
import io.systole.control.migration.VmFindings;
import io.systole.control.report.LeftoverDomain;
import io.systole.control.report.MigrationProgress;
import io.systole.control.report.Reported;
import io.systole.control.report.TaskFailure;
import io.systole.control.report.VmFinding;
import io.systole.control.view.ClusterView;
import io.systole.control.view.Snapshot;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.scheduler.hostfact.StrayGuest;
import io.systole.scheduler.observe.Observation;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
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
        List<HostLoad> loads,
        List<TaskFailure> failures,
        List<VmFinding> findings) {

    public static ClusterStatus of(
            Snapshot snapshot, ClusterView view, Map<String, MigrationProgress> migrations) {
        return of(snapshot, view, migrations, /* earlier= */ Optional.empty());
    }

    /// Computes the status, without leftover domains: [#with(List)] adds them.
    ///
    /// @param earlier a status that was computed from the same view. If the cluster is settled, its [Protection] is
    ///     reused, which saves simulating each host's loss
    public static ClusterStatus of(
            Snapshot snapshot,
            ClusterView view,
            Map<String, MigrationProgress> migrations,
            Optional<ClusterStatus> earlier) {
        Element document = snapshot.document();
        List<HostStatus> hosts = HostStatus.of(view);
        Set<NodeName> lost =
                hosts.stream()
                        .filter(host -> host.state() == HostStatus.State.LOST)
                        .map(HostStatus::name)
                        .collect(Collectors.toSet());
        Observation observed = snapshot.observe();
        List<PlacedResource> resources =
                new PlacedResources(view, observed, lost, migrations).all();
        List<VmFinding> findings =
                VmFindings.of(snapshot).stream().filter(it -> it.kind().isInStatus()).toList();
        // The earlier protection is not reused if it was lowered for leftover domains
        // (`troubles`), or was computed from other findings.
        Protection protection =
                earlier.filter(it ->
                                view.isSettled()
                                        && it.troubles.isEmpty()
                                        && it.findings.equals(findings))
                        .map(ClusterStatus::protection)
                        .orElseGet(() ->
                                new ProtectionAssessor(
                                                AssessedCluster.of(
                                                        view, observed, hosts, resources))
                                        .verdict(findings));
        return new ClusterStatus(
                CibVersion.of(document).toString(),
                snapshot.now(),
                CibValues.option(document, "cluster-name").orElse(""),
                CibValues.dc(document),
                snapshot.cib().hasQuorum(),
                view.isSettled(),
                snapshot.policy(),
                protection,
                hosts,
                resources,
                /* troubles= */ List.of(),
                observed.strays(),
                observed.failedChecks(),
                ClusterLoad.of(snapshot).loads(),
                SilentDaemons.withReportedFailures(snapshot),
                findings);
    }

    /// Returns a copy with another cluster name.
    public ClusterStatus named(String name) {
        return with(name, protection, troubles, failures);
    }

    /// Returns a copy with the leftover domains that the hosts report, and the protection lowered for them. If a VM runs
    /// twice, the protection keeps reporting only that emergency.
    public ClusterStatus with(List<LeftoverDomain> reported) {
        boolean runsTwice = strays.stream().anyMatch(StrayGuest::runsTwice);
        return with(
                cluster,
                runsTwice ? protection : DomainRisk.of(protection, reported),
                reported,
                failures);
    }

    /// Returns a copy with the leftover domains, and with a failure if they or the progress of migrations are unknown.
    public ClusterStatus with(Reported<List<LeftoverDomain>> leftovers, Reported<?> progress) {
        ClusterStatus known = with(leftovers.orElse(List.of()));
        // A failure without a host is a failed query. If one is shown already, no second is added.
        if (failures.stream().anyMatch(it -> it.host().isEmpty())) return known;
        return leftovers
                .whyUnknown()
                .map("Leftovers of failed migrations are unknown (%s)."::formatted)
                .or(() ->
                        progress.whyUnknown()
                                .map("The progress of migrations is unknown (%s)."::formatted))
                .map(it ->
                        known.with(
                                new TaskFailure(
                                        /* host= */ Optional.empty(),
                                        "reports",
                                        it,
                                        "Check `systemctl status pacemaker` on the host that answers.")))
                .orElse(known);
    }

    /// Returns a copy with one more failure.
    public ClusterStatus with(TaskFailure failure) {
        return with(
                cluster,
                protection,
                troubles,
                Stream.concat(Stream.of(failure), failures.stream()).toList());
    }

    private ClusterStatus with(
            String cluster,
            Protection protection,
            List<LeftoverDomain> troubles,
            List<TaskFailure> failures) {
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
                loads,
                failures,
                findings);
    }

    /// Returns the VMs. In a cluster without any, [PlacedResources] has classified the services as VMs.
    public List<PlacedResource> vms() {
        return resources.stream().filter(PlacedResource::isVm).toList();
    }
}
