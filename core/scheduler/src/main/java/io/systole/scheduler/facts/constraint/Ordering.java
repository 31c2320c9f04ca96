package io.systole.scheduler.facts.constraint;

import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.facts.inventory.Resource;
import java.util.List;

/// An ordering of two resources' operations, with sets and symmetry already expanded.
///
/// Orderings are kept in configuration order, which matters if two orderings concern the same pair.
public sealed interface Ordering {
    String constraintId();

    /// How strongly the second operation depends on the first.
    enum Force {
        /// Mandatory and symmetric, in its forward direction.
        MANDATORY,
        /// The inverse of a mandatory one: what starts later stops earlier.
        MANDATORY_INVERSE,
        /// Mandatory but not symmetric.
        ONE_WAY,
        /// Only if both happen anyway.
        OPTIONAL,
        /// Optional, but the second restarts when the first starts (`restart-type=restart`).
        RESTARTING,
        /// The inverse of [#RESTARTING]: the dependant is stopped when its dependency stops.
        RESTARTING_INVERSE,
        /// Never at the same time.
        SERIALIZE,
        /// For two resources that must not share a node: one leaves the node before the other starts there.
        LEAVE_BEFORE_COME;

        /// Whether the ordering is less than mandatory and symmetric. Of two orderings of the same actions Pacemaker uses only the
        /// first, so a weak one can hide a mandatory one.
        public boolean isWeak() {
            return switch (this) {
                case ONE_WAY, OPTIONAL, RESTARTING, RESTARTING_INVERSE -> true;
                case MANDATORY, MANDATORY_INVERSE, SERIALIZE, LEAVE_BEFORE_COME -> false;
            };
        }
    }

    Force force();

    /// A task of a resource, such as the start of db: one end of an ordering.
    record Event(Resource resource, TaskName task) {
        public boolean comesUp() {
            return task.equals(Task.START) || task.equals(Task.PROMOTE);
        }

        public boolean goesDown() {
            return task.equals(Task.STOP) || task.equals(Task.DEMOTE);
        }

        /// The same task for each primitive of the resource.
        public List<Event> parts() {
            return resource.primitives().stream().map(part -> new Event(part, task)).toList();
        }
    }

    record Pair(String constraintId, Event first, Event then, Force force) implements Ordering {}

    /// The later operations wait until enough of the first ones can happen.
    ///
    /// @param gate the name of the pseudo-action that stands between `firsts` and `thens` (`one-or-more:ID`)
    record AtLeast(
            String constraintId,
            String gate,
            int minimum,
            List<Event> firsts,
            List<Event> thens,
            Force force)
            implements Ordering {
        public AtLeast {
            firsts = List.copyOf(firsts);
            thens = List.copyOf(thens);
        }
    }
}
