package io.systole.schedulerd;

import io.systole.control.cluster.report.SchedulerNotice;
import io.systole.pacemaker.archive.InputSeries;
import io.systole.scheduler.placement.observe.UnconfirmedFailureState;
import io.systole.scheduler.result.outage.HeldResource;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The scheduler daemon's result for one request: the transition graph for the controller, and what to log, save and publish.
///
/// @param transition the number of the transition
/// @param graph      as XML
/// @param series     the series in which the request's CIB is saved
/// @param kept       how many files of that series are kept; −1 for all
/// @param summary    a line for each resource and node to which something happens
/// @param atRest     what to publish when the cluster is idle; empty while there is work to do
/// @param notice     a problem that the administrator must know of
/// @param askAgain   the time at which Systole needs another request from the controller
record DaemonDecision(
        int transition,
        String graph,
        Instant at,
        InputSeries series,
        int kept,
        List<String> summary,
        Optional<AtRest> atRest,
        Optional<SchedulerNotice> notice,
        Optional<Instant> askAgain) {
    /// What [PublishedAttributes] writes to node attributes while the cluster is idle.
    ///
    /// @param stays the resources that are held on a node which they should leave
    /// @param alarms the unconfirmed failures; those that were false alarms are subtracted from the fail counts
    record AtRest(List<HeldResource> stays, List<UnconfirmedFailureState> alarms) {
        static final AtRest NOTHING = new AtRest(List.of(), List.of());
    }

    DaemonDecision {
        summary = List.copyOf(summary);
    }
}
