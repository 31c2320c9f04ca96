package io.systole.scheduler.placement.decision;

import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import java.util.Optional;

/// Sends a resource to a given node in the next plan, whatever its scores say. A [Hold] on the same resource replaces it.
public record DirectedMove(Primitive resource, Node node, Purpose purpose)
        implements FixedPlacement {
    /// Why the resource is sent to the node.
    public sealed interface Purpose {}

    /// The resource leaves its node `home` before the clone instance that it uses there is stopped.
    public record Avoids(Primitive instance, Node home) implements Purpose {}

    /// The resource leaves its node `home`, so that `other` gets the capacity.
    public record MakesRoom(Primitive other, Node home) implements Purpose {}

    /// The resource takes the capacity that `other` frees. This is the counterpart of [MakesRoom].
    public record TakesRoom(Primitive other) implements Purpose {}

    /// The resource frees its node `home`, and waits on a third node until its real `target` is free.
    public record AwaitsTarget(Node home, Node target) implements Purpose {}

    /// The resource returns to where it ran before `systole shutdown`.
    public record Returns() implements Purpose {}

    /// The resource is placed as part of an [Arrangement]. The node may be the one where it already runs.
    ///
    /// @param other the resource that gains most
    /// @param fate  what would happen to it without the arrangement
    public record Spares(Primitive other, Fate fate) implements Purpose {
        String describe() {
            return "another placement would " + fate.phrase.formatted(other.plainName());
        }
    }

    public enum Fate {
        DOWN("leave %s down"),
        INTERRUPTED("interrupt %s"),
        DETAINED("keep %s from leaving its host"),
        OVERFILLING("bring %s to a host that lacks the memory"),
        CROWDING("move more VMs to make room for %s");

        private final String phrase;

        Fate(String phrase) {
            this.phrase = phrase;
        }
    }

    @Override
    public String because() {
        return switch (purpose) {
            case Avoids(var instance, var home) ->
                    "%s is stopped on %s, and another instance is healthy on %s"
                            .formatted(instance.plainName(), home, node);
            case MakesRoom(var other, var home) -> "it makes room on " + home + " for " + other;
            case TakesRoom(var other) -> other + " makes room for it there";
            case AwaitsTarget(var home, var target) ->
                    "it makes room on " + home + " until " + target + " is free";
            case Returns _ -> "it ran there before the shutdown";
            case Spares it -> it.describe();
        };
    }

    @Override
    public Optional<Primitive> relatedResource() {
        return switch (purpose) {
            case Avoids it -> Optional.of(it.instance());
            case MakesRoom it -> Optional.of(it.other());
            case TakesRoom _, AwaitsTarget _, Returns _, Spares _ -> Optional.empty();
        };
    }
}
