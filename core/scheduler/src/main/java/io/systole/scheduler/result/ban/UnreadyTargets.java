package io.systole.scheduler.result.ban;

import io.systole.model.Task;
import io.systole.scheduler.actions.plan.PlannedAction;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.placement.decision.Holds;
import io.systole.scheduler.result.replanning.PlanRestrictions;
import io.systole.scheduler.result.replanning.PlanReview;
import java.util.ArrayList;
import java.util.List;

/// Bans a resource from the target node of its planned start or migration, if a [TargetRule] rejects that node.
public final class UnreadyTargets {
    private UnreadyTargets() {}

    public static PlanRestrictions extend(PlanReview review, PlanRestrictions found) {
        List<TargetRule> rules =
                List.of(
                        new IncompleteInstance(review.assignment(), review.needs()),
                        new LateDependency(review.analysis(), review.needs()),
                        new UnrecoveredInstance(review));
        var bans = new ArrayList<Holds.Ban>();
        for (PlannedAction action : review.analysis().plan().chosen()) {
            if (!action.is(Task.START) && !action.is(Task.MIGRATE_TO)) continue;
            var target = action.primitive().flatMap(review.assignment()::node);
            if (target.isEmpty()) continue;
            Primitive resource = action.primitive().orElseThrow();
            for (TargetRule rule : rules)
                rule.rejectionOf(resource, target.get())
                        .ifPresent(
                                reason -> bans.add(new Holds.Ban(resource, target.get(), reason)));
        }
        return found.withBans(bans);
    }
}
