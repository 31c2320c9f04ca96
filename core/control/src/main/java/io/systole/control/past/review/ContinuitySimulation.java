package io.systole.control.past.review;

import io.systole.cib.Cib;
import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.cib.xml.CibReader;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.past.review.ContinuityOutcome.Assumption;
import io.systole.control.past.review.ContinuityOutcome.Verdict;
import io.systole.model.InstanceName;
import io.systole.model.Policy;
import io.systole.scheduler.Schedule;
import io.systole.simulator.forecast.Forecast;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/// Replays a saved scheduler input under `continuity`, to find out whether an interruption was avoidable. The first transition
/// often only probes or monitors, so the following transitions are simulated too. Each simulated operation succeeds.
final class ContinuitySimulation {

    /// @param interrupted the resources with an outage in any of the transitions
    /// @param held the resources that are still held after the last one
    private record Result(Set<String> interrupted, Set<String> held) {}

    private final Schedule.Input input;

    /// The cached simulations, by whether `on-change=keep` is assumed.
    private final Map<Boolean, Result> results = new HashMap<>();

    ContinuitySimulation(Schedule.Input saved) {
        input = new Schedule.Input(saved.cib(), saved.now(), Policy.CONTINUITY, saved.isLive());
    }

    /// Returns what `continuity` would have done to a resource that was interrupted.
    ContinuityOutcome of(String resource, InterruptionOrigin origin) {
        // `continuity` avoids a restart for changed parameters only with `on-change=keep`, so that
        // setting is assumed.
        Result result =
                results.computeIfAbsent(
                        origin.trigger() == InterruptionTrigger.DEFINITION_CHANGED,
                        assumesKeep -> simulate(assumesKeep ? keepingOnChange() : input.cib()));
        if (result.interrupted().contains(resource)) return ContinuityOutcome.SAME;
        // The origin is the resource at which the interruption began. The assumption is only needed
        // to spare the origin, so it is dropped if the simulation interrupts the origin anyway.
        var assumption =
                assumption(origin.trigger())
                        .filter(_ -> !result.interrupted().contains(origin.resource()));
        // The verdict names one reason why the resource was spared: the assumption if there is one,
        // otherwise a hold of the resource or its origin.
        boolean isHeld =
                assumption.isEmpty()
                        && (result.held().contains(resource)
                                || result.held().contains(origin.resource()));
        return new ContinuityOutcome(isHeld ? Verdict.HELD : Verdict.GOES_ON, assumption);
    }

    /// Returns what the simulation takes for granted about the origin, which the saved inputs can't confirm. For example, a
    /// failed monitor is repeated under `continuity`, and as each simulated operation succeeds, it is a false alarm.
    private static Optional<Assumption> assumption(InterruptionTrigger trigger) {
        return switch (trigger) {
            case MIGRATION_FAILED, MIGRATION_CUT_SHORT ->
                    Optional.of(Assumption.OUTLIVED_MIGRATION);
            case MONITOR_FAILED, FOUND_STOPPED -> Optional.of(Assumption.FALSE_ALARM);
            case DEFINITION_CHANGED -> Optional.of(Assumption.KEPT_ON_CHANGE);
            default -> Optional.empty();
        };
    }

    private Result simulate(Cib cib) {
        var interrupted = new HashSet<String>();
        Forecast forecast =
                Snapshot.ofSaved(cib, input.now(), Policy.CONTINUITY)
                        .forecast()
                        .from(input.with(cib));
        forecast.impact()
                .outages()
                .forEach(it -> interrupted.add(InstanceName.base(it.resource())));
        var held = new HashSet<String>();
        forecast.last().heldResources().forEach(it -> held.add(it.resource()));
        return new Result(interrupted, held);
    }

    /// Returns the saved CIB with `on-change=keep` as a default of all resources.
    private Cib keepingOnChange() {
        Element block =
                TreeEdit.pair(
                        Element.of("meta_attributes", "id", "systole-review"), "on-change", "keep");
        UnaryOperator<Element> addDefault =
                it -> it.changingChild("rsc_defaults", defaults -> defaults.adding(block));
        return CibReader.fromTree(input.cib().root().changingChild("configuration", addDefault));
    }
}
