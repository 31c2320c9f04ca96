package io.systole.simulator;

import io.systole.cib.Cib;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.placement.observe.Observation;
import java.util.List;
import java.util.Optional;

/// The result of a [Simulation]: the status before and after, the schedule and its simulated execution.
///
/// @param remarks    remarks on the CIB, to be printed before the report
/// @param time       how the effective time was chosen, if that is worth a line
/// @param before     the status before the modifications
/// @param changed    the modifications that were made, a line each
/// @param warnings   the modifications that could not be made, a line each
/// @param input      the CIB that was scheduled
/// @param schedule   what the cluster would do
/// @param execution  the simulated transition
/// @param after      the status after the transition
/// @param output     the CIB after the transition
public record SimulationReport(
        List<String> remarks,
        Optional<String> time,
        Observation before,
        List<String> changed,
        List<String> warnings,
        Cib input,
        Optional<Schedule> schedule,
        Optional<RunOutcome> execution,
        Optional<Observation> after,
        Cib output) {
    public SimulationReport {
        remarks = List.copyOf(remarks);
        changed = List.copyOf(changed);
        warnings = List.copyOf(warnings);
    }

    /// Whether the transition got stuck, although no failure was requested.
    public boolean isInvalid() {
        return execution.filter(run -> run.outcome() == RunOutcome.Outcome.TERMINATED).isPresent();
    }
}
