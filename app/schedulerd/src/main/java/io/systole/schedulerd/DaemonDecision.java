package io.systole.schedulerd;

import io.systole.control.report.SchedulerNotice;
import io.systole.pacemaker.archive.InputSeries;
import io.systole.scheduler.observe.UnconfirmedFailureState;
import io.systole.scheduler.outage.HeldResource;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// What the controller is told to do, and what is kept of it.
///
/// @param transition the number of the transition
/// @param graph      as XML
/// @param series     among which documents that of the request is saved
/// @param kept       how many of these are kept; −1 for all
/// @param summary    a line for each resource and node to which something happens
/// @param atRest     empty as long as anything is still to be done
/// @param notice     what the administrator must know of it
/// @param askAgain   when Systole depends on being asked again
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
    /// @param stays what stays where it should have left
    record AtRest(List<HeldResource> stays, List<UnconfirmedFailureState> alarms) {
        static final AtRest NOTHING = new AtRest(List.of(), List.of());
    }

    DaemonDecision {
        summary = List.copyOf(summary);
    }
}
