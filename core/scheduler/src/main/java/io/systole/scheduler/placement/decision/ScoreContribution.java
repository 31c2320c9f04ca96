package io.systole.scheduler.placement.decision;

import io.systole.model.Score;
import io.systole.scheduler.facts.inventory.Node;
import java.util.Optional;

/// One contribution to a resource's score for a node, with its cause. [NodeScores] records them to explain the score later.
///
/// @param detail   the constraint, resource or attribute behind it; empty if the cause says everything
/// @param earlier  the previous contribution, to any node of the same table; all contributions form a linked list
public record ScoreContribution(
        Node node, Cause cause, String detail, Score amount, Optional<ScoreContribution> earlier) {
    public enum Cause {
        /// The node's own score, with which an entry begins.
        NODE,
        /// The operation history, such as a ban after a failure.
        HISTORY,
        TICKET,
        SHUTDOWN_LOCK,
        LOCATION,
        STICKINESS,
        /// The fail count has reached `migration-threshold`.
        FAILURES,
        /// A migration is unfinished, or has failed.
        MIGRATION,
        /// The resource may only run where a location names the node.
        NOT_NAMED,
        NOT_FOR_REMOTE_NODES,
        /// The rules that keep the parts of a bundle on its nodes, and other resources off them.
        BUNDLE,
        /// A colocation in which the resource is the dependent.
        COLOCATION,
        /// The preference of a colocated resource, usually a dependent.
        PARTNER,
        /// The node stays possible although a partner is banned there.
        KEPT,
        PROMOTION,
        /// Other instances of the clone.
        INSTANCE,
        /// The resource is to be stopped.
        ROLE,
        CAPACITY,
        /// A [Holds.Ban].
        HOLD
    }
}
