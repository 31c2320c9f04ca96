package io.systole.simulator.remedy;

import io.systole.model.NodeName;
import io.systole.model.Role;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.result.explain.Cause;
import io.systole.scheduler.result.explain.Explanation;
import io.systole.scheduler.result.explain.Outcome;
import io.systole.scheduler.result.explain.Reason;
import io.systole.scheduler.result.explain.WhyNot;
import io.systole.simulator.forecast.Forecast;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A condition on a forecast that a fix must achieve, such as that a resource runs or leaves a node. Goals name resources without
/// instance numbers, because the instances of a clone may swap their numbers from plan to plan.
public sealed interface Goal {
    /// @param copies the minimum number of running instances
    record Runs(String resource, int copies) implements Goal {
        /// Counts the healthy instances. Anonymous instances on the same node count once.
        static int count(List<Outcome> outcomes) {
            return (int)
                    outcomes.stream()
                            .filter(Outcome::healthy)
                            .map(it -> List.of(it.name(), it.after()))
                            .distinct()
                            .count();
        }
    }

    /// The resource runs without having to wait for a fencing.
    record RunsUnfenced(String resource) implements Goal {}

    record RunsOn(String resource, NodeName node) implements Goal {}

    /// Only finite preferences keep the resource off the node, so a move to the node would work.
    record MayRunOn(String resource, NodeName node) implements Goal {}

    record Promoted(String resource) implements Goal {}

    /// The resource's instances on that node are neither stopped nor demoted.
    record Spared(String resource, NodeName node) implements Goal {}

    /// The resource is gone from that node, and runs on another unless its `on-drain` is `stop`.
    record Leaves(String resource, NodeName node) implements Goal {}

    /// Nothing else stays on the node. On full hosts a VM may leave only because another one stays in its place.
    record Emptied(NodeName node, List<String> except) implements Goal {}

    /// The resource is healthy, all its preferences are met, and it is not held for lack of a declared capacity.
    record AsPreferred(String resource) implements Goal {}

    record Stopped(String resource) implements Goal {}

    record All(List<Goal> goals) implements Goal {}

    /// Returns a goal that is always met, for a change that is advised for its own sake.
    static Goal none() {
        return new All(List.of());
    }

    /// Returns the words with which advice begins, such as `To run it`.
    default String purpose() {
        return switch (this) {
            case Runs _, RunsUnfenced _ -> "To run it";
            case RunsOn it -> "To run it on " + it.node();
            case MayRunOn it -> "To allow it on " + it.node();
            case Promoted _ -> "To promote it";
            case Spared _ -> "To avoid it";
            case All(var goals) ->
                    goals.stream().anyMatch(Emptied.class::isInstance)
                            ? "To move it"
                            : "To avoid it";
            case AsPreferred _ -> "To resolve it";
            case Leaves _, Emptied _ -> "To move it";
            case Stopped _ -> "To stop it";
        };
    }

    /// Whether the goal is to avoid an interruption.
    default boolean avoidsInterruption() {
        return this instanceof Spared
                || (this instanceof All(var goals)
                        && goals.stream().anyMatch(Goal::avoidsInterruption));
    }

    /// Whether the goal is achieved when the cluster is at rest, and nothing on the way is against it.
    default boolean isMet(Forecast forecast) {
        return switch (this) {
            case All(var goals) -> goals.stream().allMatch(it -> it.isMet(forecast));
            case RunsUnfenced _ -> isMet(forecast.first().explanation());
            case Spared(var name, _) ->
                    forecast.plans().allMatch(it -> isMet(it.explanation()))
                            && new Runs(name, /* copies= */ 1).isMet(forecast);
            case Runs _,
                    RunsOn _,
                    MayRunOn _,
                    Promoted _,
                    Leaves _,
                    Emptied _,
                    AsPreferred _,
                    Stopped _ -> {
                Schedule last = forecast.last();
                // What the last plan has yet to do may never happen.
                yield isMet(last.explanation())
                        && (!last.graph().hasWork()
                                || outcomes(last.explanation()).stream()
                                        .allMatch(it -> it.change().isEmpty()));
            }
        };
    }

    /// Returns the plans whose causes keep the forecast from the goal: the first that misses it, and the last.
    default List<Schedule> missedIn(Forecast forecast) {
        Stream<Schedule> first = forecast.plans().filter(it -> !isMet(it.explanation())).limit(1);
        return (avoidsInterruption() && !(this instanceof All)
                        ? first
                        : Stream.concat(first, Stream.of(forecast.last())))
                .distinct()
                .toList();
    }

    /// Returns the changes of the resources that the goal concerns or, if there are none, their present state.
    default List<Outcome> outcomes(Forecast forecast) {
        var changes =
                forecast.plans()
                        .flatMap(it -> outcomes(it.explanation()).stream())
                        .filter(it -> it.change().isPresent())
                        .toList();
        return changes.isEmpty() ? outcomes(forecast.first().explanation()) : changes;
    }

