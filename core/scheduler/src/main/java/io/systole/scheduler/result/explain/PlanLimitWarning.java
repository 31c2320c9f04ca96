package io.systole.scheduler.result.explain;

import io.systole.scheduler.facts.inventory.Inventory;
import io.systole.scheduler.placement.decision.Assignment;
import java.util.ArrayList;
import java.util.List;

/// A warning that a plan falls short of the configuration, because of a limit that Systole has and Pacemaker doesn't.
public sealed interface PlanLimitWarning {
    String sentence();

    /// A clone or bundle gets fewer copies than it asks for.
    record FewerCopies(String resource, int asked, int made) implements PlanLimitWarning {
        @Override
        public String sentence() {
            return "'%s' asks for %d copies; %d are planned, and the others are ignored."
                    .formatted(resource, asked, made);
        }
    }

    /// The preferences of some colocated resources were not applied.
    record PreferencesOmitted() implements PlanLimitWarning {
        @Override
        public String sentence() {
            return "So many resources are colocated with each other that not all of their preferences could be"
                    + " applied: scores may differ from Pacemaker's.";
        }
    }

    static List<PlanLimitWarning> of(Inventory inventory, Assignment assignment) {
        var shortfalls = new ArrayList<PlanLimitWarning>();
        for (var clipped : inventory.copyLimits())
            shortfalls.add(new FewerCopies(clipped.resource(), clipped.asked(), clipped.made()));
        if (!assignment.allColocationsCounted()) shortfalls.add(new PreferencesOmitted());
        return List.copyOf(shortfalls);
    }
}
