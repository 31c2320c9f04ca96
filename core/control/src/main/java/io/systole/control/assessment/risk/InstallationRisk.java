package io.systole.control.assessment.risk;

import io.systole.cib.config.VersionDependence;
import io.systole.control.assessment.status.NextStep;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.report.HostReport;
import io.systole.control.cluster.report.HostSignals;
import io.systole.control.cluster.report.LoadReport;
import io.systole.control.cluster.report.ReportType;
import io.systole.control.cluster.report.TaskFailure;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.ForeignText;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// A fault in the programs on the hosts: mixed schedulers or versions, or a `systoled` that is missing or failing. If no host
/// at all has a report, the cluster is saved or simulated, and none is missed.
sealed interface InstallationRisk extends Risk {

    /// Hosts with Pacemaker's own scheduler beside others with Systole's, for example a newly added host.
    record Stock(List<NodeName> hosts) implements InstallationRisk {
        static Stream<Risk> find(AssessedCluster cluster, Policy policy) {
            Snapshot snapshot = cluster.snapshot();
            var stock = new ArrayList<>(snapshot.clusterNodes());
            stock.removeIf(it -> !CibValues.hasJoined(cluster.document(), it));
            boolean hasSystole = stock.removeAll(snapshot.reports().prechecks().schedulers());
            return hasSystole && snapshot.policy() == policy
                    ? Risk.ifAny(stock, Stock::new)
                    : Stream.empty();
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    "Pacemaker's own scheduler runs on %s, and would ignore the policy continuity as DC"
                            .formatted(NameList.and(hosts)),
                    "Install Systole there, then:",
                    NextStep.Known.USE_SYSTOLE.with(hosts.getFirst()));
        }
    }

    /// Systole's programs run on a host, but Pacemaker's rules still decide.
    record NotSetUp() implements InstallationRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            // The votes show that this program runs on a host, though no daemon may have started.
            boolean isInstalled =
                    cluster.snapshot().reports().votes().isPresent()
                            || !versions(cluster, HostSignals.DAEMON).isEmpty()
                            || !versions(cluster, HostSignals.SCHEDULER).isEmpty();
            return Risk.when(
                    isInstalled && cluster.snapshot().policy() == Policy.PACEMAKER, new NotSetUp());
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    "the policy is pacemaker, by which a failed migration reboots its VM",
                    "When all hosts have the package, run as root:",
                    NextStep.Known.SET_UP.with());
        }
    }

    record FailingTask(TaskFailure failure) implements InstallationRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return cluster.failures().stream().map(FailingTask::new);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(failure.summary(), failure.advice());
        }
    }

    /// Hosts without a load report, and without a [FailingTask] that explains it.
    record NoReport(List<NodeName> hosts) implements InstallationRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return Risk.ifAny(hostsOf(cluster), NoReport::new);
        }

        static List<NodeName> hostsOf(AssessedCluster cluster) {
            var reports = cluster.snapshot().hostReports(LoadReport.TYPE);
            if (reports.stream().allMatch(it -> it.latest().isEmpty())) return List.of();
            var failing = cluster.failures().stream().flatMap(it -> it.host().stream()).toList();
            return reports.stream()
                    .filter(it -> it.latest().isEmpty() && !failing.contains(it.host()))
                    .map(HostReport::host)
                    .toList();
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    "there is no report from systoled on " + NameList.and(hosts),
                    "Without it, migrations are not checked or supervised there, and the load is unknown.",
                    NextStep.Known.DAEMON_STATUS.with(hosts.getFirst()));
        }
    }

    record DaemonDisabled() implements InstallationRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return Risk.when(!cluster.isDaemonEnabled().orElse(true), new DaemonDisabled());
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    "the service systoled does not start with this host",
                    "Without it there is no history here, and maintenance runs may not continue.",
                    NextStep.Known.ENABLE_DAEMON.with());
        }
    }

    /// Resources with the same [VersionDependence].
    record VersionDependent(VersionDependence example, List<String> subjects)
            implements InstallationRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            boolean isUpgraded = cluster.snapshot().cib().pacemaker().infersUniqueClones();
            return Risk.alike(
                            VersionDependence.in(cluster.document()).stream()
                                    .filter(it ->
                                            !isUpgraded
                                                    || it.kind()
                                                            != VersionDependence.Kind.UNIQUE_CLONE),
                            VersionDependence::describe)
                    .map(all ->
                            new VersionDependent(
                                    all.getFirst(),
                                    all.stream().map(VersionDependence::resource).toList()));
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            List<String> watched =
                    subjects.stream()
                            .flatMap(it -> cluster.meta(it, "container").stream())
                            .distinct()
                            .toList();
            String advice =
                    switch (example.kind()) {
                        case DROPPED_CLASS ->
                                example.value().equals("nagios")
                                        ? "%s no longer watched. `systole check` replaces such a resource."
                                                .formatted(
                                                        watched.isEmpty()
                                                                ? "the service is"
                                                                : Description.subject(
                                                                        watched, "is", "are"))
                                        : "it is stopped. Use the class systemd.";
                        case DROPPED_ENGINE -> "it is stopped. Use podman.";
                        case RESTART_TYPE ->
                                "an optional ordering restarts nothing. Make the ordering mandatory.";
                        case UNIQUE_CLONE ->
                                "a host may run several instances. Set globally-unique to what you mean.";
                    };
            return new Description(
                    example.describe() + ", which concerns " + NameList.and(subjects),
                    (cluster.snapshot().cib().pacemaker().runsLegacyResources()
                                    ? "Once the last host is upgraded, "
                                    : "So ")
                            + advice);
        }
    }

    record MixedPacemakers(SortedSet<String> featureSets) implements InstallationRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            var sets = new TreeSet<String>();
            for (NodeName host : cluster.snapshot().hosts())
                CibValues.transientAttribute(cluster.document(), host, "#feature-set")
                        .ifPresent(sets::add);
            return Risk.when(sets.size() > 1, new MixedPacemakers(sets));
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    "the hosts have different versions of Pacemaker (feature sets %s)"
                            .formatted(NameList.and(featureSets)),
                    "A host with an older one can't join once all others have the newer.",
                    NextStep.Known.PACEMAKER_VERSIONS.with());
        }
    }

    private static Map<NodeName, String> versions(
            AssessedCluster cluster, ReportType<String> type) {
        var versions = new LinkedHashMap<NodeName, String>();
        for (HostReport<String> report : cluster.snapshot().hostReports(type))
            report.current().ifPresent(it -> versions.put(report.host(), ForeignText.name(it)));
        return versions;
    }

    record MixedVersions(SortedMap<String, List<NodeName>> hosts) implements InstallationRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            var installed = versions(cluster, HostSignals.SCHEDULER);
            // An upgrade always restarts `systoled`, so that has the version of the package.
            installed.putAll(versions(cluster, HostSignals.DAEMON));
            var hosts = new TreeMap<String, List<NodeName>>();
            installed.forEach(
                    (host, it) -> hosts.computeIfAbsent(it, _ -> new ArrayList<>()).add(host));
            return Risk.when(hosts.size() > 1, new MixedVersions(hosts));
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            var list = new StringJoiner("; ");
            hosts.forEach((version, names) -> list.add(version + " on " + NameList.and(names)));
            return new Description(
                    "the hosts have different versions of Systole: " + list,
                    "Only the DC's scheduler is used, and the DC can change. Install the same package on all hosts.",
                    NextStep.Known.SCHEDULER_STATUS.with());
        }
    }

    record OldScheduler(NodeName host, String running, String installed)
            implements InstallationRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            var daemons = versions(cluster, HostSignals.DAEMON);
            return versions(cluster, HostSignals.SCHEDULER).entrySet().stream()
                    .map(it ->
                            new OldScheduler(
                                    it.getKey(),
                                    it.getValue(),
                                    daemons.getOrDefault(it.getKey(), it.getValue())))
                    .flatMap(it -> Risk.when(!it.running().equals(it.installed()), it));
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    "the scheduler on %s is Systole %s, but its systoled is %s"
                            .formatted(host, running, installed),
                    "An upgrade leaves the old scheduler running if it can't be replaced safely, for example in a busy cluster. Restart it when the cluster is at rest.",
                    NextStep.Known.RESTART_SCHEDULER.with(host));
        }
    }
}
