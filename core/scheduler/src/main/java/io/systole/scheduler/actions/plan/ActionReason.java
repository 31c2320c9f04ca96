package io.systole.scheduler.actions.plan;

import io.systole.model.TaskName;
import io.systole.scheduler.facts.inventory.Resource;
import java.util.Optional;

/// The reason why an action is required or can't run. The stage that decides this stores it in the [Action].
public sealed interface ActionReason {
    /// Returns the reason in the words that Pacemaker prints after "due to".
    String words();

    /// A reason that involves no other resource.
    enum Own implements ActionReason {
        NO_NODE("node availability"),
        ACTIVE_TWICE("being multiply active"),
        NO_QUORUM("no quorum"),
        QUORUM_FREEZE("quorum freeze"),
        DEFINITION_CHANGED("resource definition change");

        private final String words;

        Own(String words) {
            this.words = words;
        }

        @Override
        public String words() {
            return words;
        }
    }

    /// The effect that one action has on another.
    enum Effect {
        /// The other action has made this one required.
        REQUIRED,
        /// The other action keeps this one from running.
        UNRUNNABLE,
        /// The other action keeps this one from being part of a live migration.
        NOT_LIVE,
        /// This action can't run, because the start or promotion of a colocation partner can't.
        COLOCATED,
        /// This unfencing is required by the other action.
        UNFENCING
    }

    /// A reason that was propagated from another action.
    ///
    /// @param resource the resource of the other action; empty for a cluster action
    record Passed(Effect effect, Optional<Resource> resource, TaskName task)
            implements ActionReason {
        @Override
        public String words() {
            String action = resource.map(it -> it.id() + " ").orElse("") + task;
            return switch (effect) {
                case REQUIRED -> "required " + action;
                case UNRUNNABLE -> "unrunnable " + action;
                case NOT_LIVE -> "unmigrateable " + action;
                case COLOCATED -> "colocation with " + resource.orElseThrow().id();
                case UNFENCING -> "required by " + action;
            };
        }
    }

    /// Pacemaker's remark on a fencing or a cancellation. It is only ever printed.
    record Remark(String words) implements ActionReason {}
}
