package io.systole.control.request.balance;

import io.systole.cib.document.Element;
import io.systole.cib.status.CutOffNote;
import io.systole.control.cluster.edit.MigrationRule;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.NodeName;
import io.systole.scheduler.result.outage.ResourceImpact;
import io.systole.simulator.forecast.Forecast;
import java.util.List;
import java.util.Map;

/// The forecast for requests to migrate. [BalancePlanner] tests its moves with it.
record MoveTrial(Snapshot requested, Forecast forecast) {
    /// @param moves the target of each VM or group
    static MoveTrial of(Snapshot cluster, Map<String, NodeName> moves) {
        Element document = cluster.document();
        for (var move : moves.entrySet())
            document = MigrationRule.begin(document, move.getKey(), move.getValue(), cluster.now());
        Snapshot requested = cluster.with(document);
        return new MoveTrial(requested, requested.forecast());
    }

    /// Returns the migrations that begin at once.
    List<ResourceImpact.Live> live() {
        return forecast.first().impact().live();
    }

    boolean interrupts() {
        return forecast.plans().anyMatch(it -> !it.impact().outages().isEmpty());
    }

    boolean migrates(String vm, NodeName target) {
        return live().stream().anyMatch(it -> it.resource().equals(vm) && it.to().equals(target));
    }

    /// Whether nothing moves when the requests have ended.
    boolean lasts() {
        return forecast.rest() instanceof Forecast.Rest.Reached
                && forecast.impact().live().equals(live());
    }

    boolean failsPrecheck() {
        return requested.reports().prechecks().problems().stream()
                        .anyMatch(it -> it.blocks() && migrates(it.resource(), it.host()))
                || live().stream()
                        .anyMatch(it ->
                                ResourceSettings.value(
                                                requested.document(),
                                                it.resource(),
                                                CutOffNote.NETWORK_LOST)
                                        .filter(it.to()::isSame)
                                        .isPresent());
    }

    ClusterView afterwards() {
        return ClusterView.atRest(requested, forecast);
    }
}
