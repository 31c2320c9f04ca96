package io.systole.scheduler.result.outage;

import io.systole.scheduler.facts.constraint.ConstraintIndex;
import io.systole.scheduler.facts.constraint.OnMove;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.result.outage.Interruption.Cause;

/// Decides whether a setting or a request allows the interruption of a resource.
///
/// Unless a setting allows it, a plan must not interrupt a resource that can migrate live. Nor may it interrupt a dependant of
/// such a resource while that resource keeps running. All other resources may be moved by stop and start.
///
/// No setting allows these two stops: a stop for a move to a node where the resource couldn't start, and a stop for lack of a
/// dependency that the resource has been running without.
///
/// Shutting down a node is consent to the outage of everything that can't leave the node live.
record Consent(ConstraintIndex constraintIndex, PlanEffects effects, Situation situation) {

    /// Classifies the interruption of a resource.
    ///
    /// @param cause why it is interrupted, with the chain of dependencies that leads to the *root*, where the cause lies.
    ///     The cause is the resource's *own* if the resource is that root
    Justification justification(Primitive resource, Cause cause) {
        if (cause.kind().isForced()) return Justification.FORCED;
        if (cause.kind().isRequested()) return Justification.CONSENTED;
        if (isByShutdown(resource, cause)) return Justification.CONSENTED;
        // A dependency can't start, but the resource could stay as it is. No setting allows that.
        if (cause.kind().canKeepRunningWithoutDependency()) return Justification.UNASKED;
        if (hasNowhereToGo(resource)) return Justification.UNASKED;
        boolean consented =
                cause.isOwn()
                        ? mayBeStopped(resource) && !staysDownWhileDependencyRuns(resource, cause)
                        : mayStopForDependency(resource, cause);
        return consented ? Justification.CONSENTED : Justification.UNASKED;
    }

    /// Whether the interruption begins on a node that shuts down. False if waiting for a probe, a start or an arrival would avoid the
    /// interruption, or if the root leaves live and the resource runs elsewhere.
    private boolean isByShutdown(Primitive resource, Cause cause) {
        return !cause.kind().endsByItself()
                && situation.of(resource).halfDone().isEmpty()
                && situation.isOnLeavingNode(cause.root())
                && (effects.live(cause.root()).isEmpty() || situation.isOnLeavingNode(resource));
    }

    /// Whether `on-drain`, or its default, allows a stop. The default does so for resources that can't migrate.
    private static boolean mayBeStopped(Primitive resource) {
        return switch (resource.onDrain()) {
            case RELOCATE, STOP -> true;
            case LIVE, STAY -> false;
        };
    }

    /// `on-drain` lets a VM that can migrate restart elsewhere. Only the drain of its own host with `stop` lets it stay down,
    /// which is a cause of its own.
    private boolean hasNowhereToGo(Primitive resource) {
        return resource.isMigratable() && effects.assignment.node(resource).isEmpty();
    }

    /// Whether the resource would be stopped and not moved, while a dependency that can migrate keeps running. The default
    /// of `on-drain` is no consent to that; only an explicit setting is.
    private boolean staysDownWhileDependencyRuns(Primitive resource, Cause cause) {
        boolean goesNowhere =
                cause.kind() == InterruptionCause.REARRANGED
                        || cause.kind() == InterruptionCause.NO_PLACE;
        if (!goesNowhere || resource.meta("on-drain").isPresent()) return false;
        for (Primitive first : constraintIndex.dependencies(resource))
            if (isMigratableAndStaysUp(first)) return true;
        return false;
    }

    /// Whether there is consent to interrupt the resource because of its dependency, the next link in the cause's chain. An
    /// explicit `on-drain` or `on-move=restart` is enough. The default of `on-drain` is no consent if the dependency can
    /// migrate and stays up.
    private boolean mayStopForDependency(Primitive resource, Cause cause) {
        Primitive dependency = cause.chain().get(1);
        boolean isAllowedExplicitly =
                (resource.meta("on-drain").isPresent() && mayBeStopped(resource))
                        || constraintIndex.onMove(dependency, resource) == OnMove.RESTART;
        if (isAllowedExplicitly) return true;
        return mayBeStopped(resource) && !isMigratableAndStaysUp(dependency);
    }

    private boolean isMigratableAndStaysUp(Primitive resource) {
        return resource.isMigratable()
                && situation.of(resource).isActive()
                && effects.interruption(resource).isEmpty();
    }
}
