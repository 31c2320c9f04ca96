package io.systole.control.past.review;

import io.systole.control.past.review.Histories.Presence;
import io.systole.control.past.review.PastInterruption.Accuracy;
import io.systole.control.past.trace.PastOperation;
import io.systole.model.NodeName;
import io.systole.model.Task;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Follows one resource through a series of saved inputs, and finds its interruptions. The operation histories show what
/// happened. The plan of the previous input gives the reason, and fills gaps in the histories.
///
/// The tracker is a state machine: the resource has never run, is up on a host, is up but overlooked by the cluster, or is
/// down. An interruption is open while the resource is down, and is passed on when it is up again.
///
/// A plan has an *assessment* for each resource that it interrupts: the cause, and whether a replay of the input under
/// `continuity` avoids the interruption. An interruption that is known only from a plan is *confirmed* once a later input
/// proves it. Its `Accuracy` says whether the real length is exactly, at most or at least the reported one.
final class ResourceTracker {
    /// The change from one input to the next.
    ///
    /// @param news the operations that first appear in this input, by resource
    /// @param plan the plan of the previous input
    /// @param isAfterGap whether inputs are missing between the two
    record Step(
            PastPlan plan,
            SavedInput input,
            Histories histories,
            boolean isAfterGap,
            Map<String, List<PastOperation>> news) {
        Stream<PastOperation> news(String resource, Task task) {
            return news.getOrDefault(resource, List.of()).stream().filter(it -> it.is(task));
        }
    }

    private sealed interface State {}

    private record NeverRan() implements State {}

    private record Up(NodeName host) implements State {}

    /// The resource runs on the target of a migration that was cut short, but that host's history wrongly shows it as
    /// stopped.
    private record Overlooked(NodeName host) implements State {}

    /// @param isPresumed the only evidence is that the host is unreachable. The host may return with the resource still running
    private record Down(PastInterruption interruption, boolean isPresumed) implements State {}

    private final String resource;
    private final Consumer<PastInterruption> ended;
    private State state = new NeverRan();

    ResourceTracker(String resource, Consumer<PastInterruption> ended) {
        this.resource = resource;
        this.ended = ended;
    }

    boolean hasRun() {
        return !(state instanceof NeverRan);
    }

    Optional<PastInterruption> open() {
        return state instanceof Down down ? Optional.of(down.interruption()) : Optional.empty();
    }

    /// Returns the interruption that the plan intends, for a plan whose results are unknown.
    Optional<PastInterruption> plannedBy(PastPlan plan) {
        return state instanceof Up(var host) ? planned(plan, host) : Optional.empty();
    }

    /// Advances by one input. Within one step the resource may be restarted, and then go down with its host.
    void follow(Step step) {
        if (state instanceof Up(var host))
            step.plan()
                    .overlookedTarget(resource, host)
                    .ifPresent(it -> state = new Overlooked(it));
        if (state instanceof NeverRan) {
            state = firstSeen(step);
        } else if (state instanceof Overlooked(var host)) {
            // The loss of the host, or a probe there, ends the wrong record. The resource then
            // counts as having been up there, and is judged below.
            boolean isRecordCorrected =
                    !step.histories().isMember(host) || isOnlyProbed(step, host);
            state = isRecordCorrected ? new Up(host) : firstSeen(step);
        } else if (state instanceof Up(var host) && isRestarted(step)) {
            state = stopped(step, host);
        }
        if (state instanceof Down down) state = afterDown(step, down);
        if (state instanceof Up(var host))
            state = afterUp(step, arrival(step).map(PastOperation::host).orElse(host));
    }

    /// Returns `Up` if the input shows the resource as started or running anywhere, or else the present state. A failed
    /// probe alone does not show that it has run.
    private State firstSeen(Step step) {
        return start(step)
                .map(PastOperation::host)
                .or(() -> step.histories().hostWhere(resource, Presence.RUNS))
                .or(() ->
                        step.histories()
                                .hostWhere(resource, Presence.IN_DOUBT)
                                .filter(host -> !isOnlyProbed(step, host)))
                .<State>map(Up::new)
                .orElse(state);
    }

