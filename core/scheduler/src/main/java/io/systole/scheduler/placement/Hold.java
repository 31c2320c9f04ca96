package io.systole.scheduler.placement;

import static java.util.stream.Collectors.joining;

import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;

/// A resource that stays on its node whatever placement would decide, even if the node or colocated resources would
/// make it leave. It is still monitored, and recovered if it fails.
///
/// @param strength how strictly
public record Hold(Primitive resource, Node node, Strength strength, HoldReason reason) {

    public enum Strength {
        /// It doesn't stay, but waits on this node until its real target is free.
        TEMPORARY,
        /// It keeps its node, but may be stopped there because of resources it depends on.
        KEEP_NODE,
        /// It keeps its node and keeps running, whatever happens to the resources it depends on.
        KEEP_RUNNING
    }

    public boolean isTemporary() {
        return strength == Strength.TEMPORARY;
    }

    /// The reason in words, without a subject.
    public String because() {
        return switch (reason) {
            case HoldReason.Spares(var other) ->
                    other == resource
                            ? "no setting allows its interruption"
                            : "moving it would interrupt " + other.plainName();
            case HoldReason.Accompanies(var other, var bond) ->
                    "it must be together with %s (%s), which stays"
                            .formatted(other.plainName(), bond);
            case HoldReason.NeededBy(var user, var where, var isUncertain, var migrates) ->
                    user.plainName()
                            + (isUncertain
                                    ? " needs it, and where that runs is still being found out"
                                    : (migrates ? " migrates to " : " stays on ")
                                            + where
                                            + " and needs it");
            case HoldReason.Evades(var instance, var home) ->
                    "%s is stopped on %s, and another instance is well on %s"
                            .formatted(instance.plainName(), home, node);
            case HoldReason.MakesRoom(var other, var where) ->
                    "it makes room on " + where + " for " + other;
            case HoldReason.TakesRoom(var other) -> other + " makes room for it there";
            case HoldReason.AwaitsTarget(var from, var target) ->
                    "it makes room on " + from + " until " + target + " is free";
            case HoldReason.LacksRoom(var where, var missing) ->
                    "no other node has room for it; "
                            + where
                            + " lacks "
                            + missing.entrySet().stream()
                                    .map(Object::toString)
                                    .collect(joining(" "));
            case HoldReason.Migration(var state) -> state.toString();
            case HoldReason.Plain.DRAIN_STAY -> node + " is drained, and on-drain is stay";
            case HoldReason.Plain.DEADLOCK ->
                    "it and others would wait for one another without end";
            case HoldReason.Plain.WAITS_IN_VAIN -> "its move would wait for what can't happen";
            case HoldReason.Plain.RETRY -> "migrating it has just failed, and will be tried again";
            case HoldReason.Plain.ROOM_TAKEN -> "others would take its room there";
        };
    }
}
