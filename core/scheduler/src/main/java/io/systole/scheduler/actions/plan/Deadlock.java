package io.systole.scheduler.actions.plan;

import io.systole.scheduler.facts.inventory.Primitive;
import java.util.List;

/// A set of resources whose planned moves can't be carried out. `DeadlockResolver` uses it to correct the next plan.
public sealed interface Deadlock {
    /// A cycle: each member waits for the next, and the last for the first. If the plan for one member is changed, the others can
    /// move.
    record Loop(List<Primitive> members) implements Deadlock {
        public Loop {
            members = List.copyOf(members);
        }
    }

    /// The members wait for an action that will not happen.
    record Impossible(List<Primitive> members) implements Deadlock {
        public Impossible {
            members = List.copyOf(members);
        }
    }

    /// `arriving` would come to a node before the `residents` have left it. But `arriving` needs their capacity, or must not run
    /// beside them.
    record Conflict(Primitive arriving, List<Primitive> residents) implements Deadlock {
        public Conflict {
            residents = List.copyOf(residents);
        }
    }
}
