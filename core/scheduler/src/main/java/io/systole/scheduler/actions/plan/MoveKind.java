package io.systole.scheduler.actions.plan;

import io.systole.scheduler.facts.inventory.Node;

/// Describes how a running resource gets to its assigned node: not at all, by live migration, or by stop and start.
public sealed interface MoveKind {
    /// The resource stays where it is, isn't active, or won't be.
    record None() implements MoveKind {}

    /// The resource migrates live.
    ///
    /// @param resumed whether `migrate_to` has been done already
    record Live(Node from, Node to, boolean resumed) implements MoveKind {}

    /// The resource is stopped on one node and started on the other.
    record Cold(Node from, Node to, Hindrance because) implements MoveKind {}

    MoveKind NONE = new None();

    /// Why a resource can't migrate live.
    enum Hindrance {
        NOT_CONFIGURED("allow-migrate is not set"),
        FORBIDDEN_BY_HISTORY("an earlier migration left it in doubt"),
        GIVEN_UP("live migration has failed too often, and the node shuts down"),
        UNMANAGED("it is unmanaged"),
        FAILED("it has failed and must be recovered"),
        START_PENDING("its start is still in progress"),
        AGENT_CHANGED("its agent was replaced"),
        REPLACED("its new parameters may name something else than what runs"),
        SOURCE_UNCLEAN("the node it leaves is unclean"),
        TARGET_UNCLEAN("the node it goes to is unclean"),
        INCOMPATIBLE("the processor or QEMU of the node it goes to lacks something that it uses"),
        NO_QUORUM("a half-done migration can't be finished without quorum"),
        PARTIAL_ELSEWHERE("a half-done migration was meant for another node"),
        ACTIVE_TWICE("it is active in more than one place");

        private final String reason;

        Hindrance(String reason) {
            this.reason = reason;
        }

        public String reason() {
            return reason;
        }
    }
}
