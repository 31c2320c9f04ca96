package io.systole.control.comparison;

import io.systole.scheduler.explain.Why;
import java.util.List;
import java.util.stream.Stream;

/// A resource or host with which two plans do different things.
///
/// @param whys Systole's reasons: for the second plan if that is Systole's, else for the first
/// @param fencingReasons the same for a host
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

    /// Whether the second plan stops, demotes, moves or fences it.
    public boolean disturbs() {
        return after.stream().anyMatch(action -> action.kind().disturbs());
    }

    public boolean concernsResource() {
        return !Stream.concat(before.stream(), after.stream())
                .allMatch(ComparedAction::concernsHost);
    }
}
