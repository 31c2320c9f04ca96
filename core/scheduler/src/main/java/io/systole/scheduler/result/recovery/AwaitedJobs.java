package io.systole.scheduler.result.recovery;

import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.placement.decision.Hold;
import io.systole.scheduler.placement.decision.HoldReason;
import io.systole.scheduler.result.outage.ImpactAnalysis;
import java.util.ArrayList;
import java.util.List;

/// Finds the migrations of a plan that libvirt would refuse, because a backup or a block job of the VM is running.
public final class AwaitedJobs {
    private AwaitedJobs() {}

    /// Returns a hold for each such VM. A VM whose migration has begun is not held: that migration dictates its node
    /// (`requiredNode`), and is finished.
    public static List<Hold> holds(ImpactAnalysis analysis) {
        var situation = analysis.situation();
        var holds = new ArrayList<Hold>();
        for (Primitive vm : analysis.migrating())
            situation
                    .diskJob(vm)
                    .filter(_ -> situation.of(vm).requiredNode().isEmpty())
                    .map(job -> Hold.inPlace(vm, situation, new HoldReason.AwaitsJob(job)))
                    .ifPresent(holds::add);
        return holds;
    }
}
