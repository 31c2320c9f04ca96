package io.systole.scheduler.result.outage;

import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import java.util.List;
import java.util.Optional;

/// The interruption of a running resource, and its cause.
///
/// @param from the node it runs on
/// @param to   the node on which it starts again, if any
/// @param justification what forces or allows the interruption, if anything does
public record Interruption(
        Primitive resource,
        Node from,
        Optional<Node> to,
        Cause cause,
        Justification justification) {

    /// Whether the resource has no node on which it could run, whatever happens to others.
    public boolean hasNoPlace() {
        return cause.isOwn() && cause.kind() == InterruptionCause.NO_PLACE;
    }

    /// A cause, and the chain of resources through which it takes effect. The chain leads from the interrupted resource to the
    /// root, where the cause lies: `[web, db]` if web stops because db has failed.
    public record Cause(InterruptionCause kind, List<Primitive> chain) {
        public Cause {
            chain = List.copyOf(chain);
        }

        public Primitive root() {
            return chain.getLast();
        }

        /// Whether the cause lies in the interrupted resource itself.
        boolean isOwn() {
            return chain.size() == 1;
        }
    }
}
