package io.systole.simulator.remedy;

import io.systole.model.Policy;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.facts.storage.StorageUse;
import io.systole.scheduler.result.explain.Reason;
import io.systole.simulator.forecast.Forecast;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/// Rejects remedies that would let a resource leave its storage, outlast it, or use old data. It is a part of [RemedyFilter].
final class StorageGuard {
    private StorageGuard() {}

    static boolean rejects(RemedySimulator cluster, List<Remedy> step) {
        Schedule changed = cluster.of(step).first();
        if (!oldData(cluster.original()).containsAll(oldData(cluster.of(step)))
                && !step.stream().allMatch(Remedy::isRepair)) return true;
        if (step.stream().anyMatch(it -> it.change().constraint().isPresent())
                && loosensTie(cluster.storageUses(), changed)) return true;
        // Only `continuity` supplies the constraints that a migration would need.
        return changed.input().policy() != Policy.CONTINUITY
                && step.stream()
                        .anyMatch(remedy ->
                                remedy.change() instanceof Change.Meta it
                                        && it.name().equals("allow-migrate")
                                        && cluster.storageUses().stream()
                                                .anyMatch(use ->
                                                        use.user().equals(it.resource())
                                                                && !use.lacks().isEmpty()));
    }

    private static List<Reason.OldData> oldData(Forecast forecast) {
        return forecast.plans().flatMap(it -> it.explanation().oldData().stream()).toList();
    }

    private static boolean loosensTie(List<StorageUse> before, Schedule changed) {
        if (before.isEmpty()) return false;
        var after = new HashMap<List<String>, StorageUse>();
        for (StorageUse it : changed.explanation().observation().storageUses())
            after.put(List.of(it.user(), it.storage()), it);
        return before.stream()
                .anyMatch(former ->
                        Optional.ofNullable(after.get(List.of(former.user(), former.storage())))
                                .filter(it ->
                                        former.lacks().containsAll(it.lacks())
                                                && (it.isOrdered() || !former.isOrdered()))
                                .isEmpty());
    }
}
