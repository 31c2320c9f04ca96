package io.systole.control.text.preview;

import io.systole.control.request.balance.BalancePlan;
import io.systole.control.text.format.ImpactText;
import java.util.ArrayList;
import java.util.List;

/// A [BalancePlan] in words.
public record BalancePlanText(BalancePlan plan) {
    public List<String> lines() {
        long live = plan.moves().stream().mapToLong(it -> 1L + it.companions().size()).sum();
        String count = ImpactText.count(live, /* outages= */ 0, /* doubts= */ 0);
        var lines = new ArrayList<>(List.of(live == 0 ? "Nothing to move." : count));
        plan.moves().forEach(it -> lines.add("  " + it.sentence()));
        lines.addAll(plan.notes());
        return lines;
    }
}
