package io.systole.control;

import io.systole.control.cluster.quorum.Votes;
import io.systole.control.cluster.report.DaemonReports;
import io.systole.control.cluster.report.HostPrechecks;
import io.systole.control.cluster.report.LeftoverDomain;
import io.systole.control.cluster.report.MigrationProgress;
import io.systole.control.cluster.report.Reported;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Access to what Corosync and the hosts' `systoled` report outside the CIB.
///
/// No method has a default, because an empty result would claim that nothing is wrong.
public interface ReportSource {
    /// Returns the reports that decisions and output depend on. A cluster that is costly to query caches them for some seconds,
    /// so calls are cheap.
    DaemonReports reports();

    /// Returns Corosync's votes, or nothing if Corosync can't be queried.
    Optional<Votes> votes();

    /// Returns the results of the hosts' latest migration prechecks, which may be minutes old. Unlike [#reports] it is never cached.
    HostPrechecks prechecks();

    /// Requests new migration prechecks from all hosts, and waits up to 5 s for the results.
    void repeatPrechecks() throws InterruptedException;

    /// Returns the progress of the running live migrations, by resource, as far as the hypervisors report it.
    Reported<Map<String, MigrationProgress>> migrationProgress();

    /// Returns the domains that failed migrations have left in the hypervisors. Calls are cheap.
    Reported<List<LeftoverDomain>> leftoverDomains();
}
