package io.systole.control.past.review;

import io.systole.model.ExitCode;
import io.systole.model.InstanceName;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.scheduler.facts.migrationhistory.MigrationState;
import io.systole.scheduler.result.explain.Cause;
import io.systole.scheduler.result.explain.Explanation;
import io.systole.scheduler.result.explain.Reason;
import io.systole.scheduler.result.explain.Why;
import io.systole.scheduler.result.outage.ImpactReport;
import io.systole.scheduler.result.outage.InterruptionCause;
import io.systole.scheduler.result.outage.ResourceImpact.Outage;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Finds the [InterruptionOrigin] of a planned outage among the scheduler's reasons for it.
///
/// @param down the resources that earlier plans have interrupted, by name. Their origin is reused, because this plan's
///     reasons no longer include it
record OriginSearch(
        SavedInput input,
        Explanation explanation,
        ImpactReport impact,
        Histories histories,
        Map<String, InterruptionAssessment> down) {
    /// Returns the origin of the outage's root, the resource whose stop entails this outage. The first of these applies:
    /// the origin of an earlier interruption of the root, a requested stop, a failed operation, and the scheduler's cause.
    InterruptionOrigin of(Outage outage) {
        String root = outage.root().resource();
        // The constraints by which the interruption has spread from the root to this resource.
        List<String> rules = root.equals(outage.resource()) ? List.of() : outage.rules();
        InterruptionAssessment earlier = down.get(root);
        if (earlier != null)
            return new InterruptionOrigin(
                    earlier.origin().trigger(),
                    earlier.origin().resource(),
                    earlier.origin().host(),
                    rules);

        List<Why> whys = explanation.why(root);
        var reasons = Cause.reasons(whys.stream().flatMap(why -> why.causes().stream()).toList());
        var ofRoot = impact.outages().stream().filter(it -> it.resource().equals(root)).findFirst();
        NodeName host =
                whys.stream()
                        .flatMap(why -> why.outcome().before().stream())
                        .findFirst()
                        .orElse(outage.from());
        String name = InstanceName.base(root);
        if (reasons.contains(new Reason.Disabled(name, /* requested= */ true)))
            return new InterruptionOrigin(InterruptionTrigger.STOP_REQUESTED, name, host, rules);

        InterruptionCause cause = ofRoot.map(Outage::kind).orElse(InterruptionCause.REARRANGED);
        var failure = failure(reasons, name, cause);
        if (failure.isPresent())
            return new InterruptionOrigin(
                    triggerOfFailure(failure.get()),
                    failure.get().resource(),
                    failure.get().node(),
                    rules);
        return new InterruptionOrigin(
                triggerOfCause(cause, reasons, name, host), name, host, rules);
    }

    /// Returns the failure behind the cause. If the resource has failed or lost its host, that is its own latest failure.
    /// If it is moved or can't run, that is the first failure among the reasons whose resource has not been stopped since
    /// (`IN_DOUBT`, which here applies to any failed resource, not only to a VM after a migration).
    private Optional<Reason.Failure> failure(
            List<Reason> reasons, String resource, InterruptionCause cause) {
        var all =
                reasons.stream()
                        .filter(Reason.Failure.class::isInstance)
                        .map(Reason.Failure.class::cast);
        return switch (cause) {
            case FAILED, HOST_LOST ->
                    all.filter(it -> it.resource().equals(resource)).reduce((_, later) -> later);
            case RELOCATED, NO_PLACE, DEPENDENCY_DOWN ->
                    all.filter(it ->
                                    histories.of(it.resource(), it.node())
                                            == Histories.Presence.IN_DOUBT)
                            .findFirst();
            default -> Optional.empty();
        };
    }

    private static InterruptionTrigger triggerOfFailure(Reason.Failure failure) {
        if (failure.operation().isMigration()) return InterruptionTrigger.MIGRATION_FAILED;
        if (!failure.operation().equals(Task.MONITOR)) return InterruptionTrigger.OPERATION_FAILED;
        return failure.value().equalsIgnoreCase(ExitCode.text(ExitCode.NOT_RUNNING))
                ? InterruptionTrigger.FOUND_STOPPED
                : InterruptionTrigger.MONITOR_FAILED;
    }

    private InterruptionTrigger triggerOfCause(
            InterruptionCause cause, List<Reason> reasons, String resource, NodeName host) {
        // A host that is still a member has not vanished; the cluster has decided to fence it.
        if (cause == InterruptionCause.HOST_LOST)
            return histories.isMember(host)
                    ? InterruptionTrigger.HOST_FENCED
                    : InterruptionTrigger.HOST_LOST;
        if (cause == InterruptionCause.NO_QUORUM) return InterruptionTrigger.NO_QUORUM;
        if (!cause.isRequested() && hasUnfinishedMigration(resource))
            return InterruptionTrigger.MIGRATION_CUT_SHORT;
        return switch (cause) {
            case FAILED -> InterruptionTrigger.OPERATION_FAILED;
            case ACTIVE_TWICE -> InterruptionTrigger.ACTIVE_TWICE;
            case DISABLED, STOP_ALL -> InterruptionTrigger.STOP_REQUESTED;
            case REMOVED -> InterruptionTrigger.REMOVED;
            case TICKET_LOST -> InterruptionTrigger.TICKET_LOST;
            case DEFINITION_CHANGED -> InterruptionTrigger.DEFINITION_CHANGED;
            case NO_PLACE ->
                    reasonToLeave(reasons, resource, host).orElse(InterruptionTrigger.NO_PLACE);
            case RELOCATED ->
                    reasonToLeave(reasons, resource, host).orElse(InterruptionTrigger.MOVED);
            default ->
                    reasonToLeave(reasons, resource, host).orElse(InterruptionTrigger.REARRANGED);
        };
    }

    /// Returns whether the input shows a migration of the resource that has begun, but is not cleaned up yet. That is so
    /// if it is under way (it has a `route`, or a pending step), has left the VM in doubt, or lacks the stop of a leftover.
    private boolean hasUnfinishedMigration(String resource) {
        return ResourceExcerpt.observe(input.document(), resource, input.at()).stream()
                .anyMatch(state ->
                        switch (state.migration()) {
                            // A failed probe leads to this state, too, without any migration.
                            case MigrationState.Arrived it -> it.hasMigrated();
                            // These states are in doubt, too, but no migration is recorded.
                            case MigrationState.PossiblyCopying _, MigrationState.Stray _ -> false;
                            case MigrationState it ->
                                    it.isInDoubt()
                                            || it.route().isPresent()
                                            || state.pending()
                                                    .filter(step -> step.task().isMigration())
                                                    .isPresent();
                        });
    }

    /// Returns why the resource has to leave the host, if the reasons show a new definition, a request, a standby or a shutdown.
    private static Optional<InterruptionTrigger> reasonToLeave(
            List<Reason> reasons, String resource, NodeName host) {
        if (reasons.contains(new Reason.DefinitionChanged(resource)))
            return Optional.of(InterruptionTrigger.DEFINITION_CHANGED);
        for (Reason reason : reasons) {
            if (reason instanceof Reason.Requested)
                return Optional.of(InterruptionTrigger.MOVE_REQUESTED);
            if (reason instanceof Reason.NodeUnfit unfit && unfit.node().equals(host))
                return switch (unfit.state()) {
                    case STANDBY, STANDBY_AFTER_FAILURE -> Optional.of(InterruptionTrigger.STANDBY);
                    case SHUTTING_DOWN -> Optional.of(InterruptionTrigger.SHUTDOWN);
                    case UNCLEAN, OFFLINE, JOINING, MAINTENANCE -> Optional.empty();
                };
        }
        return Optional.empty();
    }
}
