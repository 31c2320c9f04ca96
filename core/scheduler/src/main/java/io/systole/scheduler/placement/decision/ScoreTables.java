package io.systole.scheduler.placement.decision;

import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.RecoveryNeed;
import io.systole.scheduler.facts.situation.ResourceActivity;
import java.util.BitSet;
import java.util.List;
import java.util.Map;

/// The input of placement: the initial scores of all resources, and the restrictions that it must obey.
///
/// @param tables    one table per resource, by resource index; placement works on copies
/// @param exclusive by resource index: the resource may be probed, and may run, only on nodes that a location names
/// @param locks     active shutdown locks
/// @param findings  the needs to clear histories whose shutdown lock no longer applies
/// @param holds     the fixed placements and bans
public record ScoreTables(
        List<NodeScores> tables,
        BitSet exclusive,
        Map<Resource, ResourceActivity.Lock> locks,
        List<RecoveryNeed> findings,
        Holds holds) {
    public NodeScores of(Resource resource) {
        return tables.get(resource.index());
    }
}
