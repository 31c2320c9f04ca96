package io.systole.simulator;

import io.systole.cib.Cib;
import io.systole.model.Behavior;
import io.systole.model.NodeName;
import io.systole.model.OperationKey;
import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.placement.observe.Observation;
import io.systole.simulator.RunOutcome.Line;
import io.systole.simulator.RunOutcome.Outcome;
import io.systole.transition.MigrationLimit;
import io.systole.transition.Step;
import io.systole.transition.TransitionGraph;
import io.systole.transition.TransitionRun;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Simulates the execution of a transition graph. Every step succeeds at once unless it is requested to fail, and its result is
/// written to the simulated CIB. The log lines are worded as `crm_simulate` words them.
final class SimulatedRun {
    private static final TaskName META_DATA = TaskName.of("meta-data");

    private final TransitionGraph graph;
    private final SimulatedCib document;
    private final Observation observation;
    private final Instant now;
    private final List<String> failures;
    private final MigrationLimit migrations;
    private final List<Line> lines = new ArrayList<>();
    private final List<Step> done = new ArrayList<>();
    private final List<Step> failed = new ArrayList<>();
    private final List<NodeName> unfenced = new ArrayList<>();

    /// @param schedule under the policy `pacemaker` its migration limit is ignored, as by `crm_simulate`
    /// @param failures operations that fail, as `RSC_TASK_INTERVAL@NODE=RC`
    SimulatedRun(Schedule schedule, SimulatedCib document, Instant now, List<String> failures) {
        this.graph = schedule.graph();
        this.document = document;
        this.observation = schedule.explanation().observation();
        this.now = now;
        this.failures = failures;
        this.migrations =
                schedule.input().policy().has(Behavior.MIGRATE_IN_PARALLEL)
                        ? MigrationLimit.of(graph)
                        : MigrationLimit.none();
    }

    /// Runs the transition. May be called only once. A fencing that does not work takes long, so all else is done meanwhile.
    RunOutcome run(Predicate<NodeName> canBeFenced) {
        var run = TransitionRun.of(graph);
        for (var next = next(run); next.isPresent(); next = next(run)) {
            Step step = next.get();
            if (step.isFencing()
                    && !step.isUnfencing()
                    && step.kind() == Step.Kind.CLUSTER
                    && !canBeFenced.test(new NodeName(nodeOf(step)))) {
                unfenced.add(new NodeName(nodeOf(step)));
                continue;
            }
            boolean succeeded = perform(step);
            if (step.kind() != Step.Kind.PSEUDO && !step.operation().equals(Task.NOTIFY))
                (succeeded ? done : failed).add(step);
            migrations.ended(step, succeeded);
            if (succeeded) run.confirm(step.id());
            else run.fail(step.id());
        }
        var outcome =
                run.isStuck()
                        ? Outcome.TERMINATED
                        : run.isAborted() ? Outcome.ABORTED : Outcome.COMPLETE;
        return new RunOutcome(lines, outcome);
    }

    Execution execution(Cib after) {
        return new Execution(after, done, failed, unfenced);
    }

    /// Takes the next step that is ready and within the migration limit.
    private Optional<Step> next(TransitionRun run) {
        var next = run.next(migrations::admits);
        next.ifPresent(migrations::take);
        return next;
    }

    /// @return whether it succeeded
    private boolean perform(Step step) {
        return switch (step.kind()) {
            case PSEUDO -> {
                log("Pseudo action:   " + step.key() + onNode(step));
                yield true;
            }
            case CLUSTER -> {
                if (step.isFencing()) fence(step);
                else log("Cluster action:  " + step.operation() + forResource(step) + onNode(step));
                yield true;
            }
            case RESOURCE -> operate(step);
        };
    }

    private void log(String text) {
        lines.add(new Line.Done(text));
    }

    private static String onNode(Step step) {
        return step.target().map(node -> " on " + node.name()).orElse("");
    }

    private static String forResource(Step step) {
        return step.resource().map(resource -> " for " + resource.id()).orElse("");
    }

    private void fence(Step step) {
        String action = step.meta("stonith_action").orElse("");
        String node = nodeOf(step);
        log("Fencing " + node + " (" + action + ")");
        // Unfencing takes no node down.
        if (action.equals("on")) return;
        // This call creates the node's status record with the step's node id, if there is none.
        document.node(node, step.target().map(Step.Target::id));
        document.setOnline(node, false);
    }

