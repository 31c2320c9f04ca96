package io.systole.scheduler.result.replanning;

import io.systole.scheduler.placement.decision.FixedPlacement;
import io.systole.scheduler.placement.decision.Holds;
import java.util.List;
import java.util.stream.Stream;

/// The restrictions that one round of replanning adds for the next plan.
///
/// @param fixedPlacements the holds and directed moves
public record PlanRestrictions(List<FixedPlacement> fixedPlacements, List<Holds.Ban> bans) {
    public static final PlanRestrictions NONE = new PlanRestrictions(List.of(), List.of());

    public static PlanRestrictions by(FixedPlacement fixed) {
        return NONE.withFixedPlacements(List.of(fixed));
    }

    public PlanRestrictions withFixedPlacements(List<? extends FixedPlacement> more) {
        return new PlanRestrictions(
                Stream.<FixedPlacement>concat(fixedPlacements.stream(), more.stream()).toList(),
                bans);
    }

    public PlanRestrictions withBans(List<Holds.Ban> more) {
        return new PlanRestrictions(
                fixedPlacements, Stream.concat(bans.stream(), more.stream()).toList());
    }

    public Holds addedTo(Holds holds) {
        return holds.with(fixedPlacements, bans);
    }
}
