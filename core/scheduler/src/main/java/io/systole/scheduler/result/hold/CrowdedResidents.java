package io.systole.scheduler.result.hold;

import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.placement.decision.DirectedMove;
import io.systole.scheduler.result.outage.Interruption;
import io.systole.scheduler.result.replanning.PlanRestrictions;
import io.systole.scheduler.result.replanning.PlanReview;
import java.util.ArrayList;

/// On full hosts, holding one resource pushes out the next, and a round for each would use up the rounds. So once a hold has been made and a
/// further resource lacks a place, all keep the room that the plan leaves them. Only the search for room then moves them.
final class CrowdedResidents {

    private CrowdedResidents() {}

    static PlanRestrictions extend(PlanReview review, PlanRestrictions found) {
        var situation = review.situation();
        Primitive crowdedOut =
                review.analysis().interruptions().stream()
                        .filter(it ->
                                it.hasNoPlace() && review.assignment().of(it.from()).isUsable())
                        .map(Interruption::resource)
                        .filter(it ->
                                found.fixedPlacements().stream()
                                        .anyMatch(fixed -> fixed.resource() == it))
                        .findFirst()
                        .orElse(null);
        if (crowdedOut == null || !situation.countsCapacity() || review.holds().inPlace().isEmpty())
            return found;
        var purpose = new DirectedMove.Spares(crowdedOut, DirectedMove.Fate.INTERRUPTED);
        var stays = new ArrayList<DirectedMove>();
        for (Node node : situation.nodes())
            for (Primitive it : situation.runningOn(node))
                if (!it.utilization().isEmpty()
                        && review.assignment().of(node).isUsable()
                        && review.running().staysOn(it, node, review.assignment()))
                    stays.add(new DirectedMove(it, node, purpose));
        return found.withFixedPlacements(stays);
    }
}
