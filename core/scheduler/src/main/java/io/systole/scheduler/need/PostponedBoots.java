package io.systole.scheduler.need;

import io.systole.scheduler.inventory.Clone;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.inventory.Resource;
import io.systole.scheduler.migrationhistory.MigrationState;
import io.systole.scheduler.situation.ResourceActivity;
import io.systole.scheduler.situation.Situation;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/// Finds the resources that must not boot in this transition. If web is ordered after db and still runs while db is down, web is
/// stopped before db boots. The boot of db is postponed in two cases:
///
/// - web can't be stopped yet, because it migrates, or probes must still show where it runs. Such states end by themselves. If
///   only an operator can end web's state, db does not wait.
/// - db is still being probed. After a clean-up db only seems to be down, which is no reason to stop a VM.
public final class PostponedBoots {
    private PostponedBoots() {}

    /// @param isProbed whether the plan has a probe of the resource
    /// @param isStopped whether the plan stops the resource on that node anyway
    public static Set<Primitive> of(
            Situation situation,
            Needs needs,
            Predicate<Primitive> isProbed,
            BiPredicate<Primitive, Node> isStopped) {
        var postponed = new HashSet<Primitive>();
        var unsettled = new ArrayDeque<Primitive>();
        for (Resource resource : situation.inventory().all()) {
            if (!(resource instanceof Primitive user) || !situation.of(user).isActive()) continue;
            if (isUnsettled(situation.of(user))) unsettled.add(user);
            if (!user.isMigratable() || situation.of(user).failed()) continue;
            for (Need need : needs.of(user))
                if (need.restartsAfterBoot()
                        && need.down(situation).stream().anyMatch(isProbed)
                        && !isStopped.test(user, situation.currentNode(user).orElseThrow()))
                    postponed.addAll(need.down(situation));
        }
        var seen = new HashSet<>(unsettled);
        while (!unsettled.isEmpty())
            for (Need need : needs.of(unsettled.poll())) {
                if (!need.restartsAfterBoot()) continue;
                postponed.addAll(
                        need.resource() instanceof Clone
                                ? need.down(situation)
                                : need.resource().primitives());
                for (Primitive part : need.resource().primitives())
                    if (situation.of(part).isActive() && seen.add(part)) unsettled.add(part);
            }
        return postponed;
    }

    private static boolean isUnsettled(ResourceActivity activity) {
        MigrationState state = activity.migration();
        return activity.managed()
                && !activity.failed()
                && (state.route().isPresent() || (state.isInDoubt() && !state.isOutOfSight()));
    }
}
