package io.systole.simulator.remedy;

import io.systole.model.Commands;
import java.util.List;

/// One thing that a person may do, and what it changes in the document.
///
/// @param action in the imperative: `set interleave=true on storage`
/// @param condition when it is a good idea; empty if always
public record Remedy(String action, Harm harm, String condition, Commands commands, Change change) {
    /// The mildest first.
    public enum Harm {
        /// Ends a passing state, or repairs something.
        NONE,
        /// Changes a setting permanently.
        SETTING,
        /// Makes a constraint optional, or its score finite.
        RELAXATION,
        /// Changes the scheduling policy of the whole cluster.
        POLICY,
        /// Gives up something that somebody has configured on purpose, or needs new hardware.
        CONCESSION,
        /// May cost data.
        RISK,
        /// Unties resources. It is advised only if nothing else helps.
        LAST_RESORT
    }

    Remedy provided(String when) {
        return new Remedy(action, harm, when, commands, change);
    }

    Remedy as(Harm other) {
        return new Remedy(action, other, condition, commands, change);
    }

    /// Whether its very purpose is that a resource does not leave.
    boolean holds() {
        return change instanceof Change.Meta it
                && it.name().equals("on-drain")
                && it.value().equals("stay");
    }

    /// Whether it ends a fault or waits for something, and changes no configuration.
    boolean isRepair() {
        return commands.equals(Commands.NONE);
    }

    /// Equal for remedies that count as one step: the same setting for several resources, or several orderings made optional.
    Object step() {
        return switch (change) {
            case Change.Meta it -> List.of(it.name(), it.value());
            case Change.OptionalOrder _ -> List.of(Change.OptionalOrder.class, harm);
            case Change other -> other;
        };
    }
}
