package io.systole.control.status;

import io.systole.control.edit.CibValues;
import io.systole.control.view.Snapshot;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import java.util.List;
import java.util.Optional;

/// Detects a host that runs Pacemaker's own scheduler although the policy is `continuity`, for example a newly added host.
public final class MixedSchedulers {
    private MixedSchedulers() {}

    public static Optional<Protection> of(Snapshot cluster) {
        if (cluster.policy() != Policy.CONTINUITY) return Optional.empty();
        List<NodeName> joined =
                cluster.clusterNodes().stream()
                        .filter(it -> CibValues.hasJoined(cluster.document(), it))
                        .toList();
        List<NodeName> stock =
                joined.stream()
                        .filter(it -> !cluster.reports().prechecks().schedulers().contains(it))
                        .toList();
        // If no host at all reports Systole's scheduler, this is a saved or simulated cluster,
        // which has no reports.
        if (stock.isEmpty() || stock.size() == joined.size()) return Optional.empty();
        return Optional.of(
                Protection.of(
                        Protection.Level.AT_RISK,
                        "Pacemaker's own scheduler runs on %s, and would ignore the policy continuity as DC"
                                .formatted(NameList.and(stock)),
                        "Install Systole there, then",
                        NextStep.Known.USE_SYSTOLE.with(stock.getFirst())));
    }
}