    /// Whether a new start is recorded that had a stop before it. A reload, for example, is also recorded as a start.
    private boolean isRestarted(Step step) {
        return step.news(resource, Task.START).findAny().isPresent()
                && !step.plan().startsWithoutStop(resource);
    }

    /// Returns the next state of a resource that ran on `host`. It stays up if it runs or may run on any member. Otherwise
    /// it is down if its history shows a stop, if the plan stops it and the history is erased, or if its host is gone.
    private State afterUp(Step step, NodeName host) {
        Histories histories = step.histories();
        Presence here = histories.of(resource, host);
        if (here == Presence.RUNS && histories.isMember(host)) return new Up(host);
        var elsewhere = histories.hostWhere(resource, Presence.RUNS);
        if (elsewhere.isPresent()) return new Up(elsewhere.get());
        if (histories.hostWhere(resource, Presence.IN_DOUBT).isPresent()) return new Up(host);

        var target = step.plan().migrationTarget(resource);
        if (here == Presence.STOPPED) {
            // A stop on the source may be the end of a migration whose target has lost its history.
            boolean isArrivalErased =
                    target.filter(it -> histories.of(resource, it) == Presence.UNKNOWN).isPresent();
            return isArrivalErased ? afterUp(step, target.orElseThrow()) : stopped(step, host);
        }
        var planned = planned(step.plan(), host).filter(_ -> here == Presence.UNKNOWN);
        if (planned.isPresent()) {
            boolean isCertain = !histories.isMember(host) || isProvenByDependant(step);
            return new Down(
                    isCertain ? planned.get().confirmed() : planned.get(), /* isPresumed= */ false);
        }
        if (histories.isMember(host)) return new Up(host);
        return new Down(
                unplanned(
                        step,
                        InterruptionTrigger.HOST_LOST,
                        host,
                        step.input().at(),
                        Accuracy.AT_LEAST),
                /* isPresumed= */ true);
    }

    /// Returns the next state of a resource that was down, and ends its interruption if it runs again.
    private State afterDown(Step step, Down down) {
        PastInterruption it = down.interruption();
        var start = start(step);
        if (start.isPresent())
            return end(
                    it.confirmed(),
                    start.get(),
                    step.isAfterGap() ? Accuracy.AT_MOST : Accuracy.EXACT);

        Histories histories = step.histories();
        var host = histories.hostWhere(resource, Presence.RUNS);
        if (host.isEmpty())
            return histories.of(resource, it.host()) == Presence.STOPPED
                    ? new Down(it.confirmed(), /* isPresumed= */ false)
                    : down;
        boolean isSameHost = host.get().equals(it.host());
        // The resource never stopped if it runs on the host that was unreachable, or has migrated
        // from there. So there is no interruption to report.
        if (down.isPresumed()
                && (isSameHost
                        || arrival(step)
                                .filter(migration -> migration.source().equals(it.host()))
                                .isPresent())) return new Up(host.get());
        return end(
                isSameHost ? it : it.confirmed(),
                histories.latest(resource, host.get()).orElseThrow(),
                Accuracy.AT_MOST);
    }

    private Up end(PastInterruption interruption, PastOperation by, Accuracy accuracy) {
        ended.accept(interruption.endedAt(by.ended(), by.host(), accuracy));
        return new Up(by.host());
    }

    /// Begins the interruption of a resource that has stopped on `host`. Its time is exact only if the stop is still
    /// recorded.
    private Down stopped(Step step, NodeName host) {
        var stop =
                step.news(resource, Task.STOP)
                        .filter(it -> it.host().equals(host) && it.hasSucceeded())
                        .findFirst()
                        .map(PastOperation::began);
        var planned = step.plan().assessment(resource).filter(_ -> !hasDiedUnplanned(step, host));
        if (planned.isEmpty())
            return new Down(withoutPlan(step, host, stop), /* isPresumed= */ false);

        // A real probe has found the resource stopped. That overrides the replay under continuity,
        // which only assumes that the resource survived.
        InterruptionAssessment assessment =
                isOnlyProbed(step, host) ? planned.get().unavoidable() : planned.get();
        if (stop.isEmpty() || step.isAfterGap() || wasDownBefore(assessment))
            return new Down(
                    plannedInterruption(step.plan(), host, assessment).confirmed(),
                    /* isPresumed= */ false);
        return new Down(
                new PastInterruption(
                        resource,
                        host,
                        stop.get(),
                        /* onlyPlanned= */ false,
                        /* end= */ Optional.empty(),
                        Accuracy.EXACT,
                        assessment),
                /* isPresumed= */ false);
    }

