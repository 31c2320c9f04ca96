package io.systole.control.past.comparison;

import io.systole.scheduler.result.explain.Why;
import java.util.List;
import java.util.stream.Stream;

/// A resource or host that two plans treat differently, with the actions of each plan.
///
/// @param whys the reasons from the second plan if Systole has made it, otherwise from the first plan
/// @param fencingReasons Systole's reasons for fencing, if the subject is a host
public record PlanDifference(
        String subject,
        List<ComparedAction> before,
        List<ComparedAction> after,
        List<Why> whys,
        List<String> fencingReasons) {
    public PlanDifference {
        before = List.copyOf(before);
        after = List.copyOf(after);
        whys = List.copyOf(whys);
        fencingReasons = List.copyOf(fencingReasons);
    }

    /// Returns whether the second plan stops, demotes, moves or fences the subject.
    public boolean disturbs() {
        return after.stream().anyMatch(action -> action.kind().disturbs());
    }

    public boolean concernsResource() {
        return !Stream.concat(before.stream(), after.stream())
                .allMatch(ComparedAction::concernsHost);
    }
}
