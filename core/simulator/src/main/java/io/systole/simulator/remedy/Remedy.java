package io.systole.simulator.remedy;

import io.systole.model.Commands;
import io.systole.model.NameList;
import java.util.List;
import java.util.Optional;

/// A change that an operator could make to alter a decision of the scheduler: its description, its commands, and its effect on
/// the CIB. It becomes a [Fix] once a simulation has confirmed it.
///
/// @param action in the imperative: `set interleave=true on storage`
/// @param condition when the remedy is advisable; empty if it always is
public record Remedy(String action, Harm harm, String condition, Commands commands, Change change) {
    /// How drastic a remedy is, the mildest first.
    public enum Harm {
        /// Ends a temporary state, or repairs something.
        NONE,
        /// Changes a setting permanently.
        SETTING,
        /// Makes a constraint optional, or its score finite.
        RELAXATION,
        /// Changes the scheduling policy of the whole cluster, or keeps a host from being drained.
        POLICY,
        /// Gives up something that somebody has configured on purpose, or needs new hardware.
        CONCESSION,
        /// May cost data.
        RISK,
        /// Removes or weakens a dependency between resources. It is advised only if nothing else helps.
        LAST_RESORT
    }

    /// Returns a copy that is advisable only under this condition.
    Remedy provided(String when) {
        return new Remedy(action, harm, when, commands, change);
    }

    /// Returns a copy with another harm.
    Remedy as(Harm other) {
        return new Remedy(action, other, condition, commands, change);
    }

    /// Whether the remedy's purpose is to keep a resource on its node during a drain.
    boolean holds() {
        return change instanceof Change.Meta it
                && it.name().equals("on-drain")
                && it.value().equals("stay");
    }

    /// Whether the remedy ends a fault or waits for something. Such a remedy has no commands, because it changes no
    /// configuration.
    boolean isRepair() {
        return commands.equals(Commands.NONE);
    }

    /// Whether the remedy's simulation takes for granted that something is repaired. That holds for a clean-up, and for
    /// each repair except mere waiting (`Change.Later`).
    boolean assumesRepair() {
        return (isRepair() && !(change instanceof Change.Later))
                || change instanceof Change.CleanUp;
    }

    /// Whether the remedy only changes which hosts are in service: it begins or ends a standby, or simulates a host's return.
    boolean switchesHost() {
        return change instanceof Change.Attribute it
                ? it.name().equals("standby")
                : isRepair() && change instanceof Change.Events;
    }

    /// Returns the resource that the remedy is meant to start or move.
    Optional<String> activated() {
        return switch (change) {
            case Change.Meta it when it.name().equals("target-role") -> Optional.of(it.resource());
            case Change.CleanUp it -> Optional.of(it.resource());
            case Change.Move it -> Optional.of(it.resource());
            default -> Optional.empty();
        };
    }

    /// Returns a key that is equal for remedies that are advised together, as one *step*: the same setting for several resources,
    /// the same edit of several constraints, the clean-ups after one repair, or the capacities of one host.
    Object step() {
        return switch (change) {
            case Change.Meta it -> List.of(it.name(), it.value(), harm);
            case Change.OptionalOrder _ -> List.of(Change.OptionalOrder.class, harm);
            case Change.ConstraintEdit it -> it.attributes();
            case Change.NewConstraint _ -> Change.NewConstraint.class;
            case Change.OperationEdit it -> List.of(it.task(), it.name(), it.value());
            case Change.CleanUp it -> cleanUpOf(it, /* resources= */ "");
            case Change.Capacity it -> it.node();
            case Change other -> other;
        };
    }

    /// Returns the action of this clean-up for other resources.
    private String cleanUpOf(Change.CleanUp own, String resources) {
        return action.replace("clean up " + own.resource(), "clean up " + resources);
    }

    /// Returns a key that tells the remedies of a step apart; a step keeps the first remedy for each key. For a capacity the key
    /// is its name, such as `memory`, so that a step does not set one capacity to two amounts.
    Object subject() {
        return change instanceof Change.Capacity it ? it.name() : change;
    }

    /// Describes a step. The same change of several resources or orderings is named once.
    static String action(List<Remedy> step) {
        Remedy first = step.getFirst();
        var changes = step.stream().map(Remedy::change).toList();
        return switch (first.change) {
            case Change.Meta meta -> {
                var resources = changes.stream().map(it -> ((Change.Meta) it).resource()).toList();
                yield "set %s=%s on %s"
                        .formatted(meta.name(), meta.value(), NameList.and(resources));
            }
            case Change.CleanUp own -> {
                var activated = step.stream().flatMap(it -> it.activated().stream()).distinct();
                yield first.cleanUpOf(own, NameList.and(activated.toList()));
            }
            case Change.OptionalOrder _ when step.size() > 1 -> {
                var ids = changes.stream().flatMap(it -> it.constraint().stream());
                yield "make the orderings %s optional"
                        .formatted(NameList.and(ids.map("'%s'"::formatted).toList()));
            }
            default -> NameList.and(step.stream().map(Remedy::action).distinct().toList());
        };
    }
}
