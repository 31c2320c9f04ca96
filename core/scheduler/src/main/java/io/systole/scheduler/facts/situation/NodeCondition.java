package io.systole.scheduler.facts.situation;

import io.systole.model.Score;
import java.time.Instant;
import java.util.Optional;

/// The state of a node as the scheduler derives it from the status: online, unclean, in standby, shutting down, or to be fenced.
///
/// @param online      it can run operations
/// @param unclean     it is unknown what runs there, so it must be fenced before anything is recovered
/// @param recordScore the node's own score: −INFINITY if it can't run anything
/// @param priority    sum of the priorities of the active resources (for the fencing delay)
/// @param fencing     why it must be fenced, if it must
public record NodeCondition(
        boolean online,
        boolean unclean,
        Standby standbyKind,
        boolean maintenance,
        boolean shuttingDown,
        Contact contact,
        Score recordScore,
        int priority,
        Optional<FencingDemand> fencing) {

    /// Why the node is in standby: on request, because it is still joining the cluster, or after a failure with
    /// `on-fail=standby`.
    public enum Standby {
        NONE,
        REQUESTED,
        JOINING,
        AFTER_FAILURE,
        JOINING_AFTER_FAILURE
    }

    /// The part of the state that matters only for remote and guest nodes.
    ///
    /// @param seen                its state was reported
    /// @param fenced              the status records that it has been fenced
    /// @param needsReset          the node must be fenced by restarting its VM, container or connection resource
    /// @param recordedMaintenance the maintenance mode last reported to its executor
    /// @param probesAllowed       false if `resource-discovery-enabled` turns probes off there
    public record Contact(
            boolean seen,
            boolean fenced,
            boolean needsReset,
            boolean recordedMaintenance,
            boolean probesAllowed) {
        private Contact toBeReset() {
            return new Contact(
                    seen, fenced, /* needsReset= */ true, recordedMaintenance, probesAllowed);
        }
    }

    /// @param considerPriorityDelay the option `priority-fencing-delay` applies
    /// @param evacuateUntil         present if the node is alive and is evacuated first: until this time healthy resources may
    ///                              migrate away
    public record FencingDemand(
            FencingReason reason, boolean considerPriorityDelay, Optional<Instant> evacuateUntil) {
        public FencingDemand(FencingReason reason, boolean considerPriorityDelay) {
            this(reason, considerPriorityDelay, /* evacuateUntil= */ Optional.empty());
        }
    }

    /// Whether the node is online and not unclean. An offline node may be neither clean nor unclean.
    public boolean isClean() {
        return online && !unclean;
    }

    public boolean standby() {
        return standbyKind != Standby.NONE;
    }

    /// Whether the node is still joining.
    public boolean pending() {
        return standbyKind == Standby.JOINING || standbyKind == Standby.JOINING_AFTER_FAILURE;
    }

    public boolean standbyOnFail() {
        return standbyKind == Standby.AFTER_FAILURE || standbyKind == Standby.JOINING_AFTER_FAILURE;
    }

    /// Whether the node will be fenced, but is alive and is evacuated first.
    public boolean isBeingEvacuated() {
        return online && unclean && fencing.flatMap(FencingDemand::evacuateUntil).isPresent();
    }

    /// Whether the node can still run operations: it is clean, or is being evacuated.
    public boolean isReachable() {
        return isClean() || isBeingEvacuated();
    }

    /// Whether the node is to be emptied although nothing has failed.
    public boolean isDrained() {
        return shuttingDown || (standby() && !standbyOnFail());
    }

    /// Whether the node can run new resources, regardless of scores.
    public boolean isUsable() {
        return isClean() && !shuttingDown && !standby() && !maintenance;
    }

    /// Returns the condition after the node has turned out to be unreachable. An earlier demand for fencing is kept,
    /// unless it allowed an evacuation, which is no longer possible.
    ///
    /// @param reset whether the node's VM, container or connection resource must be restarted
    public NodeCondition lost(FencingDemand demand, boolean reset) {
        var lost = toBeFenced(isBeingEvacuated() ? demand : fencing.orElse(demand));
        return reset ? lost.toBeReset() : lost;
    }

    public NodeCondition toBeFenced(FencingDemand demand) {
        return with(online, /* isUnclean= */ true, shuttingDown, contact, Optional.of(demand));
    }

    public NodeCondition toBeReset() {
        return with(online, unclean, shuttingDown, contact.toBeReset(), fencing);
    }

    /// Returns the condition of a remote node whose connection is planned to be up: it is online. If it was unclean only
    /// because it was never seen, it is now clean.
    public NodeCondition toBeConnected() {
        return with(
                /* isOnline= */ true, unclean && contact.seen(), shuttingDown, contact, fencing);
    }

    /// Returns the condition of a remote node whose connection is planned to stop: it counts as shutting down.
    public NodeCondition toBeDisconnected() {
        return with(online, unclean, /* isShuttingDown= */ true, contact, fencing);
    }

    private NodeCondition with(
            boolean isOnline,
            boolean isUnclean,
            boolean isShuttingDown,
            Contact newContact,
            Optional<FencingDemand> demand) {
        return new NodeCondition(
                isOnline,
                isUnclean,
                standbyKind,
                maintenance,
                isShuttingDown,
                newContact,
                recordScore,
                priority,
                demand);
    }
}
