package io.systole.simulator;

import io.systole.cib.Cib;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.model.Task;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.Scheduler;
import io.systole.scheduler.placement.observe.Observation;
import io.systole.simulator.SimulationRequest.Depth;
import io.systole.simulator.SimulationRequest.EffectiveTime;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Simulates the cluster on a copy of a CIB, like `crm_simulate`: reads the status, applies the modifications, schedules,
/// simulates the transition, and reads the new status.
public final class Simulation {
    private final SimulationRequest request;
    private final SimulatedCib document;

    private Simulation(SimulationRequest request) {
        this.request = request;
        this.document = new SimulatedCib(request.cib().root());
    }

    public static SimulationReport run(SimulationRequest request) {
        return new Simulation(request).run();
    }

    /// Applies the modifications and schedules, without running the transition. Faster than a full report.
    public static Schedule schedule(
            Cib cib, List<Modification> modifications, Policy policy, Instant present) {
        Instant instant = cib.executionDate().orElse(present);
        return Scheduler.schedule(modified(cib, modifications, present), instant, policy);
    }

    /// Returns the CIB after the plan has been carried out without a failure.
    public static Cib after(Schedule schedule) {
        return execute(schedule, _ -> false, _ -> true).after();
    }

    /// Carries the plan out.
    ///
    /// @param failsToMigrate tests the id of a VM
    public static Execution execute(
            Schedule schedule, Predicate<String> failsToMigrate, Predicate<NodeName> canBeFenced) {
        var input = schedule.input();
        List<String> failures =
                schedule.graph().steps().stream()
                        .filter(it ->
                                it.operation().equals(Task.MIGRATE_TO)
                                        && failsToMigrate.test(it.resource().orElseThrow().id()))
                        .map(it ->
                                "%s_migrate_to_0@%s=1"
                                        .formatted(
                                                it.resource().orElseThrow().id(),
                                                it.target().orElseThrow().name()))
                        .toList();
        var document = new SimulatedCib(input.cib().root());
        var run = new SimulatedRun(schedule, document, input.now(), failures);
        run.run(canBeFenced);
        return run.execution(document.read(input.cib()));
    }

    /// Returns the CIB with the modifications applied.
    ///
    /// @param present the time of injected results, and of the evaluation of rules unless the CIB has an execution date
    public static Cib modified(Cib cib, List<Modification> modifications, Instant present) {
        if (modifications.isEmpty()) return cib;
        Instant instant = cib.executionDate().orElse(present);
        var document = new SimulatedCib(cib.root());
        var injection =
                new ModificationApplier(document, () -> Scheduler.observe(cib, instant), present);
        modifications.forEach(injection::apply);
        return document.read(cib);
    }

    /// Simulates as far as the request's depth asks: only the status, the schedule too, or also its execution.
    private SimulationReport run() {

        if (isUntouched() && request.depth() != Depth.STATUS) {
            // The schedule includes the status it was made from, so there is no need to read it
            // separately.
            var schedule = schedule(request.cib());
            return report(
                    schedule.explanation().observation(),
                    /* changed= */ List.of(),
                    /* warnings= */ List.of(),
                    request.cib(),
                    schedule);
        }
        var before = Scheduler.observe(request.cib(), request.instant());
        var injection = new ModificationApplier(document, () -> before, request.present());
        request.modifications().forEach(injection::apply);
        var input = isUntouched() ? request.cib() : document.read(request.cib());
        var schedule = request.depth() == Depth.STATUS ? null : schedule(input);
        return report(before, injection.lines(), injection.warnings(), input, schedule);
    }

    private boolean isUntouched() {
        return request.modifications().isEmpty();
    }

    private Schedule schedule(Cib cib) {
        return Scheduler.schedule(cib, request.instant(), request.policy());
    }

    private SimulationReport report(
            Observation before,
            List<String> changed,
            List<String> warnings,
            Cib input,
            @Nullable Schedule schedule) {
        Cib output = input;
        Optional<RunOutcome> execution = Optional.empty();
        Optional<Observation> after = Optional.empty();
        if (schedule != null && request.depth() == Depth.EXECUTION) {
            var run = new SimulatedRun(schedule, document, request.present(), request.failures());
            execution = Optional.of(run.run(_ -> true));
            output = document.read(request.cib());
            after = Optional.of(Scheduler.observe(output, request.instant()));
        }
        return new SimulationReport(
                remarks(),
                time(),
                before,
                changed,
                warnings,
                input,
                Optional.ofNullable(schedule),
                execution,
                after,
                output);
    }

    /// Returns the remarks on the CIB, in the words of `crm_simulate`.
    private List<String> remarks() {
        boolean unvalidated =
                request.cib().attribute("validate-with").filter("none"::equals).isPresent();
        return unvalidated
                ? List.of(
                        "Schema validation of configuration is disabled (support for validate-with set to \"none\""
                                + " is deprecated and will be removed in a future release)")
                : List.of();
    }

    private Optional<String> time() {
        return switch (request.time()) {
            case EffectiveTime.Given(var text, _) ->
                    Optional.of("Setting effective cluster time: " + text);
            case EffectiveTime.OfDocument() ->
                    request.cib()
                            .executionDate()
                            .map(date -> "Using the original execution date of: " + text(date));
        };
    }

    /// Formats a time as `2025-10-09 08:53:20Z`. Done by hand, because the first use of a formatter is slow.
    private static String text(Instant instant) {
        var date = instant.atOffset(ZoneOffset.UTC);
        return date.toLocalDate()
                + " "
                + twoDigits(date.getHour())
                + ":"
                + twoDigits(date.getMinute())
                + ":"
                + twoDigits(date.getSecond())
                + "Z";
    }

    private static String twoDigits(int number) {
        return number < 10 ? "0" + number : Integer.toString(number);
    }
}
