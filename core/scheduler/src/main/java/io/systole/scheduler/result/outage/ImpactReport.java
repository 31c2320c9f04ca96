package io.systole.scheduler.result.outage;

import io.systole.scheduler.facts.migrationhistory.UncertainVm;
import io.systole.scheduler.result.outage.ResourceImpact.Leaves;
import io.systole.scheduler.result.outage.ResourceImpact.Live;
import io.systole.scheduler.result.outage.ResourceImpact.Outage;
import java.util.List;

/// The impact of a plan on the primitives that it interrupts or moves.
///
/// @param impacts at most one per primitive
/// @param stays   resources that are held where they are
/// @param doubts  VMs whose location is in doubt, so that the plan promises nothing for them
public record ImpactReport(
        List<ResourceImpact> impacts, List<HeldResource> stays, List<UncertainVm> doubts) {
    public ImpactReport {
        impacts = List.copyOf(impacts);
        stays = List.copyOf(stays);
        doubts = List.copyOf(doubts);
    }

    public List<Live> live() {
        return impacts.stream().filter(Live.class::isInstance).map(Live.class::cast).toList();
    }

    /// Clone instances that leave a drained node, while others keep running.
    public List<Leaves> leaving() {
        return impacts.stream().filter(Leaves.class::isInstance).map(Leaves.class::cast).toList();
    }

    /// All outages, planned or not.
    public List<Outage> outages() {
        return impacts.stream().filter(Outage.class::isInstance).map(Outage.class::cast).toList();
    }

    /// Outages that aren't caused by a failure or loss.
    public List<Outage> planned() {
        return outages().stream().filter(Outage::isPlanned).toList();
    }
}