    /// Whether one plan achieves the goal, or does nothing against it.
    private boolean isMet(Explanation plan) {
        var outcomes = outcomes(plan);
        return switch (this) {
            case Runs it -> Runs.count(outcomes) >= it.copies();
            case RunsUnfenced _ ->
                    outcomes.stream().anyMatch(Outcome::healthy)
                            && Cause.reasons(causes(plan)).stream()
                                    .noneMatch(Reason.WaitsForFencing.class::isInstance);
            case RunsOn(var name, var node) ->
                    plan.whyNot(name, node).filter(it -> it.verdict().isThere()).isPresent()
                            && outcomes.stream().allMatch(Outcome::healthy);
            // Only reasons that a requested move would override keep it off the node.
            case MayRunOn _ ->
                    outcomes.stream().anyMatch(Outcome::healthy)
                            && causes(plan).stream()
                                    .map(Cause::reason)
                                    .allMatch(Goal::yieldsToMove);
            case Promoted _ ->
                    outcomes.stream().anyMatch(it -> it.healthy() && it.role() == Role.PROMOTED);
            case Spared _ ->
                    outcomes.stream()
                            .allMatch(it ->
                                    it.healthy()
                                            && !it.disturbed()
                                            && it.status() == Outcome.Status.HAPPENS);
            case Leaves(var name, var node) ->
                    (plan.outcomes(name).stream().anyMatch(Outcome::healthy)
                                    || plan.observation()
                                            .metaAttribute(name, "on-drain")
                                            .equals(Optional.of("stop")))
                            && outcomes.stream().noneMatch(it -> it.after().contains(node));
            case Emptied _ -> outcomes.isEmpty();
            case Stopped _ -> outcomes.stream().allMatch(it -> it.after().isEmpty());
            case AsPreferred _ ->
                    outcomes.stream().allMatch(Outcome::healthy)
                            && Cause.reasons(causes(plan)).stream()
                                    .noneMatch(it ->
                                            it instanceof Reason.MerePreference
                                                    || it instanceof Reason.NoCapacity);
            case All(var goals) -> goals.stream().allMatch(it -> it.isMet(plan));
        };
    }

    /// Whether a requested move would succeed despite this reason. That is so for a finite preference. It is also so for
    /// the last four reasons below, which exclude no node: they only point out a setting that has less effect than people
    /// expect, such as a location that names an unknown node.
    private static boolean yieldsToMove(Reason reason) {
        return switch (reason) {
            case Reason.Outweighed it -> !it.otherScore().isInfinity();
            case Reason.Tied it -> !it.score().isInfinity();
            case Reason.PlacedEarlier _,
                    Reason.MerePreference _,
                    Reason.FewFailures _,
                    Reason.UnknownNode _,
                    Reason.AnyRole _,
                    Reason.OnlyOrdered _ ->
                    true;
            default -> false;
        };
    }

    /// Returns the outcomes of the resources that the goal concerns.
    default List<Outcome> outcomes(Explanation plan) {
        return switch (this) {
            case Runs it -> plan.outcomes(it.resource());
            case RunsUnfenced it -> plan.outcomes(it.resource());
            case Promoted it -> plan.outcomes(it.resource());
            case MayRunOn it -> plan.outcomes(it.resource());
            case AsPreferred it -> plan.outcomes(it.resource());
            case Leaves it -> plan.outcomes(it.resource());
            case Stopped it -> plan.outcomes(it.resource());
            case Emptied(var node, var except) ->
                    plan.outcomes().stream()
                            .filter(it -> it.after().contains(node) && !except.contains(it.name()))
                            .toList();
            case RunsOn(var name, var node) ->
                    plan.outcomes(name).stream().filter(it -> it.after().contains(node)).toList();
            // What is no instance may have migrated meanwhile.
            case Spared(var name, var node) ->
                    plan.outcomes(name).stream()
                            .filter(it ->
                                    it.before().contains(node) || it.resource().equals(it.name()))
                            .toList();
            case All(var goals) ->
                    goals.stream().flatMap(it -> it.outcomes(plan).stream()).distinct().toList();
        };
    }

    /// Returns the causes that keep the plan from achieving the goal.
    default List<Cause> causes(Explanation plan) {
        if (this instanceof RunsOn(var name, var node))
            return plan.whyNot(name, node).map(WhyNot::obstacles).orElse(List.of());
        if (this instanceof MayRunOn(var name, var node))
            return new RunsOn(name, node).causes(plan);
        if (this instanceof All(var goals))
            return goals.stream()
                    .filter(it -> !it.isMet(plan))
                    .flatMap(it -> it.causes(plan).stream())
                    .toList();
        return outcomes(plan).stream()
                .filter(it -> !(this instanceof Runs && it.healthy()))
                .flatMap(it -> plan.why(it.resource()).stream())
                .flatMap(it -> it.causes().stream())
                .toList();
    }
}