    /// Whether `continuity` planned no stop, and yet a probe has found the guest gone, as after a failed migration.
    private boolean hasDiedUnplanned(Step step, NodeName host) {
        return isOnlyProbed(step, host) && step.plan().sparesUnderOwnPolicy(resource);
    }

    /// Returns an interruption that the previous plan does not explain.
    private PastInterruption withoutPlan(Step step, NodeName host, Optional<Instant> stop) {
        if (stop.isPresent())
            return unplanned(step, InterruptionTrigger.UNKNOWN, host, stop.get(), Accuracy.EXACT);
        var start = step.news(resource, Task.START).findFirst().map(PastOperation::began);
        InterruptionTrigger trigger = InterruptionTrigger.UNKNOWN;
        if (isOnlyProbed(step, host) && start.isEmpty())
            trigger = InterruptionTrigger.FOUND_STOPPED;
        if (!step.histories().isMember(host)) trigger = InterruptionTrigger.HOST_LOST;
        return unplanned(step, trigger, host, start.orElse(step.input().at()), Accuracy.AT_LEAST);
    }

    private PastInterruption unplanned(
            Step step,
            InterruptionTrigger trigger,
            NodeName host,
            Instant began,
            Accuracy accuracy) {
        return new PastInterruption(
                resource,
                host,
                began,
                /* onlyPlanned= */ false,
                /* end= */ Optional.empty(),
                accuracy,
                InterruptionAssessment.unplanned(trigger, resource, host, step.input()));
    }

    /// Returns the interruption that the plan intends. There is none if the input names `continuity`, and that policy has
    /// nothing to do.
    private Optional<PastInterruption> planned(PastPlan plan, NodeName host) {
        return plan.assessment(resource)
                .filter(_ -> !plan.isIdleUnderOwnPolicy())
                .map(it -> plannedInterruption(plan, host, it));
    }

    /// Dates an interruption to its plan. It really began earlier if the resource was down already, and otherwise later.
    private PastInterruption plannedInterruption(
            PastPlan plan, NodeName host, InterruptionAssessment assessment) {
        return new PastInterruption(
                resource,
                host,
                plan.input().at(),
                /* onlyPlanned= */ true,
                /* end= */ Optional.empty(),
                wasDownBefore(assessment) ? Accuracy.AT_LEAST : Accuracy.AT_MOST,
                assessment);
    }

    /// Whether the resource was down before the cluster planned anything: its host was lost, or a monitor found it stopped.
    private static boolean wasDownBefore(InterruptionAssessment assessment) {
        return assessment.kind() == InterruptionAssessment.Kind.LOST
                || (assessment.kind() == InterruptionAssessment.Kind.FAILED
                        && assessment.origin().trigger() == InterruptionTrigger.FOUND_STOPPED);
    }

    /// Whether a dependant has started that had to wait for this resource's start. That proves the planned restart.
    private boolean isProvenByDependant(Step step) {
        return !step.isAfterGap()
                && step.news().keySet().stream()
                        .anyMatch(other ->
                                step.news(other, Task.START).findAny().isPresent()
                                        && step.plan().restartsAfter(other, resource));
    }

    /// Whether the resource's latest result on the host is from a probe.
    private boolean isOnlyProbed(Step step, NodeName host) {
        return step.histories()
                .latest(resource, host)
                .filter(it -> it.is(Task.MONITOR) && !it.isRecurring())
                .isPresent();
    }

    private Optional<PastOperation> start(Step step) {
        return step.news(resource, Task.START).filter(PastOperation::hasSucceeded).findFirst();
    }

    private Optional<PastOperation> arrival(Step step) {
        return step.news(resource, Task.MIGRATE_FROM)
                .filter(PastOperation::hasSucceeded)
                .reduce((_, later) -> later);
    }
}
