package io.systole.scheduler.placement.need;

import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.migrationhistory.MigrationState;
import io.systole.scheduler.facts.situation.ResourceActivity;
import io.systole.scheduler.facts.situation.Situation;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/// Finds the resources that must not *boot* (start after having been down) in this transition. If web is ordered
/// after db and still runs while db is down, web is stopped before db boots. The boot is postponed in three cases:
///
/// - web can't be stopped yet, because it migrates, or probes must still show where it runs. Such states end by themselves. If
///   only an operator can end web's state, db does not wait.
/// - db is still being probed. After a clean-up db only seems to be down, which is no reason to stop web. Likewise if db
///   is one of a set, and another member may have survived its migration.
/// - A resource that is down depends on web, while db is being probed. It would be stopped with web in the middle of its boot.
public final class PostponedBoots {
    private PostponedBoots() {}

    /// Returns the primitives whose start must wait.
    ///
    /// @param isProbed whether the plan has a probe of the resource
    /// @param isStopped whether the plan stops the resource on that node anyway
    public static Set<Primitive> of(
            Situation situation,
            Needs needs,
            Predicate<Primitive> isProbed,
            BiPredicate<Primitive, Node> isStopped) {
        var postponed = new HashSet<Primitive>();
        var notStoppable = new ArrayDeque<Primitive>();
        var restarting = new HashSet<Primitive>();
        var downs = new HashMap<BootDependency, List<Primitive>>();
        for (Primitive dependant : situation.primitives()) {
            if (!situation.of(dependant).isActive()) continue;
            if (cannotBeStoppedYet(situation.of(dependant))) notStoppable.add(dependant);
            // The second case: a dependency that seems to be down is still being probed. Its boot
            // waits only for the sake of a healthy dependant that the plan would not stop anyway.
            if (situation.of(dependant).failed()) continue;
            for (BootDependency dependency : needs.bootDependenciesOf(dependant)) {
                List<Primitive> down = downs.computeIfAbsent(dependency, it -> it.down(situation));
                if (down.isEmpty()
                        || isStopped.test(
                                dependant, situation.currentNode(dependant).orElseThrow()))
                    continue;
                boolean isSought =
                        down.stream().filter(it -> !situation.of(it).isActive()).anyMatch(isProbed);
                if (isSought || dependency.isInDoubt(situation)) postponed.addAll(down);
                if (isSought && mayRestart(situation, dependant)) restarting.add(dependant);
            }
        }
        postponeDependencies(situation, needs, notStoppable, postponed);
        postponeDependants(situation, needs, restarting, postponed);
        return postponed;
    }

    /// Handles the third case: adds to `postponed` what is down and depends on a resource in `restarting`, also through running ones.
    private static void postponeDependants(
            Situation situation, Needs needs, Set<Primitive> restarting, Set<Primitive> postponed) {
        for (int known = 0; known < restarting.size(); ) {
            known = restarting.size();
            for (Primitive dependant : situation.primitives()) {
                if (restarting.contains(dependant)
                        || !mayRestart(situation, dependant)
                        || needs.bootDependenciesOf(dependant).stream()
                                .flatMap(it -> it.booting(situation).stream())
                                .noneMatch(restarting::contains)) continue;
                if (situation.isServing(dependant)) restarting.add(dependant);
                else postponed.add(dependant);
            }
        }
    }

    private static boolean mayRestart(Situation situation, Primitive dependant) {
        return situation.of(dependant).managed() && !(dependant.top() instanceof Clone);
    }

    /// Handles the first case: adds the dependencies of the resources in `notStoppable` to `postponed`.
    /// A running dependency of such a resource can't be stopped either, so its own dependencies are added, too.
    private static void postponeDependencies(
            Situation situation,
            Needs needs,
            ArrayDeque<Primitive> notStoppable,
            Set<Primitive> postponed) {
        var seen = new HashSet<>(notStoppable);
        while (!notStoppable.isEmpty())
            for (BootDependency dependency : needs.bootDependenciesOf(notStoppable.poll())) {
                postponed.addAll(dependency.booting(situation));
                for (Primitive part : dependency.primitives())
                    if (situation.of(part).isActive() && seen.add(part)) notStoppable.add(part);
            }
    }

    /// Whether the resource is migrating, or is in a doubt that probes can resolve. They can't if the agent is unable to
    /// see the guest (`isOutOfSight`).
    private static boolean cannotBeStoppedYet(ResourceActivity activity) {
        MigrationState state = activity.migration();
        // Another probe may clear the failure of one, so that no recovery follows.
        return activity.managed()
                && (!activity.failed() || !state.toProbe().isEmpty())
                && (state.route().isPresent() || (state.isInDoubt() && !state.isOutOfSight()));
    }
}
