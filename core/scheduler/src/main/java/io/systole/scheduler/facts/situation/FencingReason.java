package io.systole.scheduler.facts.situation;

import io.systole.scheduler.facts.inventory.Primitive;

/// The reason why a node must be fenced.
public sealed interface FencingReason {
    /// Returns the reason as text, worded as Pacemaker reports it.
    String words();

    record Failed(Primitive resource) implements FencingReason {
        @Override
        public String words() {
            return resource.id() + " failed there";
        }
    }

    /// Like [Failed], but the node can't be evacuated first, because its SBD watchdog resets it within seconds.
    record FailedUnderWatchdog(Primitive resource) implements FencingReason {
        @Override
        public String words() {
            return resource.id()
                    + " failed there, and SBD without a disk leaves no time to evacuate";
        }
    }

    /// The node is gone, and the resource was not stopped there.
    ///
    /// @param mayReconnect it is a remote node that another host may yet reach
    record Active(Primitive resource, boolean mayReconnect) implements FencingReason {
        @Override
        public String words() {
            return resource.id()
                    + (mayReconnect
                            ? " is active there (fencing will be revoked if remote connection can be re-established elsewhere)"
                            : " is thought to be active there");
        }
    }

    enum OfNode implements FencingReason {
        UNEXPECTEDLY_DOWN("peer is unexpectedly down"),
        NEVER_SEEN("peer has not been seen by the cluster"),
        FORGOTTEN("peer left before the cluster knew what runs there"),
        REJECTED("peer failed Pacemaker membership criteria"),
        REQUESTED("fencing was requested"),
        LEFT_MEMBERSHIP("peer is no longer part of the cluster"),
        CONTROLLER_GONE("peer process is no longer available"),
        UNKNOWN_STATE("peer was in an unknown state"),
        JOIN_TIMED_OUT("peer pending timed out on joining the process group"),
        NO_QUORUM("cluster does not have quorum"),
        TICKET_LOST("deadman ticket was lost"),
        STOP_IMPOSSIBLE("stop is unrunnable"),
        CONNECTION_FAILED("remote connection is unrecoverable"),
        CONNECTION_HAS_NO_HOST("the connection is unrecoverable"),
        ACTIVE_BEHIND_CLOSED_CONNECTION(
                "resources are active there, and its connection will not be opened again"),
        ACTIVE_BEHIND_FAILED_CONNECTION("resources are active but connection is unrecoverable"),
        UNKNOWN_BEHIND_FAILED_CONNECTION(
                "resources are in unknown state and connection is unrecoverable");

        private final String words;

        OfNode(String words) {
            this.words = words;
        }

        @Override
        public String words() {
            return words;
        }
    }
}
