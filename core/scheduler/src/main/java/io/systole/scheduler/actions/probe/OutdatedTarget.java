package io.systole.scheduler.actions.probe;

import io.systole.model.Behavior;
import io.systole.model.Task;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.migrationhistory.MigrationState;
import io.systole.scheduler.facts.situation.Situation;
import java.util.Optional;

/// Recognizes the target of a migration whose controller remembers former parameters of the VM. An arrival does not replace them, so a later
/// stop there could miss the guest. A probe before the migration does.
final class OutdatedTarget {
    private OutdatedTarget() {}

    static boolean is(Node target, Primitive vm, Situation situation) {
        var activity = situation.of(vm);
        if (activity.active().contains(target)
                || !vm.isMigratable()
                || !vm.isUnique()
                || !situation.isServing(vm)
                || !(activity.migration() instanceof MigrationState.None)
                || !situation.follows(Behavior.KEEP_AFTER_CHANGE)) return false;
        return situation.histories(vm).stream()
                .filter(it -> it.node() == target)
                .flatMap(it -> it.entries().reversed().stream())
                .filter(it -> !it.isRecurring() && !it.isLastFailure() && !it.is(Task.MIGRATE_TO))
                .limit(1)
                .anyMatch(it -> situation.digests().haveChanged(vm, target, it, Optional.empty()));
    }
}
