package io.systole.scheduler.order.ordering;

import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.ActionReason;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;

/// Applies one [OrderFlag] to one pair of actions, which may make either of them required, unrunnable or not migratable. An
/// action is *migratable* if it may be part of a live migration. [OrderFlagRules] decides which pairs a flag is applied to.
///
/// `first` is the earlier action, and `then` the later one. The rules mirror Pacemaker's, except that holds protect
/// resources. The flags without a rule here only decide whether an action waits for another one, or are applied by the
/// callers.
record OrderFlagEffects(Situation situation, Assignment assignment) {
    /// @param seen whether `first` counts as required and runnable for this pair. For a collective, that follows from the
    ///     actions of its children
    void apply(OrderFlag flag, Action first, Action then, EffectiveAction seen) {
        switch (flag) {
            // A required `first` makes `then` required, unless `first` only migrates.
            case PULLS_THEN -> {
                if (then.isOptional() && seen.required() && !first.isMigratable())
                    require(then, first);
            }
            case RESTART_PAIR -> restartPair(first, then);
            // If `then` is required and is no migration, `first` can't be a migration either.
            case PULLS_FIRST -> {
                boolean forbidsLiveMove =
                        then.isRequired() && first.isMigratable() && !then.isMigratable();
                if (first.resource().isPresent() && forbidsLiveMove) forbidLiveMove(first, then);
            }
            case PULLS_PROMOTED -> pullsPromoted(first, then);
            // If `first` can't run, `then` can't either.
            case GATE -> {
                if (then.isRunnable() && !seen.runnable() && !isProtectedByHold(then, first)) {
                    block(then, first);
                    if (then.isMigratable()) forbidLiveMove(then, first);
                }
            }
            case MIGRATION_CHAIN -> migrationChain(first, then);
            // If `first` can't run, `then` becomes a real action instead of a part of a migration.
            case FALLBACK_REAL -> {
                if (!first.isRunnable()) {
                    if (then.isMigratable()) forbidLiveMove(then, first);
                    then.setPseudo(false);
                }
            }
            case ONE_WAY -> oneWay(first, then);
            case PLAIN,
                    SERIAL,
                    LEAVES_FIRST,
                    YIELDS,
                    PULLS_THEN_ON_NODE,
                    GATE_COUNT,
                    CANCELS_FIRST,
                    REMOTE_PROBE_GATE,
                    SHOWS_FIRST,
                    SHOWS_THEN,
                    SAME_NODE,
                    SAME_NODE_OR_TARGET,
                    REQUIRED_SAME_NODE,
                    FIRST_NOT_MIGRATING,
                    CLUSTER_MADE -> {}
        }
    }

    /// Applies [OrderFlag#RESTART_PAIR] to a stop and the action that must follow it. A managed resource whose start can't
    /// run is stopped, too. That is how a resource goes down when its dependency can't start.
    private void restartPair(Action stop, Action then) {
        boolean isOwnImpossibleStart =
                !then.isRunnable()
                        && stop.isOfSameResourceAs(then)
                        && then.resource().map(assignment::isManaged).orElse(false);
        if (then.isOptional() && !isOwnImpossibleStart) return;
        // An unrunnable stop is required only for a required `then`, which it blocks below.
        if (stop.isOptional() && (stop.isRunnable() || then.isRequired())) require(stop, then);
        if (!then.isMigratable() && stop.isMigratable()) forbidLiveMove(stop, then);
        if (stop.isRequired() && !stop.isRunnable() && then.isRunnable()) block(then, stop);
    }

    /// Applies [OrderFlag#PULLS_PROMOTED]: a promoted resource that must stop is demoted first.
    private void pullsPromoted(Action first, Action then) {
        boolean promoted =
                then.resource().map(assignment::currentRole).orElse(Role.UNKNOWN) == Role.PROMOTED;
        if (!promoted || then.isOptional()) return;
        if (first.isOptional()) require(first, then);
        if (first.isMigratable() && !then.isMigratable()) forbidLiveMove(first, then);
    }

    /// Applies [OrderFlag#MIGRATION_CHAIN]: a step of a live migration runs only if the next step can, and is required if
    /// the next step is.
    private void migrationChain(Action first, Action then) {
        boolean possible = then.isMigratable() && then.isRunnable();
        if (!possible && first.isRunnable()) block(first, then);
        if (then.isRequired() && first.isOptional()) require(first, then);
    }

    /// Applies [OrderFlag#ONE_WAY]: if `first` can't run, `then` becomes required and unrunnable. An optional `then` is
    /// left alone if its resource is already in the state to which `then` would lead.
    private void oneWay(Action first, Action then) {
        if (first.isRunnable() || then.resource().isEmpty()) return;
        if (then.isOptional() && isAlreadyInEffect(then, then.resource().get())) return;
        if (then.isOptional()) require(then, first);
        if (then.isRunnable()) block(then, first);
    }

    private boolean isAlreadyInEffect(Action then, Resource resource) {
        Role role = assignment.currentRole(resource);
        if (then.is(Task.STOP)) return role == Role.STOPPED;
        var active = situation.of(resource).active();
        return then.is(Task.START)
                && !role.below(Role.STARTED)
                && active.size() == 1
                && then.isOn(active.getFirst()::equals);
    }

    /// Makes the action required. A resource whose hold keeps it running is neither stopped nor started because of other
    /// resources, but its unfinished migration is completed.
    private void require(Action action, Action because) {
        boolean isStopOrStart = action.is(Task.STOP) || action.is(Task.START);
        if (isStopOrStart && isProtectedByHold(action, because)) return;
        action.require();
        suggestReason(action, ActionReason.Effect.REQUIRED, because);
    }

    /// Whether a hold keeps the action's resource running, so that `because`, an action of another resource, has no effect.
    private boolean isProtectedByHold(Action action, Action because) {
        return !action.isOfSameResourceAs(because)
                && action.resource().filter(assignment.holds()::keepsRunning).isPresent();
    }

    private static void block(Action action, Action because) {
        action.setRunnable(false);
        suggestReason(action, ActionReason.Effect.UNRUNNABLE, because);
    }

    private void forbidLiveMove(Action action, Action because) {
        if (isProtectedByHold(action, because)) return;
        action.setMigratable(false);
        suggestReason(action, ActionReason.Effect.NOT_LIVE, because);
    }

    private static void suggestReason(Action action, ActionReason.Effect effect, Action because) {
        if (!action.isOfSameResourceAs(because)) action.suggestReason(effect, because);
    }
}