    private static String nodeOf(Step step) {
        return step.target()
                .map(Step.Target::name)
                .orElseThrow(() ->
                        new IllegalStateException(
                                "step " + step.id() + " " + step.key() + " has no node"));
    }

    private boolean operate(Step step) {
        var resource = step.resource().orElse(null);
        if (resource == null)
            throw new IllegalStateException("step " + step.id() + " is about no resource");
        String historyName = historyName(resource);
        boolean deletes = step.operation().equals(Task.DELETE);
        String operation =
                deletes || step.intervalMillis() == 0
                        ? step.operation().toString()
                        : step.operation() + "=" + step.intervalMillis();
        log("Resource action: %-15s %s on %s".formatted(historyName, operation, nodeOf(step)));
        // These two operations leave no entry in the history.
        if (deletes || step.operation().equals(META_DATA)) return true;

        var node = document.node(nodeOf(step), nodeId(step));
        var failure = forcedFailure(step, historyName, resource.id());
        if (failure.isPresent()) {
            ForcedFailure forced = failure.get();
            lines.add(
                    new Line.Note(
                            "Pretending action "
                                    + step.id()
                                    + " failed with rc="
                                    + forced.exitCode()));
            var failed = new OperationKey(forced.name(), step.operation(), step.intervalMillis());
            // The repetition of a failed monitor is not counted as another failure.
            if (!step.isMonitorRetry()) node.countFailure(failed, isFatal(step), now, this::log);
        }
        var recorded = RecordedOperation.of(step);
        // The monitor after a migration gets a history entry of its own.
        if (step.meta("migration_check").isPresent())
            recorded = recorded.inEntry("migration-check");
        // The history may exist under either name. A note is stored in the millions of the step's
        // number.
        node.record(
                List.of(historyName, resource.id()),
                recorded,
                /* note= */ step.idWithNotes() - step.id(),
                step.expectedExitCode(),
                result(step, failure));
        return failure.isEmpty();
    }

    /// Returns the id of the step's node. A remote node, which is reached through a cluster node, has its name as its id.
    private static Optional<String> nodeId(Step step) {
        return step.router().isPresent()
                ? Optional.of(nodeOf(step))
                : step.target().map(Step.Target::id);
    }

    /// Returns the name by which the history knows the resource: its id, or its id with the instance number.
    private String historyName(Step.ResourceName resource) {
        if (observation.knows(resource.id())) return resource.id();
        return resource.longId().filter(observation::knows).orElse(resource.id());
    }

    /// @param name the name in the request
    private record ForcedFailure(String name, int exitCode) {}

    /// Returns the requested failure of this step, if any. A request may use either name of the resource, in any case.
    private Optional<ForcedFailure> forcedFailure(Step step, String historyName, String id) {
        String operation = step.operation() + "_" + step.intervalMillis();
        for (String specification : failures) {
            for (String name : List.of(historyName, id)) {
                String head = name + "_" + operation + "@" + nodeOf(step) + "=";
                if (!specification.regionMatches(true, 0, head, 0, head.length())) continue;
                var exitCode = OperationSpec.exitCode(specification.substring(head.length()));
                if (exitCode.isPresent())
                    return Optional.of(new ForcedFailure(name, exitCode.getAsInt()));
            }
        }
        return Optional.empty();
    }

    /// Whether a failure of the step sets the fail count to INFINITY: that of a stop, or of a start under
    /// `start-failure-is-fatal`.
    private boolean isFatal(Step step) {
        return switch (step.operation()) {
            case Task.STOP -> true;
            case Task.START ->
                    graph.header("failed-start-offset").filter("INFINITY"::equals).isPresent();
            default -> false;
        };
    }

    private AgentResult result(Step step, Optional<ForcedFailure> failure) {
        int exitCode = failure.map(ForcedFailure::exitCode).orElse(step.expectedExitCode());
        // A notification is always recorded as successful.
        if (step.operation().equals(Task.NOTIFY)) exitCode = 0;
        return AgentResult.atOnce(exitCode, failure.isPresent() ? "User-injected result" : "", now);
    }
}
