package io.systole.scheduler.outage;

import io.systole.scheduler.constraint.ConstraintIndex;
import io.systole.scheduler.constraint.OnMove;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.outage.Interruption.Cause;
import io.systole.scheduler.situation.Situation;

/// Decides whether a setting or a request allows the interruption of a resource.
///
/// A plan must not interrupt resources that can migrate live, nor their dependants while they keep running, unless a
/// setting allows it. All others may be moved by stop and start. But no resource may be stopped for a target on which
/// it couldn't start, or for lack of something that it has been running without.
///
/// Shutting down a node is consent to the outage of everything that can't leave it live.
record Consent(ConstraintIndex constraintIndex, PlanEffects effects, Situation situation) {

    Justification justification(Primitive resource, Cause cause) {
        if (cause.kind().isForced()) return Justification.FORCED;
        if (cause.kind().isRequested()) return Justification.CONSENTED;
        if (isByShutdown(cause)) return Justification.CONSENTED;
        if (cause.kind().isNeedless()) return Justification.UNASKED;
        boolean consented =
                cause.isOwn()
                        ? mayBeStopped(resource) && !isStoppedForRunning(resource, cause)
                        : mayFollow(resource, cause);
        return consented ? Justification.CONSENTED : Justification.UNASKED;
    }

    /// Whether the interruption begins on a node that shuts down. It doesn't count if waiting for a probe or a start would avoid
    /// it.
    private boolean isByShutdown(Cause cause) {
        return !cause.kind().endsByItself()
                && situation.of(cause.root()).active().stream()
                        .anyMatch(node -> situation.of(node).shuttingDown());
    }

    private static boolean mayBeStopped(Primitive resource) {
        return switch (resource.onDrain()) {
            case RELOCATE, STOP -> true;
            case LIVE, STAY -> false;
        };
    }

    /// Whether the resource has no target, and depends on one that can migrate and keeps running. It would be down while that is
    /// up.
    private boolean isStoppedForRunning(Primitive resource, Cause cause) {
        boolean goesNowhere =
                cause.kind() == InterruptionCause.REARRANGED
                        || cause.kind() == InterruptionCause.NO_PLACE;
        if (!goesNowhere || resource.meta("on-drain").isPresent()) return false;
        for (Primitive first : constraintIndex.dependencies(resource))
            if (isMigratableAndStaysUp(first)) return true;
        return false;
    }

    private boolean mayFollow(Primitive resource, Cause cause) {
        Primitive next = cause.chain().get(1);
        boolean isSet =
                (resource.meta("on-drain").isPresent() && mayBeStopped(resource))
                        || constraintIndex.onMove(next, resource) == OnMove.RESTART;
        if (isSet) return true;
        return mayBeStopped(resource) && !isMigratableAndStaysUp(next);
    }

    private boolean isMigratableAndStaysUp(Primitive resource) {
        return resource.isMigratable()
                && situation.of(resource).isActive()
                && effects.interruption(resource).isEmpty();
    }
}
