package io.systole.scheduler.plan;

import io.systole.scheduler.inventory.Primitive;
import java.util.List;

/// Resources that cannot move as planned.
public sealed interface Deadlock {
    /// Each waits for the next, and the last for the first. If one of them does something else, the others can move.
    record Loop(List<Primitive> members) implements Deadlock {
        public Loop {
            members = List.copyOf(members);
        }
    }

    /// They wait for something that will not happen.
    record Impossible(List<Primitive> members) implements Deadlock {
        public Impossible {
            members = List.copyOf(members);
        }
    }

    /// It would arrive before others have left that take up the capacity it needs, or that it must not run beside.
    record Conflict(Primitive arriving, List<Primitive> residents) implements Deadlock {
        public Conflict {
            residents = List.copyOf(residents);
        }
    }
}
